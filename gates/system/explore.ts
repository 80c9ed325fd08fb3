import { withNeutralLocale } from '../../platform/locale/neutral-locale.ts';
import { resultOf, searchSummary, searchVerdict } from '../../reports/index.ts';
import { CommandError } from '../../runner/host/command-error.ts';
import { durationValue } from '../../runner/host/option-values.ts';
import type { DefinedSystem, SearchBounds } from '../../sim/index.ts';
import { Counterexample } from '../counterexample.ts';
import { thisTest } from '../current-test.ts';
import { readOverrides } from '../environment-overrides.ts';
import { directoryOf } from '../run/counterexample-files.ts';
import type { TestLocation } from '../test-location.ts';
import { TestMessage, testHost, textOf } from './test-host.ts';
import { maskError, maskText } from '../../platform/secrets/secrets.ts';

/** Options of {@link explore}, the same as those of the command `explore`. */
export interface ExploreOptions extends SearchBounds {
  /** Real-time limit, such as `30s`. Default: 1 minute. */
  readonly for?: string;
  /** Stops when all paths of this many steps are checked. Default: no limit. */
  readonly depth?: number;
  /** Memory limit, such as `500MB`. */
  readonly memory?: string;
  /** Breadth-first search, random walks, or both. Default: `both`. */
  readonly strategy?: 'both' | 'breadth' | 'walks';
  /** Seed of the random walks. Default: 1. */
  readonly seed?: number | string;
  /** Ids of the invariants to check. Default: all. */
  readonly properties?: readonly string[];
  /** Whether the test fails unless every order within the bounds was checked. Default: false, and it only logs that. */
  readonly requireComplete?: boolean;
}

/** The coverage of a search that found no violation. */
export interface Explored {
  /** Whether all states within the bounds were visited. */
  readonly isComplete: boolean;
  /** Number of distinct states visited. */
  readonly states: number;
  /** All paths of up to this many steps were checked. */
  readonly depth: number;
  /** The ids of the properties that only seeds check. With `requireComplete`, the option `properties` must leave them out. */
  readonly unchecked: readonly string[];
}

/**
 * Model-checks a system of pure processes inside a vitest test: searches every order of events, on one core.
 *
 * ```ts
 * test('two-phase commit', { timeout: 0 }, async () => {
 *   const { isComplete } = await explore(system, { crashes: 1, timers: 2 });
 *   expect(isComplete).toBe(true);
 * });
 * ```
 *
 * @throws {Counterexample} with the report, if an invariant is violated or never exercised
 */
export async function explore(system: DefinedSystem, options: ExploreOptions = {}): Promise<Explored> {
  const called = new Counterexample([], explore);
  const location = thisTest();
  try {
    const outcome = await withNeutralLocale(() => runSearch(system, options, location));
    if (typeof outcome !== 'string') return outcome;
    throw called.saying(outcome.split('\n'));
  } catch (error) {
    // The error for an invalid system needs no stack trace.
    throw error instanceof CommandError && error.kind !== 'internal'
      ? called.saying([textOf(error)])
      : maskError(error);
  }
}

/**
 * Runs the search, and returns its coverage or the text of its failure. The runner's code is loaded only by
 * tests that search.
 */
async function runSearch(
  system: DefinedSystem,
  options: ExploreOptions,
  location: TestLocation,
): Promise<Explored | string> {
  const [runner, { defaultMemory, memoryValue }, subjects] = await Promise.all([
    import('../../runner/explore/explore.ts'),
    import('../../runner/explore/search-memory.ts'),
    import('./module-of.ts'),
  ]);
  const { replay } = readOverrides(process.env, () => 1);
  const test = { location, failure: { shrinkMs: null } };
  const replayed = replay === null ? null : await subjects.replayOfDefined(system, replay, test);
  if (replayed?.verdict.outcome === 'violated') return replayed.text;
  const {
    for: time = '60s',
    depth = Infinity,
    memory,
    strategy = 'both',
    seed = 1,
    properties = null,
    requireComplete,
    ...bounds
  } = options;
  const subject = await subjects.campaignOfDefined(system, seed, location);
  const message = new TestMessage();
  const request = {
    scenario: subject.scenario,
    bounds,
    depth,
    strategy,
    seed,
    properties,
    reduces: true,
    mutant: null,
    jobs: 1,
    out: directoryOf(location),
    forMs: durationValue('for', time) / 1000,
    memoryBytes: memory === undefined ? defaultMemory() : memoryValue('memory', memory),
  };
  const report = await runner.explore(request, testHost(message, subject.gate), subject);
  const { isComplete, states, depth: reached } = report.progress;
  const { unchecked } = report;
  const verdict = searchVerdict(report);
  message.add(searchSummary(report, message.paint));
  if (resultOf(verdict, requireComplete) !== 'passed') return message.text();
  if (!verdict.isComplete) console.warn(maskText(message.text()));
  return { isComplete, states, depth: reached, unchecked };
}
