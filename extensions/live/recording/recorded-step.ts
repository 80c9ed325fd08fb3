import type { Micros, NodeIndex } from '../../../sim/index.ts';

/**
 * One line of a recording: a step of a process, with its input and its effects. Exactly one of `start`,
 * `receive`, `timer` and `request` is present.
 */
export interface RecordedStep {
  readonly start?: RecordedStart;
  readonly receive?: { readonly from: NodeIndex; readonly message: unknown };
  /** The id of the timer that fired, which is its position in the process's list of timers. */
  readonly timer?: number;
  readonly request?: { readonly id: number; readonly body: unknown };
  /** The time of the step on the process's local clock. */
  readonly now: Micros;
  readonly did: readonly RecordedEffect[];
  /** The error that the step threw, if any. None of its effects was then performed. */
  readonly threw?: string;
}

/** The input of a recorded process start. */
export interface RecordedStart {
  /** The version of the recording format. */
  readonly recording: number;
  /** The node's name, as operators know it. */
  readonly name: string;
  /** The settings with which the process was created. */
  readonly settings: unknown;
  /** A digest of the code that ran. */
  readonly code: string;
  readonly self: NodeIndex;
  /**
   * The persistent state that the process found, encoded as a difference from the empty state, or null if
   * there was none.
   */
  readonly disk: { readonly image: unknown } | null;
  readonly incarnation: number;
  /** The wall-clock time at which the process's clock read 0, in microseconds since 1970. */
  readonly epoch: Micros;
}

/** An effect of a recorded step. */
export type RecordedEffect =
  | { readonly send: NodeIndex; readonly message: unknown }
  /** A save, encoded as the difference from the previous save. */
  | { readonly save: unknown }
  | { readonly setTimer: number; readonly min: Micros; readonly max: Micros }
  | { readonly clearTimer: number }
  | { readonly respond: number; readonly body: unknown }
  | { readonly note: unknown }
  | { readonly halt: string };

/** The version of the recording format that is written, which is also the latest that can be read. */
export const RECORDING_VERSION = 1;
