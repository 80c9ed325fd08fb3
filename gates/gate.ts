import type * as fc from 'fast-check';
import { useNeutralLocale } from '../platform/locale/neutral-locale.ts';
import type { DefinedSystem, ProcessTypes } from '../sim/index.ts';
import { arbitraryGate } from './run/arbitrary-gate.ts';
import type { Gate, GateSummary } from './run/gate-options.ts';
import { systemGate } from './runners/vitest.ts';
import type { SystemGate } from './system/system-gate.ts';
import type { DrawnParts } from './system/drawn-inputs.ts';
import { maskError } from '../platform/secrets/secrets.ts';

/** Options of a {@link gate} over a system or a scenario of the cluster, in whose runs fast-check draws and shrinks some parts. */
export interface DrawnGate extends SystemGate {
  /** Arbitrary of those parts, such as `fc.record({ plan: faultPlans(…) })`. Default: the system generates all. */
  readonly of?: fc.Arbitrary<DrawnParts>;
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
      return arbitraryGate(given, system, gate);
    } catch (error) {
      throw maskError(error);
    } finally {
      end();
    }
  }
  systemGate(given, system, options, gate);
  return undefined;
}
