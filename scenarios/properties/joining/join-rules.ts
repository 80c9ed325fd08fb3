import { compareBallots, isInitialIncarnation } from '../../../core/controller/index.ts';
import { controllerRule, RAFT_MESSAGES, sentTo } from '../steps/step.ts';
import type { ControllerStep, Rule } from '../steps/step.ts';

/** For each kind of request, the kinds of message that respond to it. */
const RESPONSE_KINDS = {
  hello: ['hello-answer'],
  'sync-request': ['sync-response'],
  'founding-chosen': ['founding-chosen-ack'],
  'join-check': ['join-finding'],
  'join-reserve': ['join-reserved', 'join-not-reserved'],
  'join-bind': ['join-bound', 'join-not-bound'],
} as const;

/** The name of each kind of request in a violation message. */
const REQUEST_NAMES: Readonly<Record<keyof typeof RESPONSE_KINDS, string>> = {
  hello: 'hello',
  'sync-request': 'sync request',
  'founding-chosen': 'bootstrap result',
  'join-check': 'join check',
  'join-reserve': 'reservation request',
  'join-bind': 'bind request',
};

/** The step rules about joins, and about the requests and responses that they share with bootstraps and operators. */
export const JOIN_RULES: readonly Rule<ControllerStep>[] = [
  controllerRule({
    id: 'blank-ignores-raft',
    subject: 'join-validation',
    sentence: 'A controller that belongs to no cluster neither responds to nor acts on a Raft message.',
    requirements: ['S2.8'],
    on: RAFT_MESSAGES,
    when: ({ was }) => was.cluster === 0,
    check: ({ before, after, sent }) =>
      after === before && sent.length === 0 ? null : 'takes part in Raft before it belongs to a cluster',
    expected: 'no change and no response',
  }),
  controllerRule({
    id: 'questions-are-answered',
    subject: 'several',
    sentence:
      'A controller responds in the same step to a hello, to the result of a bootstrap, and to each request of a join. A leader with a view also responds to a sync request.',
    requirements: ['S0.2', 'S0.5', 'S1.2', 'S2.7'],
    on: Object.keys(RESPONSE_KINDS) as (keyof typeof RESPONSE_KINDS)[],
    when({ node, from, message, was }) {
      if (message.kind === 'sync-request') return was.status.view !== null;
      if (message.kind !== 'join-reserve') return from !== node;
      // A reservation request of an earlier join is outdated, and needs no response.
      const { reservation } = was.membership.joining.target.durable;
      return reservation?.cluster !== message.cluster || reservation.join <= message.join;
    },
    check: (step) =>
      RESPONSE_KINDS[step.cause].some((kind) => sentTo(step, step.from, kind) !== undefined)
        ? null
        : `does not respond to the ${REQUEST_NAMES[step.cause]} of ${step.name(step.from)}`,
    protects: ({ cause }) =>
      cause === 'sync-request' ? 'active-sync' : cause.startsWith('join-') ? 'join-bounded' : undefined,
    expected: 'a response',
  }),
  controllerRule({
    id: 'asks-are-redirected',
    subject: 'join-validation',
    sentence:
      "A controller that does not lead the cluster and term for which a join or an operator's request was forwarded redirects the sender to the leader that it knows.",
    requirements: ['S0.3', 'S2.7'],
    on: ['join-ask', 'operate-ask'],
    when: ({ message, before, was }) =>
      before.role.kind !== 'leader' ||
      message.term !== before.durable.term ||
      (message.cluster !== undefined && message.cluster !== was.cluster),
    check(step) {
      const { cause, from, message, before } = step;
      const response = sentTo(step, from, cause === 'join-ask' ? 'join-redirect' : 'operate-redirect');
      return response?.ask === message.ask &&
        response.leader === before.leader &&
        response.term === before.durable.term
        ? null
        : `does not redirect a request for term ${message.term} to the leader that it knows`;
    },
    expected: 'a redirect with its leader and its term',
  }),
  controllerRule({
    id: 'late-answers-change-nothing',
    subject: 'join-validation',
    sentence:
      'A response to another ballot of a bootstrap, or to another join or step of a join, advances nothing; a refusal from an earlier leader does not end a request that was sent to a later one.',
    requirements: ['S0.3', 'S0.5', 'S2.8'],
    on: [
      ...(['founding-promise', 'founding-accepted', 'founding-outbid'] as const),
      ...(['join-finding', 'join-reserved', 'join-refused', 'operate-refused'] as const),
    ],
    check: (step) =>
      actsOnLateResponse(step) ? `acts on an outdated response from ${step.name(step.from)}` : null,
    expected: 'no progress',
  }),
  controllerRule({
    id: 'verdicts-are-informed',
    subject: 'join-validation',
    sentence:
      "A controller tells a node that it was removed only if it has committed as far as that node's join, and forwards a definite refusal to an operator only if it comes from the first leader that received the request.",
    requirements: ['S0.3', 'S2.8'],
    on: ['join-standing', 'operate-refused'],
    check(step) {
      const { from, message, before, was, sent } = step;
      if (message.kind === 'join-standing') {
        const isEarly = Math.max(before.commit, was.settled) < message.index;
        return isEarly && sentTo(step, from, 'join-removed') !== undefined
          ? `tells ${step.name(from)} that it was removed, although it has not committed that node's join`
          : null;
      }
      const waiting = was.membership.operating.forwarding.pending.find(
        ({ forwardId }) => forwardId === message.ask,
      );
      if (waiting === undefined || waiting.firstTerm === message.term) return null;
      const isForwarded = sent.some(({ message: response }) => {
        return (
          response.kind === 'operated' &&
          response.outcome.kind === 'refused' &&
          response.outcome.refusal === message.refusal
        );
      });
      return isForwarded
        ? 'forwards the refusal of a later leader, although an earlier one may have carried out the request'
        : null;
    },
    expected: 'no verdict, or an unknown outcome',
  }),
  controllerRule({
    id: 'tickets-are-new',
    subject: 'join-validation',
    sentence:
      'The number of join tickets that a disk has issued never decreases, so that no ticket is issued twice.',
    requirements: ['S2.8'],
    when: ({ was, is }) => was.membership.joining.target.durable !== is.membership.joining.target.durable,
    check: ({ was, is }) =>
      is.membership.joining.target.durable.serial < was.membership.joining.target.durable.serial
        ? 'forgets tickets that it has issued'
        : null,
    expected: 'a count that only grows',
  }),
  controllerRule({
    id: 'proposed-joins-are-known',
    subject: 'join-validation',
    sentence:
      'A leader treats its current join as proposed exactly when its log has the entry. So it reports no definite refusal of a join that may succeed, and retries an entry that Raft has refused.',
    requirements: ['S2.5', 'S2.8'],
    only: 'leader',
    when: ({ is }) => is.membership.joining.leading.job?.step === 'entry',
    check({ after, is }) {
      const { job } = is.membership.joining.leading;
      const isInLog = after.configuration.members.some(({ incarnation }) => incarnation === job?.ticket);
      if (isInLog === job?.proposed) return null;
      return isInLog
        ? 'treats a join as not proposed although it has its entry'
        : 'treats a join as proposed although it has no entry';
    },
    expected: 'a join that counts as proposed once it has its entry',
  }),
  controllerRule({
    id: 'unfinished-joins-come-first',
    subject: 'join-validation',
    sentence:
      'A leader starts no join of a node that an earlier join has added, until that node is recorded as bound or is removed again.',
    requirements: ['S2.5', 'S2.8'],
    on: ['join-ask', 'request', 'joining timer'],
    when: ({ was, is }) =>
      is.membership.joining.leading.job !== null &&
      is.membership.joining.leading.job.join !== was.membership.joining.leading.job?.join,
    check(step) {
      const { configuration, replica } = step.after;
      const node = step.is.membership.joining.leading.job?.params.node;
      const member = configuration.members.find(({ id }) => id === node);
      if (member === undefined || isInitialIncarnation(member.incarnation)) return null;
      return replica.machine.bound[member.id]?.incarnation === member.incarnation
        ? null
        : `checks ${step.name(member.id)} again, although its earlier join has not ended`;
    },
    expected: 'no response until the earlier join has ended',
  }),
];

