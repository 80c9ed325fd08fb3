import type { TestRun } from '../../../go/test-reports/test-results.ts';
import { CommandError } from '../../../../../runner/host/command-error.ts';
import { alternativesOf } from './run-patterns.ts';
import { runListing } from './test-runs.ts';
import type { RunningPackage, Test } from './test-runs.ts';
import { TestTally } from './test-tally.ts';

/** The run of a binary that fails even if it only lists its tests. */
interface FailedListing {
  readonly failure: TestRun;
}

/** The tests that a value of `-run` selects, each with the pattern that selects it alone, and the names of all tests. */
interface Matches {
  readonly patterns: ReadonlyMap<string, string>;
  readonly compiled: readonly string[];
}

/** Lists the tests that `-run` selects of those that Go has compiled into the binary. */
export async function listTests(
  built: RunningPackage,
): Promise<{ readonly tests: readonly Test[]; readonly compiled: readonly string[] } | FailedListing> {
  const { run, companions, failsFast } = built.request;
  const company = companions === null ? null : await matchesOf(built, companions, '--with');
  const matches = await matchesOf(built, run, '-run');
  if ('failure' in matches) return matches;
  const tests = Array.from(matches.patterns, ([name, pattern]): Test => {
    // The replay of a shared process must give the binary the same arguments.
    const isAmongCompanions =
      company !== null && 'patterns' in company && company.patterns.get(name) === pattern;
    const processPattern = [companions ?? [], isAmongCompanions ? [] : pattern].flat().join('|');
    return {
      name,
      pattern,
      processPattern,
      needsOthers: false,
      tally: new TestTally(failsFast),
      started: 0,
      maxSeeds: Infinity,
      costs: [],
    };
  });
  return { tests, compiled: matches.compiled };
}

async function matchesOf(
  built: RunningPackage,
  value: string,
  flag: string,
): Promise<Matches | FailedListing> {
  const patterns = new Map<string, string>();
  let compiled: readonly string[] = [];
  for (const { tests, subtests } of alternativesOf(value)) {
    const listing = await runListing(built, tests || '.');
    const failure = listing.runs.find(({ run }) => run.outcome.kind !== 'passed')?.run;
    const refusal = failure?.output.find((line) =>
      /^(?:testing: invalid regexp|flag provided but not)/.test(line),
    );
    if (refusal !== undefined) throw new CommandError('usage', refusal.replace('-test.list', flag));
    if (failure !== undefined) return { failure };
    for (const name of listing.listed)
      patterns.set(name, [patterns.get(name) ?? [], `^${name}$${subtests}`].flat().join('|'));
    compiled = listing.compiled;
  }
  return { patterns, compiled };
}
