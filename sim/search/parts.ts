import type { Micros } from '../clock/micros.ts';
import type { OrderedStep } from '../plan/event-order.ts';
import type { Disk, NodeIndex, ProcessTypes } from '../process/process.ts';
import type { Digest } from './digest.ts';
import type { Mirrored } from './symmetry.ts';

/* The parts that the states of a search are made of. Equal parts are one object, which many states share. */

/** All that a node is. */
export interface NodeCondition {
  readonly node: NodeIndex;
  /** Undefined while it is down. */
  readonly state: unknown;
  readonly disk: Disk<ProcessTypes>;
  /** The longest delay of each timer, or {@link NOT_SET}. */
  readonly timers: readonly Micros[];
  /** How often it has started, as far as that matters. */
  readonly starts: number;
  /** How many requests from outside it has had, as far as that matters. */
  readonly asked: number;
}

/** Stands for a timer that is not set. */
export const NOT_SET = -1;

/** A condition of a node that the search has come across. */
export interface Local extends NodeCondition, Mirrored<Local> {
  readonly id: number;
  /** Of what properties see of it. */
  readonly seen: Digest;
  /** Whether it counts as down in the fault model. */
  readonly isFailed: boolean;
  /** Whether the search may bring a node into it. */
  readonly isWithin: boolean;
  next: Local | null;
}

/** What can happen to a node. A message in the network is one of these. */
export interface Stimulus extends Mirrored<Stimulus> {
  readonly kind: OrderedStep['kind'];
  readonly node: NodeIndex;
  /** The sender of a message; the position of a timer, or of a request in the node's list. */
  readonly from: number;
  /** The message, or the body of the request. */
  readonly payload: unknown;
  /** What it leads to, by the time and the condition of the node. */
  readonly steps: Map<number, readonly Outcome[]>;
  /** The entry of {@link Stimulus.steps} that was looked up last: the next state has most of its nodes in the same condition. */
  lastKey: number;
  lastOutcomes: readonly Outcome[];
  /** Marks the messages of the state that is looked at. */
  mark: number;
  /** The same number for all its images; NaN until it is asked for. */
  rank: number;
  next: Stimulus | null;
}

/** A reading of the clocks. */
export interface Moment extends Digest {
  readonly id: number;
  readonly time: Micros;
}

/** A request from outside, or its response. */
export type Exchange =
  | { readonly id: number; readonly node: NodeIndex; readonly request: unknown }
  | { readonly id: number; readonly response: unknown };

/** One way in which a step can end. The first of a step's outcomes is the one without a crash. */
export interface Outcome {
  readonly local: Local;
  readonly moment: Moment;
  /** In the order in which they were sent. */
  readonly sent: readonly Stimulus[];
  /** Empty unless properties look at responses. */
  readonly exchanges: readonly Exchange[];
  /** The save, counted from 1, at whose begin the node has crashed; 0: it has not. */
  readonly crashAtSave: number;
  /** Whether the process has thrown an error. */
  readonly hasThrown: boolean;
  /** Whether the coverage of the search includes it. */
  isCovered: boolean;
}
