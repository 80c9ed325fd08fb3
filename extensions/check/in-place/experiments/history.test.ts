import { expect, it } from 'vitest';
import type { RoutedStep } from '../../experiments/plan/plan-probes.ts';
import type { Probe } from '../../experiments/probes/probe.ts';
import { History } from './history.ts';

const stepFor = (id: number, user: string, ids: readonly number[] = []): RoutedStep => ({
  route: 'DELETE /documents/:id',
  request: { method: 'DELETE', path: `/documents/${id}`, headers: { authorization: user }, body: '' },
  before: { db: { documents: JSON.stringify(ids.map((each) => ({ id: each }))) } },
  status: 204,
  changed: [],
  index: 0,
});

it.each([
  ['a request of the tests', 1, 'ann', ['addon'], false],
  ['a row that the tests have created', 4, 'ann', ['addon'], false],
  ['a row that existed before', 2, 'ann', ['addon'], true],
  ['another user', 3, 'bob', ['addon'], true],
  ['a row that existed before, without an addon', 2, 'ann', [], false],
])('says whether a probe with %s is dangerous', (_name, id, user, addons, isDangerous) => {
  const history = new History();
  history.add(stepFor(1, 'ann', [1, 2]), addons);
  history.add(stepFor(3, 'ann', [2, 3, 4]), addons);
  const probe: Partial<Probe> = { subjects: [stepFor(3, 'ann'), stepFor(id, user)] };
  expect(history.dangerOf(probe as Probe) !== undefined).toBe(isDangerous);
});
