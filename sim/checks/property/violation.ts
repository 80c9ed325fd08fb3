import type { Micros } from '../../primitives/clock/micros.ts';
import type { Clue } from '../../primitives/process/clue.ts';
import type { VersionState } from './world-view.ts';

/** A violation of a property. */
export interface Violation {
  /** Id of the property. */
  readonly property: string;
  /** True time, in microseconds since the start of the run. */
  readonly atMicros: Micros;
  /** Name of the node involved; `others` names further ones. */
  readonly node: string | null;
  readonly others: readonly string[];
  readonly message: string;
  readonly expected: string;
  readonly seen: string;
  /** The cause, if several can produce the same message. */
  readonly cause?: string;
  /** The id of the more important property that the violated one helps to guarantee, if any. */
  readonly protects?: string;
  /** A hint for the fix, if the configuration made the violation inevitable. */
  readonly remedy?: string;
  /** The message without this run's names and values. Violations with the same pattern count as one failure. */
  readonly pattern?: string;
  /** What `signatureOf` returns. Absent if that follows from the property, the node, the message and the pattern alone. */
  readonly signature?: string;
  /** Number of the event after which it was detected. */
  readonly event: number;
  /**
   * The numbers of earlier events that prove the violation. Absent if it follows from the nodes' states
   * alone.
   */
  readonly evidence?: readonly number[];
  /** The names of the things and further nodes that it is about. Absent if only its texts name them. */
  readonly subject?: readonly string[];
  /** For a missed deadline: the true time at which its clock started, if the property states it. */
  readonly since?: Micros;
  /** The number of the event that has started that clock, if it is known. */
  readonly sinceEvent?: number;
  /** The id of the request with which the wait began, if the property names one. */
  readonly request?: number;
  /** The version that each upgradable node was running, by name. */
  readonly versions?: Readonly<Record<string, VersionState>>;
  /** Other observations that may explain the violation. */
  readonly clues?: readonly Clue[];
}
