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
