import type { Micros, Outage } from '../../sim/index.ts';

/** What an operator has to look at after a run of the cluster. */
export interface Attention {
  /** In the order in which they were first refused; the same refusal of the same request is listed once. */
  readonly refused: readonly RefusedRequest[];
  /** Nodes that run at the end and are members of no cluster. */
  readonly nonMembers: readonly NonMember[];
  /** What clients asked for in vain; absent: nothing. */
  readonly unserved?: UnservedOperations;
  /** The longest time of a second or more in which clients asked and none was served; absent: there was none. */
  readonly outage?: Outage;
  /** What else an operator would notice; absent: nothing. */
  readonly remarks?: readonly Remark[];
}

/** Something that an operator would notice, in a sentence. */
export interface Remark {
  /** What it is about, in the same word for every run, such as `single-voter`. */
  readonly kind: string;
  readonly text: string;
  /** What to do about it; absent where the text says it, or where nothing needs doing. */
  readonly remedy?: string;
  /** How often it happened, where a campaign is to name the run in which that was most often; absent: it names the first. */
  readonly times?: number;
}

/** Clients' operations that were refused, or whose outcome is unknown. */
export interface UnservedOperations {
  /** All operations of the clients. */
  readonly asked: number;
  readonly unserved: number;
  /** The most frequent reason, such as `OVERLOADED`, and how often it was given. */
  readonly reason: string;
  readonly times: number;
  /** Writes among them whose clients do not know the outcome: they may have taken effect. */
  readonly unknownWrites?: number;
}

/** An operator's request that was refused, or whose outcome is unknown. */
export interface RefusedRequest {
  /** What was asked for, without its node: `join`, `remove`. */
  readonly verb: string;
  /** What was asked for: `join ctrl4 as learner`. */
  readonly request: string;
  /** Such as `ALREADY_INITIALIZED`. */
  readonly code: string;
  readonly found: string;
  readonly remedy: string;
  /** When it was first refused. */
  readonly at: Micros;
  readonly times: number;
}

/** A running node that is not a member. */
export interface NonMember {
  readonly node: string;
  /** `removed`: it was a member once, and does not rejoin without an operator. */
  readonly status: 'removed' | 'never-joined';
  readonly found: string;
  readonly remedy: string;
}
