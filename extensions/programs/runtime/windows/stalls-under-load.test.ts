import { expect, it } from 'vitest';
import { MILLISECOND, SECOND, defineSystem } from '../../../../sim/index.ts';
import type { SystemInput, SystemParts } from '../../../../sim/index.ts';
import { answersInTheEnd } from '../../properties/ready-made/answers-in-the-end.ts';
import { observedRun, programWith } from '../../testing/observed-run.ts';
import { generatedFaults, generatedInputs } from '../testing/service-inputs.ts';
import type { ServiceChanges } from '../testing/service-inputs.ts';
import { withStallsUnderLoad } from './stalls-under-load.ts';

const work = { node: 'app', body: { call: 'work' } };
const choices = {
  hasOverload: true,
  chaos: 62 * SECOND,
  repeatable: [work],
  delays: [100 * MILLISECOND, 10 * SECOND],
};

it('pauses the database just before each burst, first for longer than the longest timeout', () => {
  const plans = generatedInputs(withStallsUnderLoad, choices)
    .map(({ plan }) => plan)
    .filter(({ faults }) => faults.length > 0);
  expect(plans).toHaveLength(10);
  for (const { faults, requests } of plans) {
    expect(faults[0].fault.for).toBeGreaterThan(10 * SECOND);
    for (const { at, fault } of faults) {
      expect(fault).toMatchObject({ kind: 'pause', node: 'db' });
      expect(requests.filter((each) => each.at === at + MILLISECOND)).toHaveLength(16);
      expect(at + fault.for).toBeLessThan(choices.chaos);
    }
  }
});

it('repeats only a request that the fault phase has more than once', () => {
  const write = { node: 'app', body: { call: 'set', with: ['key1', 'value1'] } };
  const requests = [1, 70]
    .map((at) => ({ ...write, at: at * SECOND }))
    .concat([2, 3].map((at) => ({ ...work, at })));
  const inputs = generatedInputs(withStallsUnderLoad, { ...choices, repeatable: [], requests });
  const added = inputs.flatMap(({ plan }) => plan.requests.filter((each) => !requests.includes(each)));
  expect(new Set(added.map(({ body }) => body))).toEqual(new Set([work.body]));
});

it.each<ServiceChanges>([{ hasOverload: false }, { repeatable: [] }, { chaos: 3 * SECOND, delays: [] }])(
  'adds nothing with %j',
  (changes) => {
    expect(generatedFaults(withStallsUnderLoad, { ...choices, ...changes })).toEqual([]);
  },
);

/** A pool of one whose waiters time out. A faulty one leaves them in its queue, and later hands them the resource. */
function pool(isFaulty: boolean, faults?: SystemParts['faults']) {
  const app = programWith(`let queue = [], isBusy = false;
    const next = () => { isBusy = queue.length > 0; queue.shift()?.(); };
    export const work = () => new Promise((resolve, reject) => {
      let isLate = false;
      const use = () => { clearTimeout(timer); if (!isLate) setTimeout(() => { next(); resolve(); }, 20); };
      const timer = setTimeout(() => {
        isLate = true;
        if (${!isFaulty}) queue = queue.filter((each) => each !== use);
        reject(new Error('timeout'));
      }, 3000);
      queue.push(use);
      if (!isBusy) next();
    });`);
  return defineSystem({ nodes: { app }, faults, properties: [answersInTheEnd({ ask: 'work' })] });
}

it.each([
  [true, 'answers-in-the-end'],
  [false, undefined],
])('the first seed makes the waiters of a pool time out (faulty: %s)', async (isFaulty, property) => {
  expect((await observedRun(pool(isFaulty), { seed: 1 })).violation?.property).toBe(property);
});

it('gives no burst to a list of faults, or to a scenario file', () => {
  const largestBurst = ({ plan: { requests } }: SystemInput): number =>
    Math.max(...requests.map(({ at }) => requests.filter((other) => other.at === at).length));
  expect(largestBurst(pool(true).generate(1))).toBe(16);
  expect(largestBurst(pool(true, ['pause']).generate(1))).toBeLessThan(16);
  const system = pool(true);
  expect(largestBurst(system.generate(1, undefined, {}, true))).toBeLessThan(16);
});