type ResponseKind =
  | `founding-${'promise' | 'accepted' | 'outbid'}`
  | `join-${'finding' | 'reserved' | 'refused'}`
  | 'operate-refused';

function actsOnLateResponse({ from, message, now, was, is }: ControllerStep<ResponseKind>): boolean {
  if ('ballot' in message) {
    const { bootstrap } = was.membership;
    const isLate =
      bootstrap.attempt === null || compareBallots(bootstrap.attempt.ballot, message.ballot) !== 0;
    return isLate && is.membership.bootstrap !== bootstrap;
  }
  if ('join' in message) {
    const { job } = was.membership.joining.leading;
    const next = is.membership.joining.leading.job;
    // From the entry step onwards, the log advances the join, not responses.
    if (job === null || job.ticket >= 0 || next?.join !== job.join || next.step === job.step) return false;
    const respondedStep = message.kind === 'join-finding' ? message.finding.layer : 'reservation';
    return message.join !== job.join || from !== job.params.node || respondedStep !== job.step;
  }
  const part = message.kind === 'join-refused' ? 'joining' : 'operating';
  const isSameRequest = ({ forwardId }: { readonly forwardId: number }): boolean => forwardId === message.ask;
  const waiting = was.membership[part].forwarding.pending.find(isSameRequest);
  if (waiting === undefined || waiting.sentTerm <= message.term || waiting.succeededAt >= 0) return false;
  // The same step also handles expired deadlines, so only a request that ends before its deadline counts.
  return (
    now < Math.min(waiting.deadline, waiting.retryAt) &&
    !is.membership[part].forwarding.pending.some(isSameRequest)
  );
}
