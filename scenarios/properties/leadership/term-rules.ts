import type { MemberState } from '../cluster.ts';
import { hasMember, votersIn } from '../tracking/log-reading.ts';
import { isAddressed, RAFT_MESSAGES, raftRule, sentTo } from '../steps/step.ts';
import type { Rule, RaftStep } from '../steps/step.ts';

/**
 * The step rules about which messages a member accepts, and when its term and role may change (Raft paper,
 * section 5.1 and figure 4).
 */
export const TERM_RULES: readonly Rule<RaftStep>[] = [
  raftRule({
    id: 'role-transitions',
    subject: 'single-leader',
    sentence:
      'Roles change only follower → pre-candidate → candidate → leader, candidate → pre-candidate, follower → candidate after TimeoutNow, follower → leader for a single voter, and any role → follower.',
    only: 'new role',
    check(step) {
      const { cause, before, after } = step;
      if (after.role.kind === 'follower') return null;
      if (cause === 'start') return `starts as a ${after.role.kind}`;
      const rule = violatedRoleRule(step);
      return rule === null ? null : `goes from ${before.role.kind} to ${after.role.kind}, although ${rule}`;
    },
    expected: 'a permitted change of role',
  }),
  raftRule({
    id: 'follows-later-terms',
    subject: 'single-leader',
    sentence:
      'A leader or candidate adopts a later term that it learns from a member, except from a pre-vote or from a vote request that its guard ignores; a node that hears from the leader of its term follows it; responses of earlier terms change nothing, unless they refuse a pre-vote.',
    on: ['append', 'snapshot', 'vote', 'append-response', 'vote-response'],
    when: carriesRelevantTerm,
    check(step) {
      const { from, message, before, after } = step;
      const { term } = message;
      if (after.durable.removed) return null;
      if (term < before.durable.term) {
        // A voter of an earlier term can refuse the current pre-vote. `votes-count-once` checks that step.
        if (message.kind === 'vote-response' && message.preVote && !message.granted) return null;
        return after === before ? null : `changes its state on a response of the earlier term ${term}`;
      }
      if (after.durable.term < term)
        return `has learned of term ${term} from ${step.name(from)} and does not adopt it`;
      const isLeaderMessage = message.kind === 'append' || message.kind === 'snapshot';
      return !isLeaderMessage || (after.leader === from && after.role.kind === 'follower')
        ? null
        : `has heard from ${step.name(from)}, the leader of term ${term}, and does not follow it`;
    },
    expected: 'the later of the two terms counts',
  }),
  raftRule({
    id: 'terms-rise-for-a-reason',
    subject: 'single-leader',
    sentence:
      'A follower enters a term only on a message that names this term; the term of a pre-vote does not exist yet.',
    only: 'new role',
    when: ({ before, after }) => after.durable.term !== before.durable.term && after.role.kind === 'follower',
    opportunity: {
      on: ['vote'],
      when: ({ message, after }) => message?.kind === 'vote' && message.term > after.durable.term,
    },
    check({ message, after }) {
      const { term } = after.durable;
      if (message === undefined || !('term' in message) || message.term !== term)
        return `enters term ${term}, which its input does not name`;
      const isPlanned =
        (message.kind === 'vote' && message.preVote) ||
        (message.kind === 'vote-response' && message.preVote && message.granted);
      return isPlanned ? `enters term ${term}, which only a pre-vote names` : null;
    },
    expected: 'the term of a message from a leader or a candidate, or of a refusal',
  }),
  raftRule({
    id: 'heeds-only-members',
    subject: 'single-leader',
    sentence:
      'A leader steps down for a higher term in an append response only if a member of its configuration sent the response.',
    on: ['append-response'],
    when: ({ message, before }) => message.term > before.durable.term && before.role.kind === 'leader',
    check: ({ from, message, before, after }) =>
      after.durable.term === before.durable.term || hasMember(before.configuration, from, message.incarnation)
        ? null
        : `steps down in term ${before.durable.term} on a response from a node that is not a member`,
    expected: 'no change on a message from a node outside its configuration',
  }),
  raftRule({
    id: 'tells-stale-leaders',
    subject: 'single-leader',
    sentence:
      'A node that hears from the leader of an earlier term responds with its own, later term, and changes nothing.',
    on: ['append', 'snapshot'],
    when: (step) => step.message.term < step.before.durable.term && isAddressed(step),
    check(step) {
      const { from, before, after } = step;
      const response = sentTo(step, from, 'append-response');
      const heard = `has heard from ${step.name(from)}, the leader of an earlier term,`;
      if (response?.term !== before.durable.term || response.success)
        return `${heard} and does not refuse it`;
      return after === before ? null : `${heard} and changes its state`;
    },
    expected: 'a refusal with its own term, and no change',
  }),
  raftRule({
    id: 'ignores-other-incarnations',
    subject: 'single-leader',
    sentence:
      'A member neither responds to nor acts on a message for another incarnation of its node, or on an append response from another incarnation of a peer.',
    on: RAFT_MESSAGES,
    when({ from, message, before }) {
      if (message.kind !== 'append-response') return message.to !== before.durable.incarnation;
      const { role, durable } = before;
      return (
        role.kind === 'leader' &&
        role.progress[from]?.incarnation !== message.incarnation &&
        message.term <= durable.term
      );
    },
    check: ({ cause, before, after, sent }) =>
      after === before && sent.length === 0
        ? null
        : `acts on a message (${cause}) that concerns another incarnation`,
    expected: 'no change and no response',
  }),
  raftRule({
    id: 'removed-members-are-silent',
    subject: 'single-leader',
    sentence: 'A member that knows of its removal changes nothing and sends no Raft message.',
    only: 'removed',
    check: ({ before, after, sent }) =>
      after === before && !sent.some(({ message }) => RAFT_MESSAGES.some((kind) => kind === message.kind))
        ? null
        : 'takes part in Raft after it has learned of its removal',
    expected: 'no change and no message',
  }),
  raftRule({
    id: 'contact-is-with-the-leader',
    subject: 'single-leader',
    sentence:
      'A member records contact with its leader exactly when an append or a snapshot of its term or a later one arrives, and at its start.',
    when: ({ cause, before, after }) =>
      after.heardAt !== before.heardAt || cause === 'append' || cause === 'snapshot' || cause === 'start',
    check(step) {
      const { cause, now, before, after } = step;
      const isContact =
        cause === 'start' ||
        ((cause === 'append' || cause === 'snapshot') && isFromLeader(step as RaftStep<'append'>));
      if (isContact)
        return after.heardAt === now
          ? null
          : 'does not record the time of its contact with a leader, or of its start';
      return after.heardAt === before.heardAt
        ? null
        : 'records contact with its leader without having heard from it';
    },
    expected: 'the time of the last message from its leader, or of its start',
  }),
];

