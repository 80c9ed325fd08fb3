import fc from 'fast-check';
import { expect, it } from 'vitest';
import { delay, inVirtualTime } from '../testing/virtual-time.ts';
import { Budget } from './budget.ts';
import type { Limits } from './budget.ts';
import type { ExpectedRoute, Work } from './shares.ts';

const TIERS = ['first', 'essential', ...Array.from({ length: 30 }, () => 'optional' as const)] as const;
const MAX_COST = 15;

const routeLists = fc
  .array(fc.integer({ min: 4, max: MAX_COST }), { minLength: 1, maxLength: 12 })
  .map((costs) => costs.map((firstCost, at) => ({ name: `POST /${at}`, requests: 1, kinds: 1, firstCost })));
const firstCostOf = (routes: readonly ExpectedRoute[]): number =>
  routes.reduce((sum, { firstCost }) => sum + firstCost, 0);

/** Lets each route in turn take all that it can get, in the first and in the final pass. Returns the allowed work. */
async function greedily(
  routes: readonly ExpectedRoute[],
  limits: Omit<Limits, 'isSinglePass'>,
  msPerExperiment: number,
): Promise<Work[]> {
  let now = 0;
  const budget = new Budget({ ...limits, isSinglePass: false }, () => now);
  const done: Work[] = [];
  const pass = (): Promise<void> => {
    for (const { name: route, firstCost: cost } of routes) {
      budget.shares.countRequest(route);
      for (const tier of TIERS.slice(done.filter((work) => work.route === route).length)) {
        const work = { route, cost, tier };
        if (!budget.allows(work)) break;
        budget.charge(work);
        now += cost * msPerExperiment;
        done.push(work);
      }
    }
    return Promise.resolve();
  };
  await budget.spend(pass);
  if (!budget.hasWorkToDivide) return done;
  budget.divide(routes);
  await budget.spend(pass);
  return done;
}

it.each([
  ['first', 1],
  ['essential', 3],
])('gives every route its %s work if that fits into 70 percent, and keeps the limit', (tier, factor) =>
  fc.assert(
    fc.asyncProperty(routeLists, fc.nat(300), fc.boolean(), async (routes, extra, isTime) => {
      const total = (factor * firstCostOf(routes) + MAX_COST) / 0.7 + extra;
      const limits = isTime
        ? { forMs: total, maxExperiments: null }
        : { forMs: Infinity, maxExperiments: total };
      const done = await greedily(routes, limits, 1);
      expect(done.filter((work) => work.tier === tier)).toHaveLength(routes.length);
      expect(done.reduce((sum, { cost }) => sum + cost, 0)).toBeLessThanOrEqual(total);
    }),
    { seed: 1, numRuns: 60 },
  ),
);

it('allows the same experiments at any speed', () =>
  fc.assert(
    fc.asyncProperty(routeLists, fc.integer({ min: 1, max: 600 }), async (routes, maxExperiments) => {
      const limits = { forMs: Infinity, maxExperiments };
      expect(await greedily(routes, limits, 500)).toEqual(await greedily(routes, limits, 1));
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
      TIERS.slice(0, 2).filter((tier) => budget.allows({ route: 'a', tier, cost: 1 })),
      budget.hasWorkToDivide,
    ];
    await Promise.all([0, 9].map((ms) => delay(ms).then(() => budget.spend(() => delay(20)))));
    await budget.spend(() => budget.exempt(() => delay(500)));
    await delay(1000);
    const states = [state()];
    for (const ms of [1, 50, 20]) await budget.spend(() => delay(ms).then(() => void states.push(state())));
    expect(states).toEqual([
      [529, ['first', 'essential'], false],
      [530, ['first'], true],
      [580, ['first'], false],
      [600, [], false],
    ]);
  }),
);
