import { expect, it } from 'vitest';
import { SECOND, always, defineSystem } from '../../sim/index.ts';
import type { SystemInput } from '../../sim/index.ts';
import { robustPlans } from './robust-plan.ts';

const generated = defineSystem({
  nodes: { server: { timers: [], start: () => 0, step: () => 0 } },
  properties: [always('anything', () => true)],
}).generate(1);
const START: SystemInput = {
  ...generated,
  plan: { ...generated.plan, faults: [], requests: [] },
  span: { chaos: SECOND, recovery: 0 },
};

async function searched(fails: (input: SystemInput) => boolean) {
  const [plans, inputs]: [unknown[], SystemInput[]] = [[], []];
  async function* counted(all: readonly SystemInput[]) {
    for (const input of all) yield await Promise.resolve(inputs.push(input) > 0 && fails(input));
  }
  for await (const { input, robustness } of robustPlans(START, counted))
    plans.push([input.span.chaos, robustness.seeds, robustness.timings]);
  return { plans, inputs };
}

it('stops measuring a candidate plan after a few runs if it cannot fail more reliably than the current one', async () => {
  const { plans, inputs } = await searched(({ seed }) => Number(seed) < 18);
  expect(plans).toEqual([[SECOND, 17, 17]]);
  // Of the six runs that passed, three would have to fail now.
  expect(inputs.filter(({ span }) => span.chaos > 3 * SECOND)).toHaveLength(4);
});

it('measures a candidate plan with all runs if it fails more reliably than the current one', async () => {
  const { plans } = await searched(({ seed, span }) =>
    span.chaos > 3 * SECOND ? seed !== 2 : Number(seed) < 18,
  );
  expect(plans).toEqual([
    [SECOND, 17, 17],
    [4 * SECOND, 19, 19],
  ]);
});

it('leaves a plan alone that fails in 36 of 40 runs', async () => {
  const { plans, inputs } = await searched(({ seed }) => Number(seed) <= 18);
  expect(plans).toEqual([[SECOND, 18, 18]]);
  expect(inputs).toHaveLength(40);
});

it('moves a plan from the edge of the failing times towards their middle', async () => {
  const { plans, inputs } = await searched(({ span }) => span.chaos >= SECOND && span.chaos < 1.2 * SECOND);
  expect(plans).toEqual([
    [SECOND, 20, expect.any(Number)],
    [1.1 * SECOND, 20, 20],
  ]);
  expect(inputs.at(-1)?.seed).toBeLessThanOrEqual(20);
});

it.each<[number, string, (input: SystemInput) => boolean]>([
  [1, 'its seed', ({ seed }) => Number(seed) < 10],
  [3, 'its exact times', ({ span }) => span.chaos === SECOND],
])('gives up after %i rounds of moving a plan that depends on %s', async (rounds, _name, fails) => {
  const { plans, inputs } = await searched(fails);
  expect(plans).toHaveLength(1);
  expect(inputs.filter(({ seed }) => Number(seed) > 20)).toHaveLength(20 * rounds);
});

it.each([
  [7, 7],
  [2, 3],
])('gives a more robust plan a failing seed: for %i, it is %i', async (own, expected) => {
  async function* fails(all: readonly SystemInput[]) {
    for (const { seed, span } of all)
      yield await Promise.resolve(span.chaos > 1.2 * SECOND && Number(seed) > 2);
  }
  const seeds: unknown[] = [];
  for await (const { input } of robustPlans({ ...START, seed: own }, fails)) seeds.push(input.seed);
  expect(seeds).toEqual([own, expected]);
});
