import type { Progress } from '../../../core/raft/index.ts';
import { unwrapped } from '../../nodes/raft-cluster/types.ts';
import type { MemberState } from '../cluster.ts';
import { hasEntry, lastIndexOf, majorityOf, termOf, votersIn } from '../tracking/log-reading.ts';
import { raftRule, sentTo } from '../steps/step.ts';
import type { Rule, RaftStep } from '../steps/step.ts';
import { isFromLeader } from '../leadership/term-rules.ts';

/** The heartbeat intervals after which a message counts as lost, if its receiver responds to a later one. */
const LOST_AFTER_HEARTBEATS = 4;

/**
 * The step rules about appends, snapshots, their responses, and client requests (Raft paper, sections 5.3, 7
 * and 8).
 */
export const REPLICATION_RULES: readonly Rule<RaftStep>[] = [
  raftRule({
    id: 'appends-take-effect',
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
    id: 'appends-are-bounded',
    subject: 'replication',
    sentence: 'An append carries at most `maxAppendEntries` entries.',
    only: 'leader',
    when: ({ sent }) => sent.some(({ message }) => message.kind === 'append'),
    check({ after, sent }) {
      for (const { message } of sent)
        if (message.kind === 'append' && message.entries.length > after.fixed.options.maxAppendEntries)
          return `sends ${message.entries.length} entries in one append`;
      return null;
    },
    expected: 'at most maxAppendEntries',
  }),
  raftRule({
    id: 'lost-messages-are-sent-again',
    subject: 'replication',
    sentence:
      'A leader does not keep waiting for the acknowledgement of entries or a snapshot once the peer responds, without progress, to something that was sent four heartbeat intervals later.',
    on: ['append-response'],
    only: 'leader',
    when({ from, message, before }) {
      const peer = progressOf(before, from);
      if (peer?.incarnation !== message.incarnation || peer.membershipChange !== null) return false;
      const isWaiting = peer.inflight.length > 0 || peer.mode === 'snapshot';
      return (
        isWaiting && message.success && message.index <= peer.match && message.term === before.durable.term
      );
    },
    check(step) {
      const { from, message, before } = step;
      const patience = LOST_AFTER_HEARTBEATS * before.fixed.options.heartbeatInterval;
      const isLost = message.sentAt >= (progressOf(before, from)?.sentAt ?? Infinity) + patience;
      return isLost && !replicatesTo(step, from)
        ? `keeps waiting for ${step.name(from)} to acknowledge a lost message`
        : null;
    },
    expected: 'the entries or the snapshot once more',
  }),
  raftRule({
    id: 'refusals-move-back',
    subject: 'replication',
    sentence:
      'A leader moves back only for a refusal of its current pipeline. It sends nothing for a refusal of an append from before that, because each late refusal would then cause many more.',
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
      if (peer?.mode !== 'replicate' || after.durable !== before.durable) return null;
      return message.sentAt < peer.since && replicatesTo(step, from)
        ? `acts on a late refusal of ${step.name(from)}`
        : null;
    },
    expected: 'no retry for an outdated refusal',
  }),
  raftRule({
    id: 'reads-wait-for-a-new-round',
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

/** Returns whether a step has sent a peer an append or a snapshot. */
function replicatesTo(step: Pick<RaftStep, 'sent'>, peer: number): boolean {
  return (sentTo(step, peer, 'append') ?? sentTo(step, peer, 'snapshot')) !== undefined;
}
