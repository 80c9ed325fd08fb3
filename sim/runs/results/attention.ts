import type { Micros } from '../../primitives/clock/micros.ts';
import type { Outage } from '../results/outage.ts';

/*
 * Types that `sim/index.ts` has to keep exporting for released programs. Nothing in Lockstep uses them: the controller cluster
 * has its own, in `scenarios/observers/findings/attention.ts`.
 */

/** The findings that need an operator's attention after a run of the built-in controller cluster. */
export interface Attention {
  readonly refused: readonly RefusedRequest[];
  readonly nonMembers: readonly NonMember[];
  readonly unserved?: UnservedOperations;
  readonly outage?: Outage;
  readonly remarks?: readonly Remark[];
}

/** An observation for the operator, in one sentence. */
export interface Remark {
  readonly kind: string;
  readonly text: string;
  readonly remedy?: string;
  readonly times?: number;
}

/** Clients' operations that were refused, or whose outcome is unknown. */
export interface UnservedOperations {
  readonly asked: number;
  readonly unserved: number;
  readonly reason: string;
  readonly times: number;
  readonly unknownWrites?: number;
}

/** An operator's request that was refused, or whose outcome is unknown. */
export interface RefusedRequest {
  readonly verb: string;
  readonly request: string;
  readonly code: string;
  readonly found: string;
  readonly remedy: string;
  readonly at: Micros;
  readonly times: number;
}

/** A running node that is not a member. */
export interface NonMember {
  readonly node: string;
  readonly status: 'removed' | 'never-joined';
  readonly found: string;
  readonly remedy: string;
}