/**
 * Returns whether the member must ignore this vote request, because a leader's lease may still depend on it, or
 * because it keeps to the leader that it knows.
 */
export function isGuarded({ from, message, now, before }: RaftStep<'vote'>): boolean {
  const { role, leader, heardAt, durable, fixed } = before;
  // The leader itself has sent the candidate TimeoutNow for the next term, which the member may have entered already.
  const isNextTerm = message.term === durable.term + 1 || (message.term === durable.term && leader < 0);
  if (message.transfer && !message.preVote && isNextTerm) return false;
  if (fixed.options.voteGuard === 'known-leader' && leader >= 0 && leader !== from) return true;
  const heard = role.kind === 'leader' ? Math.max(role.quorumSentAt, role.electedAt) : heardAt;
  return now < heard + fixed.options.heartbeatTimeout;
}

/**
 * Returns whether a message is addressed to the member and comes from the leader of its term or of a later
 * one.
 */
export function isFromLeader(step: {
  readonly before: MemberState;
  readonly message: { readonly term: number; readonly to: number };
}): boolean {
  return step.message.term >= step.before.durable.term && isAddressed(step);
}

/**
 * Returns whether a message carries a term or a leader that the member must accept, or is a response of an
 * earlier term.
 */
function carriesRelevantTerm(
  step: RaftStep<'append' | 'snapshot' | 'vote' | 'append-response' | 'vote-response'>,
): boolean {
  const { from, message, before } = step;
  const { role, durable } = before;
  if (message.kind === 'append' || message.kind === 'snapshot') {
    const isRoutine = message.term === durable.term && before.leader === from && role.kind === 'follower';
    return !isRoutine && isFromLeader(step as RaftStep<'append'>);
  }
  if (message.term === durable.term || durable.removed) return false;
  if (message.term < durable.term) return message.kind !== 'vote';
  if (!hasMember(before.configuration, from, message.incarnation)) return false;
  if (message.kind === 'append-response') return role.kind !== 'follower';
  if (message.to !== durable.incarnation) return false;
  if (message.kind === 'vote') return !message.preVote && !isGuarded(step as RaftStep<'vote'>);
  // A granted pre-vote carries the term of an election that may never take place.
  return role.kind !== 'follower' && message.removedAt === 0 && !(message.preVote && message.granted);
}

/** Returns the rule that a transition to a role other than follower violates, or null. */
function violatedRoleRule({ node, message, before, after }: RaftStep): string | null {
  const from = before.role.kind;
  const rise = after.durable.term - before.durable.term;
  if (from === 'leader') return 'a leader becomes a follower first';
  if (after.role.kind === 'pre-candidate') return rise === 0 ? null : 'a pre-vote does not change the term';
  if (after.role.kind === 'candidate') {
    if (after.durable.vote !== node) return 'a candidate votes for itself';
    if (message?.kind === 'timeout-now')
      return after.durable.term === message.term + 1
        ? null
        : 'TimeoutNow starts an election in the next term';
    if (rise !== 1) return 'a candidate starts its election in the next term';
    return from === 'pre-candidate'
      ? null
      : 'only a pre-candidate becomes a candidate, or a follower after TimeoutNow';
  }
  if (from === 'candidate') return rise === 0 ? null : 'a candidate leads the term of its election';
  if (votersIn(before.configuration.members) !== 1) return 'only a single voter leads without an election';
  return rise > 0 ? null : 'a single voter leads a new term';
}
