import type * as fc from 'fast-check';
import { useNeutralLocale } from '../programs/node/globals/neutral-locale.ts';
import type { Vocabulary } from '../reports/index.ts';
import type { DefinedSystem, ProcessTypes, RunSpec } from '../sim/index.ts';
import { arbitraryGate } from './run/arbitrary-gate.ts';
import { systemGate } from './runners/vitest.ts';
import type { SystemGate } from './system/system-gate.ts';
import type { DrawnParts } from './system/drawn-inputs.ts';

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
  /** Formatters for messages and notes. Default: reports show the raw data. */
  readonly vocabulary?: Vocabulary;
}

/** Options of a {@link gate} over a system, in whose runs fast-check draws and shrinks some parts. */
export interface DrawnGate extends SystemGate {
  /** Arbitrary of those parts, such as `fc.record({ plan: faultPlans(…) })`. Default: the system generates all. */
  readonly of?: fc.Arbitrary<DrawnParts>;
}

/** The result of a gate that passed. */
export interface GateSummary {
  readonly runs: number;
  /** Number of times that each property was exercised, by id. */
  readonly exercised: Readonly<Record<string, number>>;
  /** The hash of each run, in order. */
  readonly hashes: readonly string[];
}

/**
 * Declares a vitest test that runs a system with many seeds, as the command does with `--seeds 1..200`. In place of
 * a system, it takes the name or path of a scenario, such as a shrunk failure.
 *
 * ```ts
 * import { gate } from 'lockstep/vitest';
 * import ring from './ring.ts';
 *
 * gate('at most one node holds the token', ring, { runs: 200 });
 * ```
 */
export function gate(name: string, system: DefinedSystem | string, options?: DrawnGate): void;
/**
 * Runs generated inputs inside a vitest test. The inputs are the same each time, unless `LOCKSTEP_GATE_SEED` or
 * `LOCKSTEP_GATE_RUNS` is set. The first failure is shrunk, and its trace and report are written.
 *
 * @throws {Counterexample} with the report and the replay command, if a property is violated
 */
export function gate<D, T extends ProcessTypes>(given: Gate<D, T>): GateSummary;
export function gate<D, T extends ProcessTypes>(
  given: Gate<D, T> | string,
  system?: DefinedSystem | string,
  options: SystemGate = {},
): GateSummary | undefined {
  if (typeof given !== 'string') {
    const end = useNeutralLocale();
    try {
      return arbitraryGate(given, gate);
    } finally {
      end();
    }
  }
  systemGate(given, system, options, gate);
  return undefined;
}
