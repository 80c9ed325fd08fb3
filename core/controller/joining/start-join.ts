import { cachedResponse, mayBeEvicted } from '../forwarding/response-cache.ts';
import type { Requester } from '../forwarding/forwarding.ts';
import { limitOf } from '../limits.ts';
import { respondToRequesters, endJob, endNote, FIRST_STEP, onCheckResponse, runStep } from './join-steps.ts';
import type { SendOutcome } from './join-steps.ts';
import { isBound, memberOf, refusal } from './join-context.ts';
import type { JoinContext, JoinOutbox, JoinParams } from './join-context.ts';
import { withJob } from './leader-join-state.ts';
import type { JoinJob, LeaderJoinState } from './leader-join-state.ts';
import { joinNumber } from './target.ts';

/**
 * Handles a join request at the leader. In two cases it sends no response, and the requester retries. First, until an
 * entry of its own term is committed: only then is a refusal reliable, because an earlier leader's change is either
 * in this log or can never commit. Second, while the node is in the configuration and its own join or another one is
 * unfinished: this same request may have added it under an earlier leader.
 */
export function onJoinRequestAtLeader(
  leading: LeaderJoinState,
  requester: Requester,
  params: JoinParams,
  context: JoinContext,
  sendOutcome: SendOutcome,
  out: JoinOutbox,
): LeaderJoinState {
  if (!context.ready) return leading;
  const cached = cachedResponse(leading.responses, context.term, requester.from, requester.forwardId);
  if (cached !== undefined) {
    sendOutcome(requester, cached);
    return leading;
  }
  if (mayBeEvicted(leading.responses, context.term, requester)) return leading;
  const job = leading.job;
  if (job !== null && isSame(job.params, params)) {
    if (job.requesters.some((each) => each.from === requester.from && each.forwardId === requester.forwardId))
      return leading;
    return job.requesters.length >= limitOf('joinRequesters', context) || isTooLateToShare(job, context)
      ? leading
      : withJob(leading, { ...job, requesters: [...job.requesters, requester] });
  }
  const member = memberOf(context.active, params.node);
  if (member !== undefined && (job !== null || !member.recorded)) return leading;
  const other = job?.params.node ?? otherInProgress(context, params.node);
  if (job === null && other < 0) return startJob(leading, requester, params, context, sendOutcome, out);
  const why = refusal('JOIN_IN_PROGRESS', `the join of node ${other} is under way`);
  const outcome = { kind: 'refused', refusal: why } as const;
  out.note(endNote(context, -1, params.node, outcome));
  return respondToRequesters(leading, [requester], outcome, context, sendOutcome);
}

/**
 * Returns whether the join may succeed on a response that the node has already sent. A new request must not share
 * that success, because the node may have been wiped and initialized since. Its retry gets a join of its own.
 */
function isTooLateToShare({ step, params }: JoinJob, context: JoinContext): boolean {
  return step !== FIRST_STEP && memberOf(context.committed, params.node) !== undefined;
}

function isSame(one: JoinParams, other: JoinParams): boolean {
  return one.node === other.node && one.address === other.address && one.suffrage === other.suffrage;
}

function startJob(
  leading: LeaderJoinState,
  requester: Requester,
  params: JoinParams,
  context: JoinContext,
  sendOutcome: SendOutcome,
  out: JoinOutbox,
): LeaderJoinState {
  const { now, settings } = context;
  const job: JoinJob = {
    join: joinNumber(context.term, leading.count),
    params,
    requesters: [requester],
    step: FIRST_STEP,
    deadline: now + settings.stepTimeout,
    retryAt: now + settings.retryInterval,
    ticket: -1,
    proposed: false,
  };
  const started: LeaderJoinState = { ...leading, count: leading.count + 1, job };
  if (settings.parseAddress(params.address) !== params.address) {
    const why = refusal('INVALID_ADDRESS', `'${params.address}' is no address`);
    return endJob(started, job, { kind: 'refused', refusal: why }, context, sendOutcome, out);
  }
  if (params.node === context.self) return validateSelf(started, job, context, sendOutcome, out);
  runStep(job, context, out);
  return started;
}

/** Handles a request to join the leader itself: it is a member, so only its identity is checked against the request. */
function validateSelf(
  leading: LeaderJoinState,
  job: JoinJob,
  context: JoinContext,
  sendOutcome: SendOutcome,
  out: JoinOutbox,
): LeaderJoinState {
  const { self, cluster, incarnation, apiReady: api } = context;
  const checked = onCheckResponse(
    leading,
    self,
    job.join,
    { layer: 'network', api },
    context,
    sendOutcome,
    out,
  );
  return onCheckResponse(
    checked,
    self,
    job.join,
    { layer: 'state', cluster, incarnation },
    context,
    sendOutcome,
    out,
  );
}

/**
 * Returns a member other than `node` whose join is still in progress, because it has not confirmed that it
 * has started Raft. Returns -1 if there is none.
 */
function otherInProgress(context: JoinContext, node: number): number {
  const other = context.active.find((member) => member.id !== node && !isBound(member));
  return other === undefined ? -1 : other.id;
}
