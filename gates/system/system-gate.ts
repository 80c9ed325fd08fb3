import { CommandError } from '../../runner/host/command-error.ts';
import { withNeutralLocale } from '../../platform/locale/neutral-locale.ts';
import { isDefinedSystem } from '../../sim/index.ts';
import type { DefinedSystem } from '../../sim/index.ts';
import { Counterexample } from '../counterexample.ts';
import { boundsOf, shrinkMsOf } from '../loop/run-budget.ts';
import type { TestLocation } from '../test-location.ts';
import { readOverrides } from '../environment-overrides.ts';
import type { EnvironmentOverrides } from '../environment-overrides.ts';
import { definedSubject } from './defined-subject.ts';
import { seedsOfGate } from '../loop/seeds-of-gate.ts';
import type { GateTest } from './system-subject.ts';
import { checkOptions, runsDoubts } from '../loop/check-options.ts';
import { gateLoop } from '../loop/gate-loop.ts';
import { runLater } from '../loop/task.ts';
import { textOf } from './test-host.ts';
import { maskError } from '../../platform/secrets/secrets.ts';

/** Options of a {@link gate} over a system or a scenario. */
export interface SystemGate {
  /** Number of seeds. Default: 100, or as many as `budget` allows. */
  readonly runs?: number;
  /** Real-time limit, such as `30s` or `10m`. The current run finishes, and a failure is still shrunk. */
  readonly budget?: string;
  /** Real-time limit for shrinking a failure, such as `30s`. Default: about a minute's work, or 60 s with a database. */
  readonly shrinkFor?: string;
  /** Number of runs with other seeds and timings if a shrunk scenario or a replayed failure passes. Default: up to 60, or 15 with `runs: 1`. */
  readonly nearbyRuns?: number;
  /** The first seed; a string is hashed to a number. Default: the scenario file's seed, or 1. */
  readonly seed?: number | string;
  /**
   * Ids of the properties that must be exercised. Default: all of a system, or those that a scenario names. A single
   * run of a scenario that does not exercise those fails only with `requireComplete`.
   */
  readonly exercise?: readonly string[];
  /** Whether the gate fails if a check is undecided. Default: false, and it only logs that. */
  readonly requireComplete?: boolean;
}

/**
 * Returns the body of a test that runs a system, or a scenario by its name or path, with one seed after
 * another. The body rejects with the report of the first failing run, and passes the path of its HTML report
 * to `onReport`.
 *
 * @param from the function that the user called
 */
export function gateTest(
  name: string,
  system: DefinedSystem | string | undefined,
  options: SystemGate,
  from: (...values: never[]) => unknown,
): (location: TestLocation, onReport?: (page: string) => Promise<void>) => Promise<void> {
  if (typeof system !== 'string' && !isDefinedSystem(system))
    throw new TypeError(`gate('${name}', …) takes what defineSystem returns, or the path of a scenario`);
  const declared = new Counterexample([], from);
  return async (location, onReport) => {
    const overrides = readOverrides(process.env);
    let page: string | undefined;
    const problem = await runGate(system, options, overrides, location, (path) => (page = path));
    if (problem === null) return;
    if (page !== undefined) await onReport?.(page);
    throw declared.saying(problem.split('\n'));
  };
}

/** Executes a gate's runs, or the requested replay. Returns the test's error message, or null if the gate passes. */
export function runGate(...gate: Parameters<typeof runGateSeeds>): Promise<string | null> {
  return withNeutralLocale(() => runGateSeeds(...gate)).catch((error: unknown) => {
    // The error for an invalid system needs no stack trace.
    if (error instanceof CommandError && error.position !== null) return textOf(error);
    throw maskError(error);
  });
}

function failureOptionsOf(options: SystemGate): GateTest['failure'] {
  const { nearbyRuns } = options;
  if (nearbyRuns !== undefined && !(Number.isInteger(nearbyRuns) && nearbyRuns >= 0))
    throw new TypeError(`nearbyRuns must be a whole number, found ${String(nearbyRuns)}`);
  return {
    shrinkMs: shrinkMsOf(options),
    ...(nearbyRuns !== undefined && { nearbyRuns }),
    ...(options.runs === 1 && { isKept: true }),
  };
}

async function runGateSeeds(
  system: DefinedSystem | string,
  options: SystemGate,
  overrides: EnvironmentOverrides,
  location: TestLocation,
  onPage?: GateTest['onPage'],
): Promise<string | null> {
  checkOptions(options, ['nearbyRuns', 'of']);
  const test = { location, failure: failureOptionsOf(options), onPage };
  // Only a gate with this option needs fast-check.
  const { of } = options as { readonly of?: unknown };
  const drawing = of === undefined ? undefined : await import('./drawn-inputs.ts');
  const opened =
    typeof system === 'string'
      ? await (await import('./scenario-subject.ts')).scenarioSubject(system, test, drawing?.drawnPlans(of))
      : await definedSubject(system, test, drawing?.drawnInputs(system, of));
  const subject = {
    ...opened,
    doubts: [...runsDoubts(options), ...(drawing?.globalSettingDoubts(options) ?? []), ...opened.doubts],
  };
  // Once its bug is fixed, a shrunk scenario may no longer exercise the property.
  const isSingleRun = typeof system === 'string' && options.runs === 1;
  const seeds = seedsOfGate(subject, options, overrides, isSingleRun);
  const terms = {
    ...seeds,
    minRuns: seeds.own.length + 1,
    location,
    replay: overrides.replay,
    bounds: boundsOf({ ...options, runs: overrides.runs ?? options.runs }),
    exercise: options.exercise,
    requireComplete: options.requireComplete,
    isSingleRun,
  };
  if (overrides.shard === null || overrides.replay !== null)
    return (await runLater(gateLoop(subject, terms))).problem;
  const { runGateShard } = await import('./gate-shard.ts');
  return runGateShard(subject, terms, overrides.shard, test.failure.shrinkMs);
}
