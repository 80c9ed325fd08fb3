import type { Progress } from '../../../core/raft/index.ts';
import type { MemberState } from '../cluster.ts';
import { hasEntry, lastIndexOf, majorityOf, termOf, votersIn } from '../log-reading.ts';
import { raftRule, sentTo } from './step.ts';
import type { Rule, Step } from './step.ts';
import { isFromLeader } from './term-rules.ts';

/** Appends, snapshots, their answers, and clients' requests (paper, 5.3, 7 and 8). */
export const REPLICATION_RULES: readonly Rule<Step>[] = [
  raftRule({
    id: 'appends-are-answered',
    sentence:
      "A member responds to every append of its leader, echoes its round and time, and accepts it exactly if its log agrees with the leader's before the entries; a refusal says where the logs may agree.",
    on: ['append'],
    when: isFromLeader,
    wrong(step) {
      const { from, message, before } = step;
      const { prevIndex } = message;
      const answer = sentTo(step, from, 'append-response');
      if (answer === undefined) return `does not respond to an append of ${step.name(from)}`;
      if (answer.round !== message.round || answer.sentAt !== message.sentAt)
        return 'responds with another round or time than that of the append';
      if (answer.success !== hasEntry(before.durable, prevIndex, message.prevTerm))
        return answer.success
          ? 'accepts an append that does not fit its log'
          : 'refuses an append that fits its log';
      if (answer.success)
        return answer.index >= prevIndex + message.entries.length
          ? null
          : 'acknowledges less than it was sent';
      const { log } = before.durable;
      const term = Math.max(0, termOf(log, prevIndex));
      const isRight =
        term === 0
          ? answer.conflictIndex === lastIndexOf(log) + 1
          : termOf(log, answer.conflictIndex) === term;
      return answer.index === prevIndex && answer.conflictTerm === term && isRight
        ? null
        : 'describes its log wrongly in a refusal';
    },
    expected: 'an echo that says whether the logs agree',
  }),
  raftRule({
    id: 'appends-take-effect',
    sentence:
      'An append that fits adds the missing entries, removes only conflicting ones, and commits as far as both the leader has and the append reaches; one that does not fit changes neither log nor commit index.',
    on: ['append'],
    when: isFromLeader,
    wrong({ message: { prevIndex, prevTerm, entries, commit }, before, after }) {
      const fits = hasEntry(before.durable, prevIndex, prevTerm);
      const end = prevIndex + entries.length;
      const due = fits ? Math.max(before.commit, Math.min(commit, end)) : before.commit;
      if (after.commit !== due) return `commits up to ${after.commit} instead of ${due}`;
      const endTerm = entries[entries.length - 1]?.term ?? prevTerm;
      const isNew = fits && !hasEntry(before.durable, end, endTerm);
      const last = isNew ? end : lastIndexOf(before.durable.log);
      if (lastIndexOf(after.durable.log) === last && (!isNew || hasEntry(after.durable, end, endTerm)))
        return null;
      return isNew
        ? `does not end its log with the entries up to ${end}`
        : 'changes its log without a new entry';
    },
    expected: 'the log and the commit index that the append calls for',
  }),
  raftRule({
    id: 'snapshots-take-effect',
    sentence:
      'A member installs a snapshot of its leader exactly if it reaches beyond its commit index, keeps the entries after it if they agree with it, and acknowledges what it has committed.',
    on: ['snapshot'],
    when: isFromLeader,
    wrong(step) {
      const { from, message, before, after } = step;
      const { index, term } = message.snapshot;
      const isNew = index > before.commit;
      if (
        after.commit !== Math.max(index, before.commit) ||
        after.replica.applied !== (isNew ? index : before.replica.applied)
      )
        return isNew
          ? `does not install the snapshot at ${index}`
          : `acts on the outdated snapshot at ${index}`;
      const { log } = before.durable;
      const last = !isNew || termOf(log, index) === term ? lastIndexOf(log) : index;
      if (lastIndexOf(after.durable.log) !== last)
        return `has a log that does not end at ${last} after a snapshot`;
      const answer = sentTo(step, from, 'append-response');
      return answer?.success === true &&
        answer.index === after.commit &&
        answer.sentAt === message.sentAt &&
        answer.round === message.round
        ? null
        : `does not acknowledge the snapshot at ${index} as it was sent`;
    },
    expected: 'the later of the snapshot and its own state, and an acknowledgement',
  }),
  raftRule({
    id: 'responses-count-as-sent',
    sentence:
      'On an append response a leader records the highest index, round and time that this peer has acknowledged, no more and no less, and commits what a majority holds of its term.',
    on: ['append-response'],
    only: 'leader',
    when: ({ message, after }) => message.term === after.durable.term,
    wrong(step) {
      const { from, message, before, after } = step;
      const was = progressOf(before, from);
      const is = progressOf(after, from);
      if (was?.incarnation !== message.incarnation || is?.incarnation !== message.incarnation) return null;
      if (
        is.ackedSentAt !== Math.max(was.ackedSentAt, message.sentAt) ||
        is.ackedRound !== Math.max(was.ackedRound, message.round)
      )
        return `records another round or time than the latest that ${step.name(from)} has echoed`;
      const match = message.success ? Math.max(was.match, message.index) : was.match;
      if (is.match !== match)
        return `records that ${step.name(from)} has its log up to ${is.match} instead of ${match}`;
      return match > after.commit && canCommit(after) ? 'does not commit what a majority holds' : null;
    },
    expected: 'what the responses say',
  }),
  raftRule({
    id: 'appends-tell-the-truth',
    sentence:
      "An append carries the leader's current round, clock and commit index, and no more entries than its settings allow.",
    only: 'leader',
    when: ({ sent }) => sent.length > 0,
    wrong({ now, before, after, sent }) {
      if (after.role.kind !== 'leader') return null;
      const { round } = after.role;
      // A step may send before and after it commits, or begins a round.
      const earliest = before.role.kind === 'leader' ? before.role.round : 0;
      for (let i = 0; i < sent.length; i += 1) {
        const message = sent[i]?.message;
        if (message?.kind !== 'append') continue;
        if (message.sentAt !== now || message.round > round || message.round < earliest)
          return 'sends an append with another round or time than its own';
        if (message.commit < before.commit || message.commit > after.commit)
          return `sends the commit index ${message.commit} instead of ${after.commit}`;
        if (message.entries.length > after.fixed.options.maxAppendEntries)
          return `sends ${message.entries.length} entries in one append`;
      }
      return null;
    },
    expected: 'its own round, clock and commit index, and at most maxAppendEntries',
  }),
  raftRule({
    id: 'entries-leave-at-once',
    sentence:
      'A leader holds no entry back from a peer whose log agrees with its own and whose window has room. Only a refusal narrows a window, and every acknowledged append widens it again.',
    only: 'leader',
    when: ({ from, before, after }) =>
      after.durable.log !== before.durable.log ||
      progressOf(after, from)?.inflight !== progressOf(before, from)?.inflight,
    wrong(step) {
      const { role, durable } = step.after;
      if (role.kind !== 'leader') return null;
      for (let id = 0; id < role.progress.length; id += 1) {
        const peer = role.progress[id];
        if (peer?.mode !== 'replicate' || peer.membershipChange?.kind === 'withheld') continue;
        if (peer.next <= lastIndexOf(durable.log) && peer.inflight.length < windowOf(peer, step.after))
          return `does not send entry ${peer.next} to ${step.name(id)}`;
      }
      return isWindowTooNarrow(step) ? `leaves the window of ${step.name(step.from)} too narrow` : null;
    },
    expected: 'an append for every free place in the window',
  }),
  raftRule({
    id: 'lost-messages-are-sent-again',
    sentence:
      'A leader sends unacknowledged entries or a snapshot again when the peer responds to something that was sent two heartbeat intervals later, and a snapshot also after a heartbeat timeout without a response.',
    on: ['append-response', 'heartbeat timer'],
    only: 'leader',
    when: (step) => lostAt(step) >= 0,
    wrong(step) {
      const peer = lostAt(step);
      const isSent =
        sentTo(step, peer, 'snapshot') !== undefined ||
        (step.from >= 0 && sentTo(step, peer, 'append') !== undefined);
      return isSent ? null : `keeps waiting for ${step.name(peer)} to acknowledge what was lost`;
    },
    expected: 'the entries or the snapshot once more',
  }),
  raftRule({
    id: 'refusals-move-back',
    sentence:
      'A leader responds to the refusal of its current guess or pipeline with an earlier guess or a snapshot, and sends nothing on a late refusal.',
    on: ['append-response'],
    when: ({ from, message, before }) =>
      !message.success &&
      message.term === before.durable.term &&
      progressOf(before, from)?.incarnation === message.incarnation,
    wrong(step) {
      const { from, message, before, after } = step;
      const peer = progressOf(before, from);
      // The answer of a staging member may also end its round, and the leader then appends its promotion.
      if (peer === undefined || after.durable !== before.durable) return null;
      const isPresent =
        peer.mode === 'probe'
          ? message.index === peer.next - 1
          : peer.mode === 'replicate' && message.sentAt >= peer.since;
      const guess =
        sentTo(step, from, 'snapshot') === undefined ? sentTo(step, from, 'append')?.prevIndex : peer.match;
      if (!isPresent || message.index <= peer.match)
        return guess === undefined ? null : `acts on a late refusal of ${step.name(from)}`;
      return guess !== undefined && guess < message.index && guess >= peer.match
        ? null
        : `does not go back between ${peer.match} and ${message.index} after a refusal of ${step.name(from)}`;
    },
    expected: 'one earlier guess for each refusal that is not late',
  }),
  raftRule({
    id: 'heartbeats-reach-every-member',
    sentence:
      'When its heartbeat timer fires, a leader that stays in office starts a new round and sends to every member.',
    on: ['heartbeat timer'],
    only: 'leader',
    wrong(step) {
      const { node, before, after } = step;
      if (before.role.kind !== 'leader' || after.role.kind !== 'leader') return null;
      if (after.role.round <= before.role.round) return 'starts no new round';
      for (const { id } of before.configuration.members) {
        if (
          id !== node &&
          sentTo(step, id, 'append') === undefined &&
          sentTo(step, id, 'snapshot') === undefined
        )
          return `sends no heartbeat to ${step.name(id)}`;
      }
      return null;
    },
    expected: 'an append or a snapshot for every other member',
  }),
  raftRule({
    id: 'compacts-as-configured',
    sentence:
      'A member that appends takes a snapshot exactly if it has applied snapshotThreshold entries since the last one, and keeps trailingLogs entries before it.',
    only: 'new log',
    when: ({ cause }) => cause !== 'snapshot',
    wrong({ before, after }) {
      const { snapshotThreshold, trailingLogs } = after.fixed.options;
      const was = before.durable.snapshot.index;
      const { index } = after.durable.snapshot;
      if (index === was)
        return before.replica.applied - was < snapshotThreshold
          ? null
          : 'takes no snapshot although one is due';
      if (index - was < snapshotThreshold) return `takes a snapshot after only ${index - was} entries`;
      const base = Math.max(before.durable.log.baseIndex, index - trailingLogs);
      const { baseIndex } = after.durable.log;
      return baseIndex === base ? null : `compacts its log up to ${baseIndex} instead of ${base}`;
    },
    expected: 'snapshots and compaction as its settings say',
  }),
  raftRule({
    id: 'reads-wait-for-a-new-round',
    sentence: 'A read that no lease covers waits for a round of heartbeats that starts after its arrival.',
    requirements: ['S3.3'],
    on: ['request'],
    only: 'leader',
    when: ({ message }) => message.kind === 'read',
    wrong({ before: { role: was }, after: { role: is } }) {
      if (was.kind !== 'leader' || is.kind !== 'leader' || is.reads.length <= was.reads.length) return null;
      // Round 0 stands for the lease, and -1 for a round that has not begun.
      const round = is.reads.at(-1)?.round ?? 0;
      return round <= 0 || round > was.round ? null : 'lets a round that started earlier confirm a read';
    },
    expected: 'a later round than the current one',
  }),
  raftRule({
    id: 'changes-leave-a-quorum',
    sentence:
      'A leader removes or demotes a voter only if a majority of the remaining voters has responded within its lease timeout.',
    requirements: ['S0.3'],
    only: 'new log',
    when: ({ before, after }) =>
      after.role.kind === 'leader' &&
      after.configuration !== before.configuration &&
      votersIn(after.configuration.members) < votersIn(before.configuration.members),
    wrong({ node, now, after }) {
      const { members } = after.configuration;
      const since = now - after.fixed.options.leaderLeaseTimeout;
      const heard = members.filter(
        ({ id, suffrage }) =>
          suffrage === 'voter' && (id === node || (progressOf(after, id)?.ackedSentAt ?? -1) >= since),
      );
      return heard.length >= majorityOf(members)
        ? null
        : 'takes a vote away without contact with a majority of the other voters';
    },
    expected: 'a refusal',
  }),
  raftRule({
    id: 'refuses-for-a-reason',
    sentence:
      'A member refuses a client with NOT_LEADER exactly if it does not lead, and names the leader that it knows; it is BUSY only during a transfer or at its limit; such a refusal changes nothing.',
    requirements: ['S3.3'],
    on: ['request'],
    when: ({ message: { kind }, sent }) =>
      (kind === 'command' || kind === 'read' || kind === 'open-session') &&
      sent[0]?.message.kind === 'refused',
    wrong({ message, before, after, sent }) {
      const refusal = sent[0]?.message;
      if (refusal?.kind !== 'refused') return null;
      const { role, leader, fixed, durable } = before;
      if (refusal.reason === 'BUSY') {
        const { maxPending } = fixed.options;
        const isBusy =
          role.kind === 'leader' &&
          (message.kind === 'read'
            ? role.reads.length >= maxPending
            : role.transfer !== null || role.proposals.length >= maxPending);
        if (!isBusy) return 'refuses a request as BUSY, and has room for it';
      } else if (refusal.reason !== 'NOT_LEADER') {
        return role.kind === 'leader' ? null : `refuses a request with ${refusal.reason}, and does not lead`;
      } else if (role.kind === 'leader' || (refusal.leader ?? -1) !== (durable.removed ? -1 : leader)) {
        return 'refers a client to another leader than the one that it knows';
      }
      return after === before ? null : 'changes its state for a request that it refuses';
    },
    expected: 'a refusal that is true, and no change',
  }),
];

