import fc from 'fast-check';
import { expect, it } from 'vitest';
import { Budget } from './budget.ts';
import type { Limits } from './budget.ts';
import type { ExpectedRoute, Work } from './shares.ts';

const TIERS = ['first', 'essential', ...Array.from({ length: 30 }, () => 'optional' as const)] as const;

const routeLists = fc
  .array(fc.integer({ min: 4, max: 15 }), { minLength: 1, maxLength: 12 })
  .map((costs) => costs.map((firstCost, at) => ({ name: `POST /${at}`, requests: 1, kinds: 1, firstCost })));
const firstCostOf = (routes: readonly ExpectedRoute[]): number =>
  routes.reduce((sum, { firstCost }) => sum + firstCost, 0);

/** Lets each route in turn take all that it can get, and returns the work that was allowed. */
async function greedily(
  routes: readonly ExpectedRoute[],
  limits: Limits,
  msPerExperiment: number,
): Promise<Work[]> {
  let now = 0;
  const budget = new Budget(limits, routes, () => now);
  const done: Work[] = [];
  for (const { name: route, firstCost: cost } of routes) {
    budget.shares.countRequest(route);
    await budget.spend(() => {
      for (const work of TIERS.map((tier) => ({ route, cost, tier }))) {
        if (!budget.allows(work)) break;
        budget.charge(work);
        now += cost * msPerExperiment;
        done.push(work);
      }
      return Promise.resolve();
    });
  }
  return done;
}

it.each([
  ['first', 1],
  ['essential', 3],
])('gives every route its %s work if that fits, and keeps the limit', (tier, factor) =>
  fc.assert(
    fc.asyncProperty(routeLists, fc.nat(300), fc.boolean(), async (routes, extra, isTime) => {
      const total = factor * firstCostOf(routes) + extra;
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

it('allows the same experiments in any order of the routes, and at any speed', () =>
  fc.assert(
    fc.asyncProperty(routeLists, fc.integer({ min: 1, max: 600 }), async (routes, maxExperiments) => {
      const allowed = async (order: readonly ExpectedRoute[], ms: number): Promise<string[]> =>
        (await greedily(order, { forMs: Infinity, maxExperiments }, ms))
          .map(({ route, tier }) => route + tier)
          .sort();
      expect(await allowed(routes.toReversed(), 500)).toEqual(await allowed(routes, 1));
    }),
    { seed: 1, numRuns: 60 },
  ));
