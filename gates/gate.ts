import type * as fc from 'fast-check';
import { useNeutralLocale } from '../programs/os/locale/neutral-locale.ts';
import type { Vocabulary } from '../reports/index.ts';
import { isDefinedSystem } from '../sim/index.ts';
import type { DefinedSystem, ProcessTypes, RunSpec } from '../sim/index.ts';
import { arbitraryGate } from './run/arbitrary-gate.ts';
import { systemGate } from './system/system-gate.ts';
import type { SystemGate } from './system/system-gate.ts';

/** A property over runs of a process of one's own. */
export interface Gate<D, T extends ProcessTypes> {
  /** What is drawn for each run: plain data, as JSON can hold it. */
  readonly of: fc.Arbitrary<D>;
  /** The run that follows from it. Pure: the same value gives the same run. */
  spec(input: D): RunSpec<T>;
  /** How many values are tried: 100 if nothing is said, or as many as the budget allows. */
  readonly runs?: number;
  /** How long it goes on at most, such as `30s`. The run under way is finished, and a failure is made smaller. */
  readonly budget?: string;
  /** Most runs that are made to shrink a failure: 500 if nothing is said. */
  readonly shrinkRuns?: number;
  /** What the values are drawn from, a number or any other text: another seed, other values. */
  readonly seed?: number | string;
  /** Values that are tried first: counterexamples that were once found. */
  readonly examples?: readonly D[];
  /** Ids of the properties that must have been exercised; otherwise the gate has shown nothing, and fails. */
  readonly exercise?: readonly string[];
  /** The words for the process's messages and notes; absent: reports show the plain data. */
  readonly vocabulary?: Vocabulary;
}

/** What a gate has seen that let everything pass. */
export interface GateSummary {
  readonly runs: number;
  /** How often each property was exercised. */
  readonly exercised: Readonly<Record<string, number>>;
  /** The hash of each run, in order. */
  readonly hashes: readonly string[];
}

/**
 * Declares a test of vitest that runs a system with many seeds, as `lockstep --system FILE --seeds 1..200` does. Instead of a
 * system it takes the name or the path of a scenario, such as one that shrinking has left.
 *
 * ```ts
 * import { gate } from 'lockstep/vitest';
 * import ring from './ring.ts';
 *
 * gate('at most one node holds the token', ring, { runs: 200 });
 * ```
 */
export function gate(name: string, system: DefinedSystem | string, options?: SystemGate): void;
/**
 * Runs as many values as it should, within a test of vitest; the same ones each time, unless the environment says otherwise
 * (`LOCKSTEP_GATE_SEED`, `LOCKSTEP_GATE_RUNS`). The first that fails is shrunk, its trace and its report are written, and
 * the error holds the report with the command that replays it (`LOCKSTEP_REPLAY`).
 *
 * @throws {Counterexample} if a property was violated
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
  if (typeof system !== 'string' && !isDefinedSystem(system))
    throw new TypeError(`gate('${given}', …) takes what defineSystem returns, or the path of a scenario`);
  systemGate(given, system, options, gate);
  return undefined;
}