function progressOf({ role }: MemberState, peer: number): Progress | undefined {
  return role.kind === 'leader' && peer >= 0 ? role.progress[peer] : undefined;
}

/** The peer of which the step shows that it has not received what it was sent; -1 for none. */
function lostAt({ from, message, now, before, after }: Step<'append-response' | 'heartbeat timer'>): number {
  const { role, fixed, durable } = before;
  if (role.kind !== 'leader' || after.role.kind !== 'leader') return -1;
  if (message === undefined) {
    for (let id = 0; id < role.progress.length; id += 1) {
      const peer = role.progress[id];
      if (
        peer?.mode === 'snapshot' &&
        now - peer.sentAt >= fixed.options.heartbeatTimeout &&
        after.role.progress[id] !== undefined
      )
        return id;
    }
    return -1;
  }
  const peer = role.progress[from];
  if (peer === undefined || (peer.inflight.length === 0 && peer.mode !== 'snapshot')) return -1;
  const isLater = message.sentAt >= peer.sentAt + 2 * fixed.options.heartbeatInterval;
  const isNoNews = message.success && message.index <= peer.match && message.term === durable.term;
  return isLater && isNoNews && peer.incarnation === message.incarnation && peer.membershipChange === null
    ? from
    : -1;
}

/** Whether a majority holds an entry of the leader's term that it has not committed. */
function canCommit({ role, configuration: { members }, commit, fixed }: MemberState): boolean {
  if (role.kind !== 'leader') return false;
  const next = Math.max(commit + 1, role.firstIndex);
  let holders = 0;
  for (let i = 0; i < members.length; i += 1) {
    const member = members[i];
    if (member?.suffrage !== 'voter') continue;
    if (member.id === fixed.self || (role.progress[member.id]?.match ?? 0) >= next) holders += 1;
  }
  return holders >= majorityOf(members);
}

function windowOf(peer: Progress, { fixed }: MemberState): number {
  return peer.window ?? fixed.options.maxInflight;
}

/** Whether a leader has less room for a peer than its answer calls for: a refusal takes half at most. */
function isWindowTooNarrow({ from, message, before, after }: Step): boolean {
  const was = progressOf(before, from);
  const is = progressOf(after, from);
  if (was === undefined || is?.window === undefined) return false;
  if (message?.kind === 'append-response' && !message.success) return 2 * is.window < windowOf(was, before);
  const answered = was.inflight.filter((last) => last <= is.match).length;
  return is.window < windowOf(was, before) + answered;
}
