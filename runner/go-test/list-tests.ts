import type { TestRun } from '../../reports/go-test/test-results.ts';
import { CommandError } from '../host/command-error.ts';
import { alternativesOf } from './run-patterns.ts';
import { MAIN, runOnce } from './test-runs.ts';
import type { RunningPackage, Test } from './test-runs.ts';
import { TestTally } from './test-tally.ts';

/** The functions that `go test` runs without `-bench`. */
const TEST_NAME = /^(?:Test|Fuzz|Example)[\p{L}\p{N}_]*$/u;

/** Asks the binary for the tests that `-run` selects. If it fails even then, the only test is that failure. */
export async function listTests(built: RunningPackage): Promise<readonly Test[]> {
  const { run, companions, failsFast } = built.request;
  const testOf = (name: string, pattern: string): Test => ({
    name,
    pattern,
    predecessors: companions === null ? null : [],
    tally: new TestTally(failsFast),
    started: 0,
  });
  if (companions !== null)
    for (const { tests } of alternativesOf(companions)) await runListing(built, tests, '--with');
  const patterns = new Map<string, string[]>();
  for (const { tests, subtests } of alternativesOf(run)) {
    const listing = await runListing(built, tests, '-run');
    if (listing.outcome.kind !== 'passed') {
      const main = testOf(MAIN, run || '.');
      main.tally.add(0, listing);
      return [main];
    }
    for (const name of listing.output.filter((line) => TEST_NAME.test(line) && line !== MAIN))
      patterns.set(name, [...(patterns.get(name) ?? []), `^${name}$${subtests}`]);
  }
  return Array.from(patterns, ([name, own]) => testOf(name, own.join('|')));
}

/** Lists the tests that match the value of a flag. */
async function runListing(built: RunningPackage, pattern: string, flag: string): Promise<TestRun> {
  const { seeds } = built.request;
  const seed = 'only' in seeds ? seeds.only : seeds.from;
  const listing = await runOnce(built, null, `-test.list=${pattern || '.'}`, seed, true);
  const refusal = listing.output.find((line) =>
    /^(?:testing: invalid regexp|flag provided but not)/.test(line),
  );
  if (refusal !== undefined) throw new CommandError('usage', refusal.replace('-test.list', flag));
  return listing;
}
