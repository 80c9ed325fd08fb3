import { expect, it } from 'vitest';
import { specOf } from '../../testing/scripted-run.ts';
import { recoveryNeededBy, withShortRecovery, withWorkloads } from './workload.ts';
import type { PropertyWithWorkload, WorkloadRun } from './workload.ts';

const input = specOf({ chaos: 100, requests: [99, 100].map((at) => ({ at, node: 'a', body: at })) });
const add = (...properties: object[]) =>
  withWorkloads(input, properties as PropertyWithWorkload[], {
    nodes: [],
    habits: { delays: [], syncing: [] },
  });
const workload = (key: string, repeats?: boolean) => ({
  workload: {
    key,
    repeats,
    requests: (_random: unknown, { planned }: WorkloadRun) => [
      { at: 0, node: 'a', body: `${key} after ${planned.length}` },
    ],
  },
});

it('runs each workload once, those that repeat requests last, and limits the open calls', () => {
  const { plan, profile } = add(
    workload('x', true),
    workload('y'),
    workload('y'),
    workload('z', true),
    workload('w'),
  );
  expect(plan.requests.map(({ body }) => body)).toEqual([
    'y after 2',
    'w after 3',
    'x after 4',
    'z after 5',
    99,
    100,
  ]);
  expect(profile.maxOpenCalls).toBe(2);
});

it('keeps the recovery free of other requests if a property needs it', () => {
  expect(add({})).toBe(input);
  expect(add({ recovery: 1 })).toEqual({
    ...input,
    plan: { faults: [], requests: input.plan.requests.slice(0, 1) },
  });
  expect(recoveryNeededBy([{ recovery: 5 }, { recovery: 7 }, {}] as PropertyWithWorkload[])).toBe(7);
});

it.each([
  ['eventually', { recovery: 50e6, shortRecovery: 30e6 }, 30e6],
  ['eventually', { recovery: 50e6 }, 60e6],
  ['always', { recovery: 50e6 }, 50e6],
])('the shortest recovery for a property of the kind "%s" with %j is %d', (kind, needs, shortest) => {
  const property = { ...needs, properties: [{ kind }] } as object as PropertyWithWorkload;
  const recoveries = [1, 2, 3, 4, 5].map(
    (seed) =>
      withShortRecovery({ ...input, seed, span: { chaos: 100, recovery: 60e6 } }, [property]).span.recovery,
  );
  expect(Math.min(...recoveries)).toBe(shortest);
});
