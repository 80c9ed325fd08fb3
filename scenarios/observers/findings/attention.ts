import type { Micros, Outage } from '../../../sim/index.ts';

/** The findings that need an operator's attention after a run of the cluster. */
export interface Attention {
  /**
   * The refused requests, in the order of their first refusal. Identical refusals of a request are listed
   * once.
   */
  readonly refused: readonly RefusedRequest[];
  /** The nodes that are running at the end without being a member of any cluster. */
  readonly nonMembers: readonly NonMember[];
  /** The clients' operations that were not served. Absent if there were none. */
  readonly unserved?: UnservedOperations;
  /** The longest outage of at least one second, if there was one. */
  readonly outage?: Outage;
  /** Other observations for the operator. Absent if there are none. */
  readonly remarks?: readonly Remark[];
}

/** An observation for the operator, in one sentence. */
export interface Remark {
  /** The category, which is the same in every run, such as `single-voter`. */
  readonly kind: string;
  readonly text: string;
  /** A hint for the fix. Absent if the text already contains it, or if no action is needed. */
  readonly remedy?: string;
  /**
   * The number of times that this happened in the run. If it is set, a campaign's report cites the run with
   * the highest number, and otherwise the first run.
   */
  readonly times?: number;
}

/** Clients' operations that were refused, or whose outcome is unknown. */
export interface UnservedOperations {
  /** The total number of the clients' operations. */
  readonly asked: number;
  readonly unserved: number;
  /** The most frequent reason, such as `OVERLOADED`, and how often it was given. */
  readonly reason: string;
  readonly times: number;
  /** The number of unserved writes whose outcome is unknown, so that they may have taken effect. */
  readonly unknownWrites?: number;
}

/** An operator's request that was refused, or whose outcome is unknown. */
export interface RefusedRequest {
  /** The kind of request, such as `join` or `remove`. */
  readonly verb: string;
  /** A description of the request, such as `join ctrl4 as learner`. */
  readonly request: string;
  /** The error code, such as `ALREADY_INITIALIZED`. */
  readonly code: string;
  readonly found: string;
  readonly remedy: string;
  /** The time of the first refusal. */
  readonly at: Micros;
  readonly times: number;
}

/** A running node that is not a member. */
export interface NonMember {
  readonly node: string;
  /**
   * Why the node is not a member: it has `never-joined`, or it was `removed` and does not rejoin without an
   * operator.
   */
  readonly status: 'removed' | 'never-joined';
  readonly found: string;
  readonly remedy: string;
}
