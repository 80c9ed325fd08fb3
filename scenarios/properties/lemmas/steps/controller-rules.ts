import { compareBallots, isInitialIncarnation } from '../../../../core/controller/index.ts';
import { settledConfiguration } from '../../tracking/log-reading.ts';
import { controllerRule, RAFT_MESSAGES, sentTo } from './step.ts';
import type { ControllerStep, Rule } from './step.ts';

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

/** The step rules about statuses, bootstrap, joins and operators' requests. */
export const CONTROLLER_RULES: readonly Rule<ControllerStep>[] = [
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
    id: 'peers-are-the-members',
    subject: 'status-convergence',
    sentence:
      'A member monitors every other member of its latest and of its last committed configuration, under the latest incarnation that they name.',
    requirements: ['S1.3'],
    when: ({ node, before, after, was, is }) =>
      (before.configuration !== after.configuration || was.settled !== is.settled) &&
      !after.durable.removed &&
      after.configuration.members.some(
        ({ id, incarnation }) => id === node && incarnation === after.durable.incarnation,
      ),
    check(step) {
      const { node, after, is } = step;
      const latest = after.configuration.members;
      const leaving = settledConfiguration({ raft: after, settled: is.settled }).members.filter(
        ({ id }) => !latest.some((member) => member.id === id),
      );
      const other = [...latest, ...leaving].find(
        ({ id, incarnation }) => id !== node && is.status.peers[id]?.incarnation !== incarnation,
      );
      return other === undefined
        ? null
        : `does not monitor the current incarnation of ${step.name(other.id)}`;
    },
    expected: 'a peer for each member',
  }),
  controllerRule({
    id: 'word-goes-with-its-leader',
    subject: 'status-convergence',
    sentence: 'A controller does not keep the view of a leader that it has marked offline.',
    requirements: ['S1.6'],
    on: ['expiry timer'],
    when: ({ was }) => was.status.leaderReport !== null,
    check(step) {
      const { leaderReport, peers } = step.is.status;
      // The statuses of a leader that is not a peer end by themselves.
      if (leaderReport === null || leaderReport.unlistedSentAt !== undefined) return null;
      return peers[leaderReport.from]?.online === true
        ? null
        : `keeps the view of ${step.name(leaderReport.from)}, which is offline`;
    },
    expected: 'its own view',
  }),
  controllerRule({
    id: 'differences-are-proposed',
    subject: 'status-convergence',
    sentence:
      'For every status record that differs from its view, a leader with a lease has proposed a correction within the last eight heartbeat intervals.',
    requirements: ['S1.1', 'S1.4'],
    on: ['beat timer'],
    // A single voter commits in the same step and then compares again, so its steps are skipped.
    when: ({ before, after, is }) => is.status.view !== null && after.replica === before.replica,
    check(step) {
      const { now, after, is } = step;
      const { view, proposed } = is.status;
      for (const { id, incarnation } of after.configuration.members) {
        const online = view?.online[id];
        const record = after.replica.machine.status[id];
        if (online === undefined || (record?.incarnation === incarnation && record.online === online))
          continue;
        const proposal = proposed[id];
        if (proposal?.online !== online || now - proposal.at >= 8 * is.fixed.settings.heartbeat.interval)
          return `does not propose that ${step.name(id)} is ${online ? 'online' : 'offline'}`;
      }
      return null;
    },
    expected: 'a recent proposal for every record that differs',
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
    id: 'founders-are-blank',
    subject: 'discovery',
    sentence:
      'A controller promises or accepts in a bootstrap only while it knows no chosen initial configuration, belongs to no cluster and is reserved for none, and only for its current disk.',
    requirements: ['S0.5', 'S2.8'],
    on: ['founding-prepare', 'founding-accept'],
    check(step) {
      const { from, message, now, was } = step;
      if ((sentTo(step, from, 'founding-promise') ?? sentTo(step, from, 'founding-accepted')) === undefined)
        return null;
      const { joining, bootstrap } = was.membership;
      const { incarnation, reservation } = joining.target.durable;
      if (message.to !== incarnation) return 'takes part in a bootstrap in place of an earlier disk';
      const isTaken =
        was.cluster !== 0 || bootstrap.durable.decided !== null || now < (reservation?.expiresAt ?? 0);
      return isTaken ? 'takes part in a bootstrap, although it already has a cluster' : null;
    },
    expected: 'neither a promise nor an acceptance',
  }),
  controllerRule({
    id: 'proposer-reports-to-itself',
    subject: 'discovery',
    sentence:
      'An attempt to bootstrap a cluster starts with the initial configuration that its proposer has accepted last, if there is one.',
    requirements: ['S0.5'],
    on: ['founding timer'],
    when: ({ was, is }) =>
      was.membership.bootstrap.durable.accepted !== null &&
      is.membership.bootstrap.attempt !== null &&
      is.membership.bootstrap.attempt.ballot !== was.membership.bootstrap.attempt?.ballot,
    check: ({ was, is }) =>
      is.membership.bootstrap.attempt?.highestAccepted === was.membership.bootstrap.durable.accepted
        ? null
        : 'starts a bootstrap attempt without the initial configuration that it has accepted',
    expected: 'its own acceptance among the reports',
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
  controllerRule({
    id: 'changes-are-not-forgotten',
    subject: 'membership-changes',
    sentence:
      "A leader that has changed the configuration for an operator's request remembers that until it responds, and so never reports a definite refusal.",
    requirements: ['S0.3'],
    when: ({ was, is }) =>
      was.membership.operating !== is.membership.operating &&
      was.membership.operating.serving.operations.some(
        ({ hasChangedConfiguration }) => hasChangedConfiguration,
      ),
    check: ({ was, is }) =>
      was.membership.operating.serving.operations.some(
        ({ token, hasChangedConfiguration }) =>
          hasChangedConfiguration &&
          is.membership.operating.serving.operations.some(
            (work) => work.token === token && !work.hasChangedConfiguration,
          ),
      )
        ? 'forgets that a request has changed the configuration'
        : null,
    expected: 'a request that still counts as started',
  }),
  controllerRule({
    id: 'evictions-count-voters',
    subject: 'membership-changes',
    sentence: 'A leader that evicts a member counts the voters of its configuration, and no other members.',
    requirements: ['S0.4'],
    on: ['eviction timer'],
    when: ({ was, is }) =>
      is.membership.eviction.requested !== null &&
      is.membership.eviction.requested !== was.membership.eviction.requested,
    opportunity: { on: ['eviction timer'], when: ({ before }) => before.role.kind === 'leader' },
    check({ before, is }) {
      const voters = before.configuration.members.filter(({ suffrage }) => suffrage === 'voter').length;
      const counted = is.membership.eviction.requested?.voters;
      return counted === voters ? null : `counts ${counted} voters for an eviction, but has ${voters}`;
    },
    expected: 'the number of voters',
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
