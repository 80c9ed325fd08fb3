import type { Micros } from '../../primitives/clock/micros.ts';
import type { NodeIndex } from '../../primitives/process/process.ts';

/** What keeps a system from a goal, and the nodes that this concerns, the most important one first. */
export interface Obstacle {
  readonly nodes: readonly NodeIndex[];
  readonly what: string;
  /** A sentence that tells it from other obstacles to the same goal, if they are different kinds of failure. */
  readonly cause?: string;
  /** Set if waiting cannot remove it, as with a refusal. */
  readonly isFinal?: boolean;
}

/** Something that a system must achieve in its acceptance phase. */
export interface Goal {
  /** The kind of goal, such as `write`. */
  readonly name: string;
  /** A noun phrase for reports, such as `a write through ctrl2`. */
  readonly description: string;
  /** The bound, in microseconds. */
  readonly within: Micros;
}

/** A result of an acceptance phase. `step` is the name of the routine's step, and `since` the start of the wait. */
export type AcceptanceResult =
  | { readonly kind: 'reached'; readonly step: string; readonly goal: Goal; readonly since: Micros }
  | {
      readonly kind: 'missed';
      readonly step: string;
      readonly goal: Goal;
      readonly since: Micros;
      readonly obstacle: Obstacle;
      /** The numbers of the events in which the latest request for the goal has arrived, and got its response. */
      readonly evidence?: readonly number[];
    }
  | { readonly kind: 'completed' | 'skipped'; readonly step: string };
