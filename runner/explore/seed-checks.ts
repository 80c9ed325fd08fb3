import { runCommand } from '../../reports/index.ts';
import type { SearchReport } from '../../reports/index.ts';
import { CoverageSet } from '../../sim/index.ts';
import type { Coverage, SearchSubject } from '../../sim/index.ts';
import type { Host } from '../host/host.ts';
import type { YieldNow } from '../host/slices.ts';
import { orOnTimeout, withTimeLimit } from '../host/time-limit.ts';
import type { OpenScenario } from '../backend/simulation-backend.ts';
import { isSystemPath } from '../files/system-path.ts';

/*
 * After a search that found nothing, a few seeded runs show what lies beyond its bounds, or what a search
 * cannot see.
 */

/**
 * `SEEDS` is the number of ordinary seeded runs with which the result of a model-checking search is compared.
 * `SEEDS_MS` is the time limit for them, in milliseconds.
 */
const [SEEDS, SEEDS_MS] = [10, 1000];

/**
 * Yields the seeds for the ordinary runs that cross-check a model-checking search, until their time limit.
 * Each comes with a `yieldNow` that ends its run at that limit.
 */
function* seedsInTime(host: Host): Generator<readonly [number, YieldNow]> {
  const start = host.clock();
  const yieldNow = withTimeLimit(
    () => host.clock(),
    SEEDS_MS,
    () => host.yieldNow(),
  );
  for (let seed = 1; seed <= SEEDS && host.clock() - start < SEEDS_MS; seed += 1) yield [seed, yieldNow];
}

/** Runs a few seeds, and returns the first that violates an invariant, or null. */
export async function failedSeed(
  opened: OpenScenario,
  { scenario, mutant }: { readonly scenario: string; readonly mutant: string | null },
  host: Host,
): Promise<SearchReport['failedSeed']> {
  const rerun = [
    isSystemPath(scenario) ? '--system' : '--scenario',
    scenario,
    ...(mutant === null ? [] : ['--mutant', mutant]),
  ];
  for (const [seed, yieldNow] of seedsInTime(host)) {
    const violation =
      (await orOnTimeout(() => opened.prepare(seed, true).run(yieldNow), null))?.result.violation ?? null;
    if (violation !== null)
      return {
        seed,
        property: violation.property,
        rerun: host.gate === undefined ? runCommand(seed, rerun) : null,
      };
  }
  return null;
}

/** Returns the labels, messages and timers that occur in the runs of a few seeds. */
export async function coverageOfSeeds(
  opened: OpenScenario,
  subject: SearchSubject,
  host: Host,
): Promise<Coverage> {
  const covered = new CoverageSet(subject);
  for (const [seed, yieldNow] of seedsInTime(host))
    await orOnTimeout(() => opened.searchable(seed).watchRun(covered.watch, yieldNow), undefined);
  return covered.coverage;
}
