import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { BUDGET, CommandBudget, MAX_SEEDS, divideBudget } from './seed-budget.ts';

/** Hands out one seed at a time. Tests that would then have cost the same get theirs together, or not at all. */
function oneByOne(costs: readonly number[], done: number, budget: number) {
  const seeds = costs.map(() => done);
  for (let left = budget; ;) {
    const totals = costs.map((cost, at) => (seeds[at] < MAX_SEEDS ? cost * (seeds[at] + 1) : Infinity));
    const next = [...costs.keys()].filter(
      (at) => totals[at] < Infinity && totals[at] === Math.min(...totals),
    );
    for (const at of next) left -= costs[at];
    if (next.length === 0 || left < 0) return seeds;
    for (const at of next) seeds[at] += 1;
  }
}

it('gives each next seed to the test that will then have cost the least', async () => {
  const costs = fc.array(fc.integer({ min: 1, max: 5000 }), { maxLength: 6 });
  const property = fc.property(
    costs,
    fc.integer({ min: 1, max: 30 }),
    fc.integer({ min: -100, max: 50_000 }),
    (each, done, budget) => {
      expect(divideBudget(each, done, budget)).toEqual(oneByOne(each, done, budget));
    },
  );
  await fc.assert(property, { seed: 1 });
});

it('passes on what a package has left, and gives each a minimum', () => {
  const budget = new CommandBudget();
  budget.shareOfNext(3).spend(1000);
  const second = budget.shareOfNext(2);
  const amountOfSecond = second.leftAfter({ all: 500, optional: 0 }, 1);
  const spending = { all: 9000, optional: 100 };
  second.spend(BUDGET.command);

  expect(amountOfSecond).toBe((BUDGET.command - 1000) / 2 - 500);
  expect(budget.shareOfNext(1).leftAfter(spending, 1)).toBe(BUDGET.minOfPackage - 100);
  expect(budget.shareOfNext(1).leftAfter(spending, 500)).toBe(500 * BUDGET.minPerTest - 100);
});
