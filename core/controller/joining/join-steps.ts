import type { NodeId } from '../../process/process.ts';
import { withCachedResponse } from '../forwarding/response-cache.ts';
import type { Requester } from '../forwarding/forwarding.ts';
import { KEEP_DATA } from '../data-advice.ts';
import { includes, memberOf, refusal } from './join-context.ts';
import type {
  JoinContext,
  JoinCheckData,
  JoinLayer,
  JoinMessage,
  JoinNote,
  JoinOutbox,
  JoinOutcome,
  JoinParams,
  JoinRefusal,
  JoinStep,
  ReservationRefusal,
} from './join-context.ts';
import { validateLayer } from './join-checks.ts';
import { withJob } from './leader-join-state.ts';
import type { JoinJob, LeaderJoinState } from './leader-join-state.ts';

/** Sends or resends the request for the current step of a join. */
export function runStep(job: JoinJob, context: JoinContext, out: JoinOutbox): void {
  const { node, suffrage } = job.params;
  if (node === context.self) return;
  const cluster = context.cluster;
  switch (job.step) {
    case 'network':
    case 'state':
    case 'consistency':
      out.send(node, { kind: 'join-check', cluster, join: job.join, layer: job.step });
      return;
    case 'reservation':
      out.send(node, { kind: 'join-reserve', cluster, join: job.join });
      return;
    case 'entry':
      if (job.proposed) return;
      out.requestChange('joining', job.ticket, {
        kind: 'add',
        id: node,
        incarnation: job.ticket,
        as: suffrage === 'voter' ? 'staging' : 'learner',
      });
      return;
    case 'binding':
      return;
  }
}

/** The first validation layer of a join, which checks whether the node is reachable (requirement S2.1). */
export const FIRST_STEP: JoinLayer = 'network';
const NEXT_STEP: Readonly<Record<JoinLayer, JoinStep>> = {
  network: 'state',
  state: 'consistency',
  consistency: 'reservation',
};

/**
 * Handles the joining node's response to the leader's network, state or consistency check. A response that
 * does not belong to the current step is ignored.
 */
export function onCheckResponse(
  leading: LeaderJoinState,
  from: NodeId,
  join: number,
  checkData: JoinCheckData,
  context: JoinContext,
  sendOutcome: SendOutcome,
  out: JoinOutbox,
): LeaderJoinState {
  const job = leading.job;
  if (job === null || job.join !== join || job.params.node !== from || job.step !== checkData.layer) {
    return leading;
  }
  const verdict = validateLayer(checkData, job.params, context);
  switch (verdict.kind) {
    case 'refused':
      return refuseJob(leading, job, verdict.refusal, context, sendOutcome, out);
    case 'repeated':
      out.note(auditNote(context, job, 'passed', verdict.found, ''));
      return endJob(
        leading,
        job,
        { kind: 'joined', index: context.committedIndex, repeated: true },
        context,
        sendOutcome,
        out,
      );
    case 'passed':
      return startStep(leading, job, NEXT_STEP[checkData.layer], job.ticket, verdict.found, context, out);
  }
}

/**
 * Handles a joining node's confirmation that it is reserved for this cluster, and proceeds to the
 * configuration entry. If the join has already ended, the reservation is released.
 */
export function onReserved(
  leading: LeaderJoinState,
  from: NodeId,
  message: Extract<JoinMessage, { kind: 'join-reserved' }>,
  context: JoinContext,
  out: JoinOutbox,
): LeaderJoinState {
  const { join, ticket, cluster } = message;
  if (cluster !== context.cluster) return leading;
  const job = leading.job;
  const current = job !== null && job.join === join && job.params.node === from;
  if (current && job.step === 'reservation') {
    return startStep(leading, job, 'entry', ticket, `reserved, ticket ${ticket}`, context, out);
  }
  if (current && job.ticket === ticket) return leading;
  if (context.ready && !includes(context.active, from, ticket)) {
    out.send(from, { kind: 'join-release', cluster, ticket });
  }
  return leading;
}

/** Handles a joining node's refusal to be reserved for this cluster, by refusing the join. */
export function onNotReserved(
  leading: LeaderJoinState,
  from: NodeId,
  message: Extract<JoinMessage, { kind: 'join-not-reserved' }>,
  context: JoinContext,
  sendOutcome: SendOutcome,
  out: JoinOutbox,
): LeaderJoinState {
  const job = leading.job;
  if (job === null || job.join !== message.join || job.params.node !== from || job.step !== 'reservation') {
    return leading;
  }
  return refuseJob(leading, job, reservationRefusalOf(message.why), context, sendOutcome, out);
}

