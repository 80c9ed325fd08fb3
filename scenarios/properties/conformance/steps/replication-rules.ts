import type { Progress } from '../../../../core/raft/index.ts';
import { unwrapped } from '../../../nodes/raft-cluster/types.ts';
import type { MemberState } from '../../cluster.ts';
import { hasEntry, lastIndexOf, majorityOf, termOf, votersIn } from '../../tracking/log-reading.ts';
import { raftRule, sentTo } from './step.ts';
import type { Rule, RaftStep } from './step.ts';
import { isFromLeader } from './term-rules.ts';

/**
 * The step rules about appends, snapshots, their responses, and client requests (Raft paper, sections 5.3, 7
 * and 8).
 */
export const REPLICATION_RULES: readonly Rule<RaftStep>[] = [
  raftRule({
    id: 'appends-are-answered',
    subject: 'replication',
    sentence:
      "A member responds to every append of its leader, echoes its round and time, and accepts it if and only if its log agrees with the leader's before the entries; a refusal says where the logs may agree.",
    on: ['append'],
    when: isFromLeader,
    check(step) {
      const { from, message, before } = step;
      const { prevIndex } = message;
      const response = sentTo(step, from, 'append-response');
      if (response === undefined) return `does not respond to an append of ${step.name(from)}`;
      if (response.round !== message.round || response.sentAt !== message.sentAt)
        return 'does not echo the round and the time of an append';
      if (response.success !== hasEntry(before.durable, prevIndex, message.prevTerm))
        return response.success
          ? 'accepts an append that does not match its log'
          : 'refuses an append that matches its log';
      if (response.success)
        return response.index >= prevIndex + message.entries.length
          ? null
          : 'acknowledges less than it was sent';
      const { log } = before.durable;
      const term = Math.max(0, termOf(log, prevIndex));
      const isRight =
        term === 0
          ? response.conflictIndex === lastIndexOf(log) + 1
          : termOf(log, response.conflictIndex) === term;
      return response.index === prevIndex && response.conflictTerm === term && isRight
        ? null
        : 'describes its log wrongly in a refusal';
    },
    expected: 'an echo that says whether the logs agree',
  }),
  raftRule({
    id: 'appends-take-effect',
    tier: 'lemma',
    subject: 'replication',
    sentence:
      'An append that matches the log adds the missing entries, removes only conflicting ones, and commits up to the lower of the leader’s commit index and its own last entry. One that does not match changes neither the log nor the commit index.',
    on: ['append'],
    when: isFromLeader,
    check({ message: { prevIndex, prevTerm, entries, commit }, before, after }) {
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
    expected: 'the log and the commit index that the append requires',
  }),
  raftRule({
    id: 'snapshots-take-effect',
    tier: 'lemma',
    subject: 'replication',
    sentence:
      'A member commits up to a snapshot of its leader if and only if it reaches beyond its commit index, installs it unless its log has those entries, keeps the entries after it if they agree with it, and acknowledges what it has committed.',
    on: ['snapshot'],
    when: isFromLeader,
    check(step) {
      const { from, message, before, after } = step;
      const { index, term } = message.snapshot;
      const isNew = index > before.commit;
      const { log } = before.durable;
      // A member whose log has the snapshot's entries may apply those instead.
      const least = isNew && termOf(log, index) !== term ? index : before.replica.applied;
      const { applied } = after.replica;
      if (after.commit !== Math.max(index, before.commit) || applied < least || (!isNew && applied > least))
        return isNew
          ? `does not install the snapshot at ${index}`
          : `acts on the outdated snapshot at ${index}`;
      const last = !isNew || termOf(log, index) === term ? lastIndexOf(log) : index;
      if (lastIndexOf(after.durable.log) !== last)
        return `has a log that does not end at ${last} after a snapshot`;
      const response = sentTo(step, from, 'append-response');
      return response?.success === true &&
        response.index === after.commit &&
        response.sentAt === message.sentAt &&
        response.round === message.round
        ? null
        : `does not acknowledge the snapshot at ${index} as it was sent`;
    },
    expected: 'the later of the snapshot and its own state, and an acknowledgement',
  }),
  raftRule({
    id: 'responses-count-as-sent',
    subject: 'single-leader',
    sentence:
      'On an append response a leader records the highest index, round and time that this peer has acknowledged, no more and no less, and commits the entries of its term that a majority has.',
    on: ['append-response'],
    only: 'leader',
    when: ({ message, after }) => message.term === after.durable.term,
    check(step) {
      const { from, message, before, after } = step;
      const was = progressOf(before, from);
      const is = progressOf(after, from);
      if (was?.incarnation !== message.incarnation || is?.incarnation !== message.incarnation) return null;
      if (
        is.ackedSentAt !== Math.max(was.ackedSentAt, message.sentAt) ||
        is.ackedRound !== Math.max(was.ackedRound, message.round)
      )
        return `does not record the latest round and time that ${step.name(from)} has echoed`;
      const match = message.success ? Math.max(was.match, message.index) : was.match;
      if (is.match !== match)
        return `records that ${step.name(from)} has its log up to ${is.match} instead of ${match}`;
      return match > after.commit && canCommit(after) ? 'does not commit an entry that a majority has' : null;
    },
    expected: 'the progress that the responses report',
  }),
  raftRule({
    id: 'appends-tell-the-truth',
    subject: 'replication',
    sentence:
      "An append carries the leader's current round, clock and commit index, and no more entries than its settings allow.",
    only: 'leader',
    when: ({ sent }) => sent.length > 0,
    check({ now, before, after, sent }) {
      if (after.role.kind !== 'leader') return null;
      const { round } = after.role;
      // A step can send both before and after it commits or starts a round.
      const earliest = before.role.kind === 'leader' ? before.role.round : 0;
      for (let i = 0; i < sent.length; i += 1) {
        const message = sent[i]?.message;
        if (message?.kind !== 'append') continue;
        if (message.sentAt !== now || message.round > round || message.round < earliest)
          return 'sends an append with the wrong round or time';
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
    subject: 'replication',
    sentence:
      'A leader holds no entry back from a peer whose log agrees with its own and whose window has room. Only a refusal narrows a window, and every acknowledged append widens it again.',
    only: 'leader',
    when: ({ from, before, after }) =>
      after.durable.log !== before.durable.log ||
      progressOf(after, from)?.inflight !== progressOf(before, from)?.inflight,
    check(step) {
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
    subject: 'replication',
    sentence:
      'A leader sends unacknowledged entries or a snapshot again when the peer responds to something that was sent two heartbeat intervals later, and a snapshot also after a heartbeat timeout without a response.',
    on: ['append-response', 'heartbeat timer'],
    only: 'leader',
    when: (step) => peerWithLostMessage(step) >= 0,
    check(step) {
      const peer = peerWithLostMessage(step);
      const isSent =
        sentTo(step, peer, 'snapshot') !== undefined ||
        (step.from >= 0 && sentTo(step, peer, 'append') !== undefined);
      return isSent ? null : `keeps waiting for ${step.name(peer)} to acknowledge a lost message`;
    },
    expected: 'the entries or the snapshot once more',
  }),
  raftRule({
    id: 'refusals-move-back',
    subject: 'replication',
    sentence:
      'When a peer refuses its current probe or pipeline, a leader retries from an earlier index or the match index, or sends a snapshot. It sends nothing in response to an outdated refusal.',
    on: ['append-response'],
    when: ({ from, message, before }) =>
      !message.success &&
      message.term === before.durable.term &&
      progressOf(before, from)?.incarnation === message.incarnation,
    check(step) {
      const { from, message, before, after } = step;
      const peer = progressOf(before, from);
      // A staging member's response can also end its catch-up round, and the leader then appends its
      // promotion.
      if (peer === undefined || after.durable !== before.durable) return null;
      const isCurrent =
        peer.mode === 'probe'
          ? message.index === peer.next - 1
          : peer.mode === 'replicate' && message.sentAt >= peer.since;
      const guess =
        sentTo(step, from, 'snapshot') === undefined ? sentTo(step, from, 'append')?.prevIndex : peer.match;
      if (isCurrent && message.index === peer.match && peer.inflight.length > 0)
        return guess === peer.match ? null : `does not repeat the append that ${step.name(from)} has refused`;
      if (!isCurrent || message.index <= peer.match)
        return guess === undefined ? null : `acts on a late refusal of ${step.name(from)}`;
      return guess !== undefined && guess < message.index && guess >= peer.match
        ? null
        : `does not go back between ${peer.match} and ${message.index} after a refusal of ${step.name(from)}`;
    },
    expected: 'one retry for each refusal that is not outdated',
  }),
  raftRule({
    id: 'heartbeats-reach-every-member',
    subject: 'single-leader',
    sentence:
      'When its heartbeat timer fires, a leader that stays in office starts a new round and sends to every member.',
    on: ['heartbeat timer'],
    only: 'leader',
    check(step) {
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
    subject: 'replication',
    sentence:
      'A member that appends takes a snapshot if and only if it has applied `snapshotThreshold` entries since the last one, and keeps `trailingLogs` entries before it.',
    only: 'new log',
    when: ({ cause }) => cause !== 'snapshot',
    check({ before, after }) {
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
    tier: 'lemma',
    subject: 'replication',
    sentence: 'A read that no lease covers waits for a round of heartbeats that starts after its arrival.',
    requirements: ['S3.3'],
    on: ['request', 'forward'],
    only: 'leader',
    when: ({ message }) => unwrapped(message).kind === 'read',
    check({ before: { role: was }, after: { role: is } }) {
      if (was.kind !== 'leader' || is.kind !== 'leader' || is.reads.length <= was.reads.length) return null;
      // Round 0 stands for the lease, and -1 for a round that has not begun.
      const round = is.reads.at(-1)?.round ?? 0;
      return round <= 0 || round > was.round ? null : 'lets a round that started earlier confirm a read';
    },
    expected: 'a later round than the current one',
  }),
  raftRule({
    id: 'changes-leave-a-quorum',
    tier: 'lemma',
    subject: 'membership-changes',
    sentence:
      'A leader removes or demotes a voter only if a majority of the remaining voters has responded within its lease timeout.',
    requirements: ['S0.3'],
    only: 'new log',
    when: ({ before, after }) =>
      after.role.kind === 'leader' &&
      after.configuration !== before.configuration &&
      votersIn(after.configuration.members) < votersIn(before.configuration.members),
    opportunity: {
      on: ['request', 'operate-ask'],
      when: ({ message, before }) =>
        before.role.kind === 'leader' && ['change', 'operate', 'operate-ask'].includes(message?.kind ?? ''),
    },
    check({ node, now, after }) {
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
    subject: 'replication',
    sentence:
      'A member refuses a client with NOT_LEADER if and only if it does not lead, and names the leader that it knows; it is BUSY only during a transfer or at its limit; such a refusal changes nothing.',
    requirements: ['S3.3'],
    on: ['request'],
    when: ({ message: { kind } }) => kind === 'command' || kind === 'read' || kind === 'open-session',
    check({ message, before, after, sent }) {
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
        if (!isBusy) return 'refuses a request as BUSY, although it has room for it';
      } else if (refusal.reason !== 'NOT_LEADER') {
        return role.kind === 'leader'
          ? null
          : `refuses a request with ${refusal.reason}, although it does not lead`;
      } else if (role.kind === 'leader' || (refusal.leader ?? -1) !== (durable.removed ? -1 : leader)) {
        return 'refers a client to a leader other than the one that it knows';
      }
      return after === before ? null : 'changes its state for a request that it refuses';
    },
    expected: 'a justified refusal, and no change',
  }),
];

function progressOf({ role }: MemberState, peer: number): Progress | undefined {
  return role.kind === 'leader' && peer >= 0 ? role.progress[peer] : undefined;
}

/** Returns a peer whose entries or snapshot this step shows to be lost, or -1 if there is none. */
function peerWithLostMessage({
  from,
  message,
  now,
  before,
  after,
}: RaftStep<'append-response' | 'heartbeat timer'>): number {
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
  const hasNoProgress = message.success && message.index <= peer.match && message.term === durable.term;
  return isLater &&
    hasNoProgress &&
    peer.incarnation === message.incarnation &&
    peer.membershipChange === null
    ? from
    : -1;
}

/** Returns whether a majority has an entry of the leader's term that the leader has not committed. */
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

/**
 * Returns whether a leader's window for a peer is smaller than the response allows. A refusal may at most
 * halve it, and each acknowledged append widens it by one.
 */
function isWindowTooNarrow({ from, message, before, after }: RaftStep): boolean {
  const was = progressOf(before, from);
  const is = progressOf(after, from);
  if (was === undefined || is?.window === undefined) return false;
  if (message?.kind === 'append-response' && !message.success) return 2 * is.window < windowOf(was, before);
  const acknowledged = was.inflight.filter((last) => last <= is.match).length;
  return is.window < windowOf(was, before) + acknowledged;
}
