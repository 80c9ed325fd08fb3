import { expect, it } from 'vitest';
import { withExtremeDraws } from '../../testing/extreme-draws.ts';
import { generateInput } from './generate-input.ts';

const programs = { delays: [], syncing: [] };
const largest = (chances: number[], choices = {}) =>
  withExtremeDraws('max', chances, () =>
    generateInput(1, {
      nodes: ['a'],
      members: ['a'],
      clients: [],
      programs: null,
      faults: ['pause'],
      requests: { a: [0] },
      span: { chaos: 3e6, recovery: 4e6 },
      ...choices,
    }),
  );
const [KIND, ALL_KINDS, LATE_CALLBACKS] = [0.5, 0.75, 0.2];
const span = { chaos: 0, recovery: 0 };

it.each([
  [[KIND, LATE_CALLBACKS], {}, 20, 40],
  [[ALL_KINDS], {}, 0, 40],
  [[KIND], { span }, 0, 0],
  [[KIND], { programs, span }, 0, 0],
  [[], { programs }, 0, 5],
  [[ALL_KINDS], { programs }, 20, 5],
  [[KIND, LATE_CALLBACKS], { programs }, 60, 5],
  [[KIND, LATE_CALLBACKS], { programs, faults: ['crash'] }, 20, 5],
])(
  'with the chances %j and %j, draws at most %i faults and %i requests',
  (chances, choices, faults, requests) => {
    const { plan } = largest(chances, choices);
    expect(plan.faults).toHaveLength(faults);
    expect(plan.requests).toHaveLength(requests);
  },
);

it('stays within the chaos phase, half of the recovery, and the slowest profile', () => {
  const { plan, profile } = largest([], { programs });
  expect(plan.requests.map(({ at }) => at / 1000)).toEqual([2999, 2999, 2999, 4999, 4999]);
  expect(profile.network.latency).toEqual([1000, 200_000]);
  expect(profile.disk.latency).toEqual([0, 50_000]);
});
