import { entryOf, lastIndexOf, majorityOf, isVoterIn } from '../tracking/log-reading.ts';
import { BIT, hasNewRole, isAddressed, raftRule, sentTo } from '../steps/step.ts';
import type { Rule, SentMessage, RaftStep } from '../steps/step.ts';
import { isGuarded } from './term-rules.ts';
import { isCampaigning } from '../tracking/steps/step.ts';

/**
 * The step rules about pre-votes, elections and leadership transfers (Raft paper, section 5.2; dissertation,
 * sections 3.10 and 9.6).
 */
export const ELECTION_RULES: readonly Rule<RaftStep>[] = [
  raftRule({
    id: 'pre-vote-changes-nothing',
    subject: 'single-leader',
    sentence:
      'A request for a pre-vote changes no state and sets no timer; nor does a vote request of an earlier term, or one that the guard ignores. Only a candidate may schedule the repetition of its own requests.',
    on: ['vote'],
    when: (step) => step.message.preVote || step.message.term < step.before.durable.term || isGuarded(step),
    check: ({ message, before, after, set }) =>
      after === before && (set === 0 || (set === BIT.heartbeat && isCampaigning(before)))
        ? null
        : `${after === before ? 'sets a timer' : 'changes its state'} on ${message.preVote ? 'a request for a pre-vote' : 'a vote request that it has to ignore'}`,
    expected: 'no change',
  }),
  raftRule({
    id: 'stands-when-leader-is-silent',
    subject: 'single-leader',
    sentence:
      'When its election timer fires, a member that has heard from a leader within a heartbeat timeout changes nothing. After two such timeouts, it forgets its leader and, if it is a voter, requests pre-votes.',
    on: ['election timer'],
    when: mayStand,
    check(step) {
      const { now, before, after } = step;
      const silence = now - before.heardAt;
      if (silence >= before.fixed.options.heartbeatTimeout) return missedElection(step);
      return after === before ? null : `gives up on its leader after only ${silence} µs`;
    },
    expected: 'an election when the leader is silent, and not before',
  }),
  raftRule({
    id: 'campaigns-only-as-voter',
    subject: 'single-leader',
    sentence:
      'A node starts an election only if it is a voter in its own active configuration and does not know that it was removed.',
    only: 'new role',
    when: ({ after }) => after.role.kind !== 'follower',
    opportunity: {
      on: ['election timer'],
      when: ({ node, after: { configuration, durable } }) =>
        durable.removed || !isVoterIn(configuration, node, durable.incarnation),
    },
    check({ node, after: { role, configuration, durable } }) {
      if (durable.removed) return `becomes a ${role.kind}, although it knows that it was removed`;
      return isVoterIn(configuration, node, durable.incarnation)
        ? null
        : `becomes a ${role.kind}, although it is not a voter in its own configuration`;
    },
    expected: 'only voters start elections',
  }),
  raftRule({
    id: 'candidates-ask-again',
    subject: 'single-leader',
    sentence:
      'A candidate or pre-candidate that rejects the pre-vote of a voter whose vote it lacks asks that voter again, at once or on a timer, unless the voter has kept to a known leader until then.',
    on: ['vote'],
    when: ({ before }) => isCampaigning(before) && !before.durable.removed,
    check(step) {
      const { from, message, set, before } = step;
      if (message.keptToLeader === true) return null;
      const response = sentTo(step, from, 'vote-response');
      const isRejected = response?.preVote === true && !response.granted && response.removedAt === 0;
      const lacksVote = 'granted' in before.role && !before.role.granted.includes(from);
      return isRejected && lacksVote && set === 0 && sentTo(step, from, 'vote') === undefined
        ? `rejects the pre-vote of ${step.name(from)}, and does not ask it again`
        : null;
    },
    expected: 'another request before the election times out',
  }),
  raftRule({
    id: 'candidacy-starts-alone',
    subject: 'single-leader',
    sentence:
      'A candidacy or pre-candidacy starts with its own vote alone, and claims a transfer only after TimeoutNow.',
    on: ['election timer', 'vote-response', 'timeout-now'],
    when: startsCandidacy,
    check({ node, cause, after: { role }, sent }) {
      if (role.kind !== 'candidate' && role.kind !== 'pre-candidate') return null;
      if (role.granted.some((voter) => voter !== node))
        return `starts as a ${role.kind} with votes other than its own`;
      const claimsTransfer = sent.some(({ message }) => message.kind === 'vote' && message.transfer);
      return claimsTransfer && cause !== 'timeout-now' ? 'claims a transfer without TimeoutNow' : null;
    },
    expected: 'only its own vote, and no exemption from the vote guard',
  }),
  raftRule({
    id: 'votes-count-once',
    subject: 'single-leader',
    sentence:
      'A response counts if and only if a voter that is not counted yet grants the current vote or pre-vote request; a candidate advances exactly when the counted votes are a majority.',
    on: ['vote-response'],
    when: (step) =>
      isAddressed(step) &&
      step.message.removedAt === 0 &&
      (step.message.granted || step.message.term <= step.before.durable.term),
    check(step) {
      const { from, message, before, after } = step;
      const { role, configuration, durable } = before;
      const preVote = role.kind === 'pre-candidate';
      const counts =
        (preVote || role.kind === 'candidate') &&
        message.granted &&
        message.preVote === preVote &&
        message.term === durable.term + (preVote ? 1 : 0) &&
        isVoterIn(configuration, from, message.incarnation) &&
        !role.granted.includes(from);
      if (!message.granted && (preVote || role.kind === 'candidate') && after.durable === durable) {
        // It is safe to remember a refusal, and to give up because of it, as etcd does.
        if (after.role.kind === 'follower') return null;
        if (after.role.kind === role.kind && after.role.granted.length === role.granted.length) return null;
      }
      if (!counts)
        return after === before ? null : `acts on a response of ${step.name(from)} that does not count`;
      const count = role.granted.length + 1;
      const needed = majorityOf(configuration.members);
      if (after.role.kind !== role.kind)
        return count >= needed
          ? null
          : `becomes a ${after.role.kind} with ${count} of the ${needed} votes that it needs`;
      if (count >= needed) return `stays a ${role.kind} with a majority`;
      return after.role.granted.length === count
        ? null
        : `does not count the vote of ${step.name(from)} once`;
    },
    expected: 'one vote for each voter that grants this request',
  }),
  raftRule({
    id: 'leadership-starts-afresh',
    subject: 'single-leader',
    sentence:
      'A new leader appends an entry of its term, contacts every member at once, and assumes neither matching logs nor contact.',
    only: 'new role',
    when: ({ before, after }) => after.role.kind === 'leader' && before.role.kind !== 'leader',
    check(step) {
      const { node, now, before, after } = step;
      const { role, durable } = after;
      if (role.kind !== 'leader') return null;
      const first = lastIndexOf(before.durable.log) + 1;
      if (role.firstIndex !== first || entryOf(durable.log, first)?.term !== durable.term)
        return 'becomes leader without an entry of its term';
      const { members } = before.configuration;
      if (role.electedAt !== now || (role.quorumSentAt >= 0 && majorityOf(members) > 1))
        return 'becomes leader and assumes quorum contact that it has not had';
      for (const { id } of members) {
        if (id === node) continue;
        const peer = role.progress[id];
        if (peer === undefined || sentTo(step, id, 'append') === undefined)
          return `becomes leader without a message to ${step.name(id)}`;
        if (peer.match > 0 || peer.ackedSentAt >= 0 || peer.ackedRound >= 0)
          return `becomes leader and assumes a response that ${step.name(id)} has not sent`;
      }
      return null;
    },
    expected: 'a first entry for every member, and no assumptions about their logs',
  }),
  raftRule({
    id: 'transfers-when-caught-up',
    subject: 'single-leader',
    sentence:
      'During a transfer a leader appends nothing, and sends TimeoutNow only to a target that has its whole log. It holds no lease from then on.',
    only: 'transfer',
    check(step) {
      const { cause, before, after } = step;
      if (after.role.kind !== 'leader' || after.role.transfer === null) return null;
      const { target } = after.role.transfer;
      // When a transfer times out, the next one may start in the same step.
      const hasBegun =
        before.role.kind === 'leader' && before.role.transfer !== null && cause !== 'transfer timer';
      const last = lastIndexOf(after.durable.log);
      if (hasBegun && last !== lastIndexOf(before.durable.log)) return 'appends an entry during a transfer';
      if (sentTo(step, target, 'timeout-now') === undefined) return null;
      if ((after.role.progress[target]?.match ?? 0) < last)
        return `sends TimeoutNow to ${step.name(target)} before it has the whole log`;
      return after.role.leaseForfeited ? null : 'keeps its lease when it sends TimeoutNow';
    },
    expected: 'an unchanged log, and TimeoutNow without a lease when the target has it',
  }),
  raftRule({
    id: 'election-timer-discipline',
    subject: 'single-leader',
    sentence:
      "A member's election timer runs for a random time. A follower starts it again only when it has fired, or when the follower hears from its leader or grants a vote.",
    only: 'sets a timer',
    when: ({ set }) => (set & BIT.election) !== 0,
    check(step) {
      const { cause, from, before, after } = step;
      if (step.min(BIT.election) === step.max(BIT.election))
        return `sets its election timer to exactly ${step.min(BIT.election)} µs`;
      if (before.role.kind !== 'follower' || after.role.kind !== 'follower') return null;
      // Figure 2 of the Raft paper allows both: contact with the current leader, and a granted vote.
      const hasReason =
        cause === 'start' ||
        cause === 'election timer' ||
        ((cause === 'append' || cause === 'snapshot') && after.heardAt === step.now) ||
        sentTo(step, from, 'vote-response')?.granted === true;
      return hasReason ? null : 'postpones its election without a reason';
    },
    expected: 'a random timeout that only a leader or a granted vote postpones',
  }),
];

/** Returns whether a step starts a candidacy or a pre-candidacy, possibly replacing the previous one. */
function startsCandidacy(step: Pick<RaftStep, 'before' | 'after' | 'sent'>): boolean {
  return isCampaigning(step.after) && (hasNewRole(step) || step.sent.some(isVoteRequest));
}

function isVoteRequest({ message }: SentMessage): boolean {
  return message.kind === 'vote';
}

function mayStand({ before }: RaftStep<'election timer'>): boolean {
  return before.role.kind !== 'leader' && !before.durable.removed;
}

/** Returns what a member has failed to do although its leader has been silent for two heartbeat timeouts, or null. */
function missedElection({ node, now, before, after, sent }: RaftStep<'election timer'>): string | null {
  const silence = now - before.heardAt;
  if (silence < 2 * before.fixed.options.heartbeatTimeout || after.role.kind === 'leader') return null;
  if (after.leader >= 0) return `still names a leader after ${silence} µs of silence`;
  const isVoter = isVoterIn(before.configuration, node, before.durable.incarnation);
  return !isVoter || sent.some(isVoteRequest) ? null : `requests no pre-vote after ${silence} µs of silence`;
}
