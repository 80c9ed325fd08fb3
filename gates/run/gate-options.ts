import type * as fc from 'fast-check';
import type { Vocabulary } from '../../reports/index.ts';
import type { AcceptedFailure, ProcessTypes, RunSpec } from '../../sim/index.ts';

/** Options of a property-based {@link gate}, whose inputs fast-check generates. */
export interface Gate<D, T extends ProcessTypes> {
  /** Arbitrary of the input of each run, which must be JSON. */
  readonly of: fc.Arbitrary<D>;
  /** Builds the run for an input. Must be pure. */
  spec(input: D): RunSpec<T>;
  /** Number of inputs to try. Default: 100, or as many as `budget` allows. */
  readonly runs?: number;
  /** Real-time limit, such as `30s`. The current run finishes, and a failure is still shrunk. */
  readonly budget?: string;
  /** Max runs for shrinking a failure. Default: 500. */
  readonly shrinkRuns?: number;
  /** Real-time limit for shrinking a failure, such as `30s`. Default: none. */
  readonly shrinkFor?: string;
  /** Seed of the inputs, a number or any string, which is combined with the name of the test. Default: 0. */
  readonly seed?: number | string;
  /** Inputs to try first, such as earlier counterexamples. */
  readonly examples?: readonly D[];
  /** Ids of the properties that must be exercised. Default: at least one, and the result is incomplete without all of yours. */
  readonly exercise?: readonly string[];
  /** Whether the gate fails if a check is undecided. Default: false, and it only logs that. */
  readonly requireComplete?: boolean;
  /** Known failures that are counted, and do not fail the gate. The report of a failure has the entry. Default: none. */
  readonly accept?: readonly AcceptedFailure[];
  /** Formatters for messages and notes. Default: reports show the raw data. */
  readonly vocabulary?: Vocabulary;
}

/** The result of a gate that passed. */
export interface GateSummary {
  readonly runs: number;
  /** Number of times that each property was exercised, by id. */
  readonly exercised: Readonly<Record<string, number>>;
  /** The hash of each run, in order. */
  readonly hashes: readonly string[];
}
