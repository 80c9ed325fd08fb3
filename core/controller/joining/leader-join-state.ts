import type { Micros, NodeId } from '../../process/process.ts';
import { EMPTY_RESPONSE_CACHE } from '../forwarding/response-cache.ts';
import type { Requester } from '../forwarding/forwarding.ts';
import type { ResponseCache } from '../forwarding/response-cache.ts';
import type { JoinOutcome, JoinParams, JoinStep, BindingRefusal } from './join-context.ts';

/** The join in progress at a leader. */
export interface JoinJob {
  readonly join: number;
  readonly params: JoinParams;
  readonly requesters: readonly Requester[];
  readonly step: JoinStep;
  /**
   * The local time at which the current step times out. The `binding` step has its deadline in
   * {@link UnboundMember} instead.
   */
  readonly deadline: Micros;
  readonly retryAt: Micros;
  /**
   * The incarnation that the joining node will have as a member. The node issues it with its reservation; it
   * is -1 until then.
   */
  readonly ticket: number;
  /** Whether the configuration entry was submitted to Raft and not refused, so that it may be in the log. */
  readonly proposed: boolean;
}

/** A committed member without a record that its node is bound (has persisted its cluster id and started Raft). */
export interface UnboundMember {
  readonly node: NodeId;
  readonly ticket: number;
  /**
   * The local time at which the leader stops waiting for the new member's confirmation, and removes it again.
   */
  readonly deadline: Micros;
  readonly retryAt: Micros;
  /**
   * The new member's address, or null until it has confirmed that it has started Raft. Once it is set, only
   * the log record of that confirmation is missing.
   */
  readonly address: string | null;
  /** Why the member is being removed; null if it is not. */
  readonly failure: BindingRefusal | 'late' | null;
}

/** A leader's join state, discarded at the end of its term. */
export interface LeaderJoinState {
  /** The term to which this state belongs, or -1 if this node is not the leader. */
  readonly term: number;
  /** The number of joins started in this term. */
  readonly count: number;
  readonly job: JoinJob | null;
  readonly unbound: readonly UnboundMember[];
  readonly responses: ResponseCache<JoinOutcome>;
}

/** The leader-side join state of a node that is not the leader. */
export const NOT_LEADING: LeaderJoinState = {
  term: -1,
  count: 0,
  job: null,
  unbound: [],
  responses: EMPTY_RESPONSE_CACHE,
};

/** Returns a copy of the leader's join state with the join in progress replaced, or cleared with null. */
export function withJob(leading: LeaderJoinState, job: JoinJob | null): LeaderJoinState {
  return { ...leading, job };
}

/**
 * Returns the local time of the next retry or timeout in the leader's join state, or `Infinity` if there is
 * none.
 */
export function nextLeaderDeadline(leading: LeaderJoinState): Micros {
  let due = Infinity;
  const { job, unbound } = leading;
  if (job !== null) due = Math.min(job.deadline, job.retryAt);
  for (const each of unbound) {
    const waits = each.failure === null && each.address === null;
    due = Math.min(due, each.retryAt, waits ? each.deadline : Infinity);
  }
  return due;
}
