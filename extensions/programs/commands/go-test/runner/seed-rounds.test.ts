import { expect, it } from 'vitest';
import { NO_PROGRESS } from '../../../../../runner/host/progress.ts';
import { CostLedger } from './cost-ledger.ts';
import { MAX_SEEDS } from './seed-budget.ts';
import { SeedRounds } from './seed-rounds.ts';
import type { TestTask } from './test-job.ts';
import { TestProgress } from './test-progress.ts';
import { TestTally } from './test-tally.ts';

const COSTS: Record<string, number> = { Cheap: 1, Small: 2, Medium: 100, Hangs: 5, Huge: 50_000 };

/** It pays for the two seeds that every test gets, and for some more. */
const BUDGET = 2 * COSTS['Huge'] + 3000;

/** Runs a mock package, in which one test hangs with the seed 5. The runs of several threads end out of order. */
async function roundsWith(threads: number, amount: number | null) {
  const started: { seed: number; cost: number }[] = [];
  const run = async ({ invocation: { subjects, seed } }: TestTask) => {
    const names =
      subjects.kind === 'several' ? subjects.names : subjects.kind === 'one' ? [subjects.name] : [];
    const cost = names.reduce((sum, name) => sum + COSTS[name], 0);
    for (let ticks = (started.push({ seed: Number(seed), cost }) * 7) % 40; ticks > 0; ticks -= 1)
      await Promise.resolve();
    const outcomeOf = (name: string) =>
      name === 'Hangs' && seed === 5
        ? { kind: 'failed', failure: 'timeout', summary: '' }
        : { kind: 'passed' };
    return {
      realMs: 1,
      cost,
      delayed: [],
      runs: names.map((name) => ({
        name,
        run: { seed, cost, hash: seed, lacks: [], outcome: outcomeOf(name) },
      })),
    };
  };
  const host = { clock: () => 0, progress: NO_PROGRESS };
  const ledger = new CostLedger();
  const built = {
    account: ledger.overhead,
    request: { seeds: { from: 1, to: MAX_SEEDS }, companions: null, skip: null, env: {}, args: [] },
    testPackage: {},
    host,
    interrupt: { yieldNow: () => undefined },
    progress: new TestProgress(host),
    pool: { size: threads, run },
  };
  const tests = Object.keys(COSTS).map((name) => ({
    name,
    tally: new TestTally(false),
    started: 0,
    maxSeeds: Infinity,
    costs: [],
  }));
  await new SeedRounds(built, tests, ledger, null).run(
    amount === null ? null : { leftAfter: ({ all }: { all: number }) => amount - all },
  );
  built.progress.end();
  return {
    started,
    spent: ledger.spending.all,
    seeds: Object.fromEntries(tests.map(({ name, tally }) => [name, tally.runs])),
  };
}

it.each([1, 7])('gives cheap tests more seeds than expensive ones, with %d threads', async (threads) => {
  const { seeds } = await roundsWith(threads, BUDGET);

  expect(seeds).toEqual({ Cheap: MAX_SEEDS, Small: MAX_SEEDS, Medium: 20, Hangs: 5, Huge: 2 });
});

it('charges every process, whatever the number of threads', async () => {
  const [one, several] = [await roundsWith(1, BUDGET), await roundsWith(7, BUDGET)];
  const costOfAll = one.started.reduce((sum, { cost }) => sum + cost, 0);

  expect({ one: one.spent, several: several.spent }).toEqual({ one: costOfAll, several: costOfAll });
});

it('runs all first seeds first, and keeps to the budget', async () => {
  const { started } = await roundsWith(1, BUDGET);

  expect(started.slice(0, 6).map(({ seed }) => seed)).toEqual([1, 1, 1, 1, 1, 2]);
  expect(started.reduce((sum, { cost }) => sum + cost, 0)).toBeLessThanOrEqual(BUDGET);
});

it('runs all tests in one process once, whatever they cost', async () => {
  const { started } = await roundsWith(1, 0);
  const costOfAll = Object.values(COSTS).reduce((sum, cost) => sum + cost);

  expect(started.slice(5)).toEqual([{ seed: 2, cost: costOfAll }]);
});

it('gives an expensive test every seed if there is no budget', async () => {
  expect((await roundsWith(1, null)).seeds['Huge']).toBe(MAX_SEEDS);
});
