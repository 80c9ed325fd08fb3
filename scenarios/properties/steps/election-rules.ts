import { entryOf, lastIndexOf, majorityOf, termOf, votes } from '../log-reading.ts';
import { hasNewRole, isAddressed, raftRule, sentTo } from './step.ts';
import type { Rule, Sent, Step } from './step.ts';
import { isGuarded } from './term-rules.ts';

/** Pre-votes, elections and transfers of leadership (paper, 5.2; dissertation, 3.10 and 9.6). */
export const ELECTION_RULES: readonly Rule<Step>[] = [
  raftRule({
    id: 'pre-vote-changes-nothing',
    sentence:
      'A request for a pre-vote changes no state and sets no timer; nor does a vote request of an earlier term, or one that the guard ignores.',
    on: ['vote'],
    when: (step) => step.message.preVote || step.message.term < step.before.durable.term || isGuarded(step),
    wrong: ({ message, before, after, set }) =>
      after === before && set === 0
        ? null
        : `${after === before ? 'sets a timer' : 'changes its state'} on ${message.preVote ? 'a request for a pre-vote' : 'a vote request that it has to ignore'}`,
    expected: 'no change',
  }),
  raftRule({
    id: 'votes-are-answered',
    sentence:
      "Once its guard has passed, a member responds to every request for a vote or pre-vote, and grants it exactly if the term, its earlier vote and the candidate's log allow it.",
    on: ['vote'],
    when: (step) => isAddressed(step) && !isGuarded(step),
    wrong(step) {
      const { from, message, after } = step;
      const what = `${step.name(from)} a ${message.preVote ? 'pre-vote' : 'vote'}`;
      const answer = sentTo(step, from, 'vote-response');
      if (answer?.preVote !== message.preVote || answer.to !== message.incarnation)
        return `neither grants nor refuses ${what}`;
      if (answer.removedAt > 0) return null;
      if (answer.granted !== isDeserved(step))
        return answer.granted ? `grants ${what} that it has to refuse` : `refuses ${what} without a reason`;
      const term = answer.granted ? message.term : after.durable.term;
      return answer.term === term ? null : `responds with term ${answer.term} instead of ${term}`;
    },
    expected: 'the response that term, vote and log call for',
  }),
  raftRule({
    id: 'stands-when-leader-is-silent',
    sentence:
      'When its election timer fires, a member that has heard a leader within a heartbeat timeout changes nothing; any other forgets its leader and, if it is a voter, requests pre-votes.',
    on: ['election timer'],
    when: ({ before }) => before.role.kind !== 'leader' && !before.durable.removed,
    wrong(step) {
      const { node, now, before, after } = step;
      const silence = now - before.heardAt;
      if (silence < before.fixed.options.heartbeatTimeout)
        return after === before ? null : `gives up on its leader after only ${silence} µs`;
      if (after.role.kind === 'leader') return null;
      if (after.leader >= 0) return `still names a leader after ${silence} µs of silence`;
      const isVoter = votes(before.configuration, node, before.durable.incarnation);
      return !isVoter || step.sent.some(isVoteRequest)
        ? null
        : `requests no pre-vote after ${silence} µs of silence`;
    },
    expected: 'an election after a heartbeat timeout without a leader, and not before',
  }),
  raftRule({
    id: 'campaigns-only-as-voter',
    sentence:
      'A node starts an election only if it is a voter in its own active configuration and does not know that it was removed.',
    only: 'new role',
    when: ({ after }) => after.role.kind !== 'follower',
    wrong({ node, after: { role, configuration, durable } }) {
      if (durable.removed) return `becomes a ${role.kind} and knows that it was removed`;
      return votes(configuration, node, durable.incarnation)
        ? null
        : `becomes a ${role.kind} and is not a voter in its own configuration`;
    },
    expected: 'only voters start elections',
  }),
  raftRule({
    id: 'candidacy-starts-alone',
    sentence:
      'A candidacy or pre-candidacy starts with its own vote alone, asks exactly the other voters, and claims a transfer only after TimeoutNow.',
    on: ['election timer', 'vote-response', 'timeout-now'],
    when: startsCandidacy,
    wrong(step) {
      const { node, cause, after } = step;
      const { role, configuration, durable } = after;
      if (role.kind !== 'candidate' && role.kind !== 'pre-candidate') return null;
      if (role.granted.length !== 1 || role.granted[0] !== node)
        return `starts as a ${role.kind} with other votes than its own`;
      const preVote = role.kind === 'pre-candidate';
      for (const { id, incarnation, suffrage } of configuration.members) {
        const asked = sentTo(step, id, 'vote');
        if ((asked !== undefined) !== (suffrage === 'voter' && id !== node))
          return `${asked === undefined ? 'does not ask' : 'asks'} ${step.name(id)}, a ${suffrage}, for its vote`;
        if (asked === undefined) continue;
        const term = durable.term + (preVote ? 1 : 0);
        if (asked.preVote !== preVote || asked.term !== term || asked.to !== incarnation)
          return `asks ${step.name(id)} for another vote than the one that it needs`;
        if (asked.transfer !== (cause === 'timeout-now'))
          return asked.transfer
            ? 'claims a transfer without TimeoutNow'
            : 'does not say that its leader told it to campaign';
      }
      return null;
    },
    expected: 'its own vote, and a request to every other voter',
  }),
  raftRule({
    id: 'votes-count-once',
    sentence:
      'A response counts exactly if a voter that is not counted yet grants the very vote or pre-vote that is asked for; the role changes exactly when these are a majority.',
    on: ['vote-response'],
    when: (step) =>
      isAddressed(step) &&
      step.message.removedAt === 0 &&
      (step.message.granted || step.message.term <= step.before.durable.term),
    wrong(step) {
      const { from, message, before, after } = step;
      const { role, configuration, durable } = before;
      const preVote = role.kind === 'pre-candidate';
      const counts =
        (preVote || role.kind === 'candidate') &&
        message.granted &&
        message.preVote === preVote &&
        message.term === durable.term + (preVote ? 1 : 0) &&
        votes(configuration, from, message.incarnation) &&
        !role.granted.includes(from);
      if (!counts)
        return after === before ? null : `acts on a response of ${step.name(from)} that does not count`;
      const count = role.granted.length + 1;
      const needed = majorityOf(configuration.members);
      if (after.role.kind !== role.kind)
        return count >= needed ? null : `becomes a ${after.role.kind} with ${count} of ${needed} votes`;
      if (count >= needed) return `stays a ${role.kind} with a majority`;
      return after.role.granted.length === count
        ? null
        : `does not count the vote of ${step.name(from)} once`;
    },
    expected: 'one vote for each voter that grants this request',
  }),
  raftRule({
    id: 'leadership-starts-afresh',
    sentence:
      'A new leader appends an entry of its term, contacts every member at once, and assumes neither matching logs nor contact.',
    only: 'new role',
    when: ({ before, after }) => after.role.kind === 'leader' && before.role.kind !== 'leader',
    wrong(step) {
      const { node, now, before, after } = step;
      const { role, durable } = after;
      if (role.kind !== 'leader') return null;
      const first = lastIndexOf(before.durable.log) + 1;
      if (role.firstIndex !== first || entryOf(durable.log, first)?.term !== durable.term)
        return 'becomes leader without an entry of its term';
      const { members } = before.configuration;
      if (role.electedAt !== now || (role.quorumSentAt >= 0 && majorityOf(members) > 1))
        return 'becomes leader with contact that it has not had';
      for (const { id } of members) {
        if (id === node) continue;
        const peer = role.progress[id];
        if (peer === undefined || sentTo(step, id, 'append') === undefined)
          return `becomes leader without a message to ${step.name(id)}`;
        if (peer.match > 0 || peer.ackedSentAt >= 0 || peer.ackedRound >= 0)
          return `becomes leader with a response that ${step.name(id)} has not given`;
      }
      return null;
    },
    expected: 'a first entry for every member, and nothing known of any',
  }),
  raftRule({
    id: 'transfers-when-caught-up',
    sentence:
      'During a transfer a leader appends nothing, and sends TimeoutNow once, to the target, in the step in which it learns that the target has its whole log; with that its lease ends.',
    only: 'transfer',
    wrong(step) {
      const { cause, before, after } = step;
      if (after.role.kind !== 'leader' || after.role.transfer === null) return null;
      const { target } = after.role.transfer;
      // When a transfer times out, the next may begin in the same step.
      const earlier =
        before.role.kind === 'leader' && cause !== 'transfer timer' ? before.role.transfer : null;
      const last = lastIndexOf(after.durable.log);
      if (earlier !== null && last !== lastIndexOf(before.durable.log))
        return 'appends an entry during a transfer';
      const isDue = earlier?.announced !== true && (after.role.progress[target]?.match ?? 0) >= last;
      if (isDue && !after.role.leaseForfeited) return 'keeps its lease when it sends TimeoutNow';
      if (isDue === (sentTo(step, target, 'timeout-now') !== undefined)) return null;
      return isDue
        ? `sends no TimeoutNow to ${step.name(target)}, which has its whole log`
        : `sends TimeoutNow to ${step.name(target)} again, or before it has the whole log`;
    },
    expected: 'an unchanged log, and one TimeoutNow when the target has it',
  }),
  raftRule({
    id: 'obeys-timeout-now',
    sentence:
      'TimeoutNow makes a voter that follows or asks for pre-votes start an election, unless it is of an earlier term; otherwise it changes nothing.',
    on: ['timeout-now'],
    when: isAddressed,
    wrong({ node, message, before, after }) {
      const { role, configuration, durable } = before;
      const obeys =
        message.term >= durable.term &&
        (role.kind === 'follower' || role.kind === 'pre-candidate') &&
        votes(configuration, node, durable.incarnation);
      if (obeys) return after.durable.term > message.term ? null : 'does not campaign after TimeoutNow';
      return after === before ? null : `acts on a TimeoutNow of term ${message.term} that it has to ignore`;
    },
    expected: 'an election exactly if the leader of its term hands over to it',
  }),
];

/** Whether the step begins a candidacy or a pre-candidacy, perhaps in place of the last one. */
export function startsCandidacy(step: Pick<Step, 'before' | 'after' | 'sent'>): boolean {
  const { kind } = step.after.role;
  if (kind !== 'candidate' && kind !== 'pre-candidate') return false;
  return hasNewRole(step) || step.sent.some(isVoteRequest);
}

function isVoteRequest({ message }: Sent): boolean {
  return message.kind === 'vote';
}

/** Whether the member has no reason to refuse (paper, figure 2 and 5.4.1). */
function isDeserved({ from, message, before }: Step<'vote'>): boolean {
  const { term, vote, log } = before.durable;
  const last = lastIndexOf(log);
  const lastTerm = termOf(log, last);
  if (message.lastTerm < lastTerm || (message.lastTerm === lastTerm && message.lastIndex < last))
    return false;
  return message.term > term || (!message.preVote && message.term === term && (vote < 0 || vote === from));
}
