import { cachedResponse } from '../asking/asked.ts';
import type { Requester } from '../asking/asked.ts';
import { respondToRequesters, endJob, endNote, FIRST_STEP, onCheckResponse, runStep } from './join-steps.ts';
import type { SendOutcome } from './join-steps.ts';
import { isBound, memberOf, refusal } from './join-context.ts';
import type { JoinContext, JoinOutbox, JoinParams } from './join-context.ts';
import { withJob } from './leading.ts';
import type { JoinJob, LeaderJoinState } from './leading.ts';
import { joinNumber } from './target.ts';

const MAX_REQUESTERS = 16;

/**
 * Handles a join request at the leader. In two cases it sends no response, and the requester retries. First, until an
 * entry of its own term is committed: only then is a refusal reliable, because an earlier leader's change is either
 * in this log or can never commit. Second, while the node is in the configuration and its own join or another one is
 * unfinished: this same request may have added it under an earlier leader.
 */
export function onJoinRequestAtLeader(
  leading: LeaderJoinState,
  asker: Requester,
  question: JoinParams,
  context: JoinContext,
  tell: SendOutcome,
  out: JoinOutbox,
): LeaderJoinState {
  if (!context.ready) return leading;
  const cached = cachedResponse(leading.responses, context.term, asker.from, asker.forwardId);
  if (cached !== undefined) {
    tell(asker, cached);
    return leading;
  }
  const job = leading.job;
  if (job !== null && isSame(job.params, question)) {
    if (job.requesters.some((each) => each.from === asker.from && each.forwardId === asker.forwardId))
      return leading;
    return job.requesters.length >= MAX_REQUESTERS
      ? leading
      : withJob(leading, { ...job, requesters: [...job.requesters, asker] });
  }
  const member = memberOf(context.active, question.node);
  if (member !== undefined && (job !== null || !member.recorded)) return leading;
  const other = job?.params.node ?? otherInProgress(context, question.node);
  if (job === null && other < 0) return startJob(leading, asker, question, context, tell, out);
  const why = refusal('JOIN_IN_PROGRESS', `the join of node ${other} is under way`);
  const outcome = { kind: 'refused', refusal: why } as const;
  out.note(endNote(context, -1, question.node, outcome));
  return respondToRequesters(leading, [asker], outcome, context, tell);
}

function isSame(one: JoinParams, other: JoinParams): boolean {
  return one.node === other.node && one.address === other.address && one.suffrage === other.suffrage;
}

function startJob(
  leading: LeaderJoinState,
  asker: Requester,
  params: JoinParams,
  context: JoinContext,
  tell: SendOutcome,
  out: JoinOutbox,
): LeaderJoinState {
  const { now, settings } = context;
  const job: JoinJob = {
    join: joinNumber(context.term, leading.count),
    params,
    requesters: [asker],
    step: FIRST_STEP,
    deadline: now + settings.stepTimeout,
    retryAt: now + settings.retryInterval,
    ticket: -1,
    proposed: false,
  };
  const started: LeaderJoinState = { ...leading, count: leading.count + 1, job };
  if (settings.parseAddress(params.address) !== params.address) {
    const why = refusal('INVALID_ADDRESS', `'${params.address}' is no address`);
    return endJob(started, job, { kind: 'refused', refusal: why }, context, tell, out);
  }
  if (params.node === context.self) return validateSelf(started, job, context, tell, out);
  runStep(job, context, out);
  return started;
}

/** Handles a request to join the leader itself: it is a member, so only its identity is checked against the request. */
function validateSelf(
  leading: LeaderJoinState,
  job: JoinJob,
  context: JoinContext,
  tell: SendOutcome,
  out: JoinOutbox,
): LeaderJoinState {
  const { self, cluster, incarnation, apiReady: api } = context;
  const checked = onCheckResponse(leading, self, job.join, { layer: 'network', api }, context, tell, out);
  return onCheckResponse(
    checked,
    self,
    job.join,
    { layer: 'state', cluster, incarnation },
    context,
    tell,
    out,
  );
}

/** A member other than `node` that is still unbound, so that its join is in progress; -1 for none. */
function otherInProgress(context: JoinContext, node: number): number {
  const other = context.active.find((member) => member.id !== node && !isBound(member));
  return other === undefined ? -1 : other.id;
}
