import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { delay, inVirtualTime } from '../testing/virtual-time.ts';
import { Budget } from './budget.ts';
import type { Limits, Work } from './budget.ts';

const MAX_COST = 15;
const TIERS = ['first', 'essential'] as const;

/** The work of each route in the order of the tests: its first race, and further probes by falling priority. */
const workLists = fc
  .array(fc.tuple(fc.integer({ min: 4, max: MAX_COST }), fc.array(fc.nat(89), { maxLength: 8 })), {
    minLength: 1,
    maxLength: 12,
  })
  .map((routes) =>
    routes.flatMap(([cost, priorities]): Work[] => [
      { tier: 'first', cost, priority: 100 },
      { tier: 'essential', cost, priority: 90 },
      ...priorities.toSorted((a, b) => b - a).map((priority): Work => ({ tier: 'optional', cost, priority })),
    ]),
  );

const costOf = (list: readonly Work[]): number => list.reduce((sum, { cost }) => sum + cost, 0);

/** Offers all work in turn, in the first and in the final pass. Returns the work that has run in each. */
async function offer(
  all: readonly Work[],
  limits: Omit<Limits, 'isSinglePass'>,
  msPerExperiment: number,
): Promise<Work[][]> {
  let now = 0;
  const budget = new Budget({ ...limits, isSinglePass: false }, () => now);
  const waiting = new Set(all);
  const passes: Work[][] = [];
  const pass = (): Promise<void> => {
    passes.push(
      [...waiting].filter((work) => {
        if (!budget.allows(work)) return false;
        budget.charge(work.cost);
        now += work.cost * msPerExperiment;
        return waiting.delete(work);
      }),
    );
    return Promise.resolve();
  };
  await budget.spend(pass);
  budget.divide(() => [...waiting]);
  await budget.spend(pass);
  return passes;
}

it('gives every route its first race if those fit into 70 percent, and keeps the limit', () =>
  fc.assert(
    fc.property(workLists, fc.nat(300), fc.boolean(), async (all, extra, isTime) => {
      const first = all.filter(({ tier }) => tier === 'first');
      const total = (costOf(first) + MAX_COST) / 0.7 + extra;
      const limits = isTime
        ? { forMs: total, maxExperiments: null }
        : { forMs: Infinity, maxExperiments: total };
      const done = (await offer(all, limits, 1)).flat();
      expect(done.filter(({ tier }) => tier === 'first')).toEqual(first);
      expect(costOf(done)).toBeLessThanOrEqual(total);
    }),
    { seed: 1, numRuns: 60 },
  ));

it('runs no work in the final pass at the expense of more promising work, wherever that comes in the tests', () =>
  fc.assert(
    fc.property(workLists, fc.integer({ min: 1, max: 900 }), async (all, maxExperiments) => {
      const [first, final] = await offer(all, { forMs: Infinity, maxExperiments }, 1);
      const left = all.filter((work) => !first.includes(work) && !final.includes(work));
      for (const work of left) expect(final.filter(({ priority }) => priority < work.priority)).toEqual([]);
      if (costOf(all) <= maxExperiments) expect(left).toEqual([]);
    }),
    { seed: 1, numRuns: 100 },
  ));

it('allows the same experiments at any speed', () =>
  fc.assert(
    fc.property(workLists, fc.integer({ min: 1, max: 600 }), async (all, maxExperiments) => {
      const limits = { forMs: Infinity, maxExperiments };
      expect(await offer(all, limits, 500)).toEqual(await offer(all, limits, 1));
    }),
    { seed: 1, numRuns: 60 },
  ));

it(
  'counts overlapping work once, and neither pauses nor exempt work',
  inVirtualTime(async () => {
    const budget = new Budget({ forMs: 100, maxExperiments: null, isSinglePass: false }, () =>
      performance.now(),
    );
    const state = () => [
      budget.elapsedMs,
      TIERS.filter((tier) => budget.allows({ priority: 0, tier, cost: 1 })),
      budget.isWorthDividing,
    ];
    await Promise.all([0, 9].map((ms) => delay(ms).then(() => budget.spend(() => delay(20)))));
    await budget.spend(() => budget.exempt(() => delay(500)));
    await delay(1000);
    const states = [state()];
    for (const ms of [1, 50, 20]) await budget.spend(() => delay(ms).then(() => void states.push(state())));
    expect(states).toEqual([
      [529, ['first', 'essential'], true],
      [530, ['first'], true],
      [580, ['first'], false],
      [600, [], false],
    ]);
  }),
);
