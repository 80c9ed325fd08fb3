import type { Micros } from '../primitives/clock/micros.ts';
import type { OrderedStep } from '../primitives/plan/event-order.ts';
import type { Disk, NodeIndex, ProcessTypes } from '../primitives/process/process.ts';
import type { Digest } from './digest.ts';
import type { Mirrored } from './symmetry.ts';

/*
 * The components of the model checker's states. Equal components are interned, so many states share one
 * object.
 */

/** The complete condition of one node: its state, disk, timers and counters. */
export interface NodeCondition {
  readonly node: NodeIndex;
  /** The process's state, or undefined while the node is down. */
  readonly state: unknown;
  readonly disk: Disk<ProcessTypes>;
  /** The maximum delay of each timer, or {@link NOT_SET}. */
  readonly timers: readonly Micros[];
  /** The number of the node's starts. It stops at 1 unless the system uses incarnations. */
  readonly starts: number;
  /** The number of the node's external requests. It stays 0 unless the system uses request ids. */
  readonly requestCount: number;
}

/** A shared empty array, which saves an allocation for each empty list. */
export const NONE: readonly never[] = [];

/** The delay of a timer that is not set. */
export const NOT_SET = -1;

/** An interned condition of one node, which the search has encountered. */
export interface LocalState extends NodeCondition, Mirrored<LocalState> {
  readonly id: number;
  /** The digest of the part that invariants can see: the node's index and state. */
  readonly seen: Digest;
  /** Whether the node counts as down in the fault model. */
  readonly isFailed: boolean;
  /**
   * Whether the node's state satisfies the system's `explore.within` constraint. The search takes no step
   * into a state that does not.
   */
  readonly isWithin: boolean;
  next: LocalState | null;
}

/**
 * An event that can happen to a node: a delivery, timer, request, start or crash. A message in the network is
 * stored as its delivery.
 */
export interface Stimulus extends Mirrored<Stimulus> {
  readonly kind: OrderedStep['kind'];
  readonly node: NodeIndex;
  /** The sender of a message, the index of a timer, or the index of a request in the node's list. */
  readonly from: number;
  /** The message, or the body of the request. */
  readonly payload: unknown;
  /** The memoized outcomes, keyed by the time and the node's condition. */
  readonly steps: Map<number, readonly StepOutcome[]>;
  /**
   * The most recently used key of {@link Stimulus.steps}. It is cached because consecutive states share most
   * node conditions.
   */
  lastKey: number;
  lastOutcomes: readonly StepOutcome[];
  /**
   * A scratch field for fast membership tests. It equals the current stamp of `StateSpace` if this message is
   * in the network of the system state that was examined last.
   */
  mark: number;
  /**
   * The sort key that decides in which order two commuting deliveries are explored (partial-order reduction).
   * Symmetric messages have the same rank. NaN until it is first needed.
   */
  rank: number;
  next: Stimulus | null;
}

/** An interned reading of the clocks, which all show the same time. */
export interface ClockReading extends Digest {
  readonly id: number;
  readonly time: Micros;
}

/** An external request, or its response. */
export type Exchange =
  | { readonly id: number; readonly node: NodeIndex; readonly request: unknown }
  | { readonly id: number; readonly response: unknown };

/** One way in which a step can end. The first of a step's outcomes is the one without a crash. */
export interface StepOutcome {
  readonly local: LocalState;
  readonly moment: ClockReading;
  /** The messages that the step sent, in order. */
  readonly sent: readonly Stimulus[];
  /** The step's external requests and responses. Empty unless invariants read responses. */
  readonly exchanges: readonly Exchange[];
  /** The number of the save, from 1, at whose start the node crashed, or 0 if it did not crash. */
  readonly crashAtSave: number;
  /** Whether the process has thrown an error. */
  readonly hasThrown: boolean;
  /** Whether this outcome has been added to the search's coverage. */
  isCovered: boolean;
}
