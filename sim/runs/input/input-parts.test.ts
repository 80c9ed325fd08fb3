import { expect, it } from 'vitest';
import { specOf } from '../../testing/scripted-run.ts';
import { normalizePlan, partsOf, withParts } from './input-parts.ts';

it('sorts a plan, and cuts it off at the end of each phase', () => {
  const times = [15, 14, 10, 9];
  const { plan } = normalizePlan(
    specOf({
      chaos: 10,
      recovery: 5,
      faults: times.map((at) => [at, { kind: 'crash', node: 'a' }]),
      requests: times.map((at) => ({ at, node: 'a', body: 0 })),
    }),
  );
  expect([plan.faults, plan.requests].map((list) => list.map(({ at }) => at))).toEqual([[9], [9, 10, 14]]);
});

it('has settings only if they are given', () => {
  const input = specOf({});
  expect(withParts(input, {})).toStrictEqual(input);
  expect(partsOf(input)).not.toHaveProperty('settings');
  expect(partsOf(withParts(input, { settings: { n: 1 } })).settings).toEqual({ n: 1 });
});