function reservationRefusalOf(why: ReservationRefusal): JoinRefusal {
  switch (why) {
    case 'initialised':
      return refusal('ALREADY_INITIALIZED', 'initialised since it was checked');
    case 'founding':
      return refusal(
        'TOPOLOGY_CONFLICT',
        'the node is about to found a cluster',
        'Wait for it, then ask again.',
      );
    case 'reserved':
      return refusal('JOIN_IN_PROGRESS', 'the node is reserved for another cluster');
    case 'exhausted':
      return refusal('TOPOLOGY_CONFLICT', 'the node has no tickets left', `${KEEP_DATA} Then ask again.`);
  }
}

function startStep(
  leading: LeaderJoinState,
  job: JoinJob,
  step: JoinStep,
  ticket: number,
  detail: string,
  context: JoinContext,
  out: JoinOutbox,
): LeaderJoinState {
  const { now, settings } = context;
  out.note(auditNote(context, job, 'passed', detail, ''));
  const times = { deadline: now + settings.stepTimeout, retryAt: now + settings.retryInterval };
  const next = { ...job, step, ...times, ticket, proposed: false };
  runStep(next, context, out);
  return withJob(leading, { ...next, proposed: step === 'entry' });
}

/** Raft's response to a membership change. */
export type ChangeResponse =
  | { readonly kind: 'changed' }
  | { readonly kind: 'refused'; readonly reason: RaftRefusal };

/** Raft's refusal reasons that apply to membership changes. */
export type RaftRefusal =
  | 'NOT_LEADER'
  | 'BUSY'
  | 'UNKNOWN_OUTCOME'
  | 'CHANGE_IN_PROGRESS'
  | 'INVALID_CHANGE'
  | 'INCARNATION_REMOVED';

/**
 * Handles Raft's response to the membership change that adds the joining node with incarnation `ticket`. Only
 * refusals matter here, because success is detected from the committed configuration.
 */
export function onEntryResponse(
  leading: LeaderJoinState,
  ticket: number,
  response: ChangeResponse,
  context: JoinContext,
  sendOutcome: SendOutcome,
  out: JoinOutbox,
): LeaderJoinState {
  const job = leading.job;
  if (job === null || job.ticket !== ticket || job.step !== 'entry' || response.kind === 'changed')
    return leading;
  switch (response.reason) {
    case 'CHANGE_IN_PROGRESS':
    case 'BUSY':
      // Nothing was appended: retry until the step times out.
      return withJob(leading, { ...job, proposed: false });
    case 'NOT_LEADER':
    case 'UNKNOWN_OUTCOME':
      return leading;
    case 'INVALID_CHANGE':
    case 'INCARNATION_REMOVED':
      return refuseJob(
        leading,
        job,
        refusal('TOPOLOGY_CONFLICT', `the configuration does not take it: ${response.reason}`),
        context,
        sendOutcome,
        out,
      );
  }
}

/** Handles the timeout or the retry of the current step of the leader's join. */
export function checkJobTimeout(
  leading: LeaderJoinState,
  context: JoinContext,
  sendOutcome: SendOutcome,
  out: JoinOutbox,
): LeaderJoinState {
  const job = leading.job;
  if (job === null) return leading;
  const { now, settings } = context;
  if (now >= job.deadline) return refuseJob(leading, job, timeoutRefusalOf(job), context, sendOutcome, out);
  if (now < job.retryAt) return leading;
  runStep(job, context, out);
  const proposed = job.step === 'entry';
  return withJob(leading, { ...job, retryAt: now + settings.retryInterval, proposed });
}

function timeoutRefusalOf({ step, proposed }: JoinJob): JoinRefusal {
  if (step === 'network') return refusal('UNREACHABLE', 'no answer');
  if (step !== 'entry') return refusal('UNREACHABLE', `no answer any more, in the step ${step}`);
  return proposed
    ? refusal('TIMEOUT', 'the entry is not committed yet')
    : refusal('CHANGE_IN_PROGRESS', 'another change of the membership is under way');
}

/**
 * Advances or finishes the leader's current join after the committed configuration has changed, or the log
 * has recorded that a new member has started Raft.
 */
