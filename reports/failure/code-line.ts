import type { Micros } from '../../sim/index.ts';

/** A source line that a step of a causal chain has executed. `at` and `node` identify the step. */
export interface CodeLine {
  readonly at: Micros;
  readonly node: string;
  /** A path from the current directory. */
  readonly file: string;
  readonly line: number;
  /** The function that contains the line. Absent if it is anonymous. */
  readonly inFunction?: string;
  /** What the line did, such as `sends vote`. */
  readonly action: string;
  /** The frames that led to the line, innermost first, if the program has recorded its stack. */
  readonly callers?: readonly string[];
}