export function advanceJob(
  leading: LeaderJoinState,
  context: JoinContext,
  sendOutcome: SendOutcome,
  out: JoinOutbox,
): LeaderJoinState {
  const job = leading.job;
  if (job === null || job.ticket < 0) return leading;
  const { node } = job.params;
  const member = memberOf(context.committed, node);
  const present = member !== undefined && member.incarnation === job.ticket;
  if (job.step === 'entry' && present) {
    out.note(
      auditNote(context, job, 'passed', `committed, at or before index ${context.committedIndex}`, ''),
    );
    const binding: JoinJob = {
      ...job,
      step: 'binding',
      deadline: Infinity,
      retryAt: Infinity,
      proposed: true,
    };
    return advanceJob(withJob(leading, binding), context, sendOutcome, out);
  }
  if (job.step !== 'binding') return leading;
  if (present) {
    if (!member.recorded) return leading;
    out.note(auditNote(context, job, 'passed', 'bound', ''));
    const index = context.committedIndex;
    return endJob(leading, job, { kind: 'joined', index, repeated: false }, context, sendOutcome, out);
  }
  return refuseJob(
    leading,
    job,
    refusal('TIMEOUT', 'not bound in time, and removed again'),
    context,
    sendOutcome,
    out,
  );
}

/** Sends a join's outcome to a requester, which may be this node. */
export type SendOutcome = (requester: Requester, outcome: JoinOutcome) => void;

/**
 * Ends the leader's current join with a refusal, and releases the joining node's reservation. With the code
 * `TIMEOUT`, the outcome is unknown and the reservation stays, because the configuration entry may still be
 * committed.
 */
function refuseJob(
  leading: LeaderJoinState,
  job: JoinJob,
  reason: JoinRefusal,
  context: JoinContext,
  sendOutcome: SendOutcome,
  out: JoinOutbox,
): LeaderJoinState {
  const why = isMemberAlready(job.params, context) ? unknownIfSilent(reason) : reason;
  const outcome = why.code === 'TIMEOUT' ? 'unknown' : 'refused';
  out.note(auditNote(context, job, outcome, why.found, why.remedy));
  if (job.ticket >= 0 && outcome === 'refused') {
    out.send(job.params.node, { kind: 'join-release', cluster: context.cluster, ticket: job.ticket });
  }
  return endJob(leading, job, { kind: 'refused', refusal: why }, context, sendOutcome, out);
}

function isMemberAlready({ node, address, suffrage }: JoinParams, context: JoinContext): boolean {
  const member = memberOf(context.active, node);
  if (member === undefined || member.address !== address) return false;
  return (member.suffrage === 'learner') === (suffrage === 'learner');
}

/**
 * Turns an `UNREACHABLE` refusal for an existing member into `TIMEOUT` (outcome unknown), because the same
 * request may have added that member under an earlier leader.
 */
function unknownIfSilent(why: JoinRefusal): JoinRefusal {
  if (why.code !== 'UNREACHABLE') return why;
  return refusal('TIMEOUT', `a member by its id and address, but: ${why.found}`);
}

/** Ends the leader's join, and responds to all its requesters. */
export function endJob(
  leading: LeaderJoinState,
  job: JoinJob,
  outcome: JoinOutcome,
  context: JoinContext,
  sendOutcome: SendOutcome,
  out: JoinOutbox,
): LeaderJoinState {
  out.note(endNote(context, job.join, job.params.node, outcome));
  return respondToRequesters(withJob(leading, null), job.requesters, outcome, context, sendOutcome);
}

/** Sends the outcome to the requesters, and caches it for duplicate requests. */
export function respondToRequesters(
  leading: LeaderJoinState,
  requesters: readonly Requester[],
  outcome: JoinOutcome,
  context: JoinContext,
  sendOutcome: SendOutcome,
): LeaderJoinState {
  let responses = leading.responses;
  for (const requester of requesters) {
    responses = withCachedResponse(responses, context, {
      from: requester.from,
      forwardId: requester.forwardId,
      response: outcome,
    });
    sendOutcome(requester, outcome);
  }
  return { ...leading, responses };
}

/**
 * Builds the log event that records the outcome of the current step of the leader's join (requirement S2.6).
 */
function auditNote(
  context: JoinContext,
  job: JoinJob,
  outcome: 'passed' | 'refused' | 'unknown',
  detail: string,
  hint: string,
): JoinNote {
  return {
    kind: 'join-audit',
    cluster: context.cluster,
    join: job.join,
    node: job.params.node,
    layer: job.step,
    outcome,
    found: detail,
    remedy: hint,
  };
}

/** The log event for a join's result; `join` is -1 for a join that never started. */
export function endNote(
  { cluster }: JoinContext,
  join: number,
  node: NodeId,
  outcome: JoinOutcome,
): JoinNote {
  const note = { kind: 'join-ended', cluster, join, node } as const;
  if (outcome.kind === 'joined')
    return { ...note, outcome: outcome.repeated ? 'repeated' : 'joined', found: '', remedy: '' };
  const { code, found: detail, remedy: hint } = outcome.refusal;
  return { ...note, outcome: code, found: detail, remedy: hint };
}
