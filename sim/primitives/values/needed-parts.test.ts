import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { neededParts, partAt } from './needed-parts.ts';

interface State {
  readonly charges: readonly string[];
  readonly open?: boolean;
}

const hasTwice = (state: unknown): boolean => {
  const { charges = [] } = state as Partial<State>;
  return charges.some((key, at) => charges.indexOf(key) < at);
};

it('finds the two equal items of a list, whatever else it contains', async () => {
  await fc.assert(
    fc.property(
      fc.uniqueArray(fc.string(), { minLength: 1, maxLength: 40 }),
      fc.nat(),
      fc.nat(),
      (keys, from, to) => {
        const first = from % keys.length;
        const second = first + 1 + (to % (keys.length - first));
        const charges = [...keys.slice(0, second), keys[first] ?? '', ...keys.slice(second)];
        const parts = neededParts({ charges, open: true }, hasTwice);
        expect(parts).toEqual([
          ['charges', String(first)],
          ['charges', String(second)],
        ]);
        for (const path of parts) expect(partAt({ charges }, path)).toBe(keys[first]);
      },
    ),
    { seed: 3, numRuns: 100 },
  );
});

it('descends into objects, down to their smallest distinguishable parts', () => {
  const state = { at: { work: true, since: 3 }, jobs: { a: { owner: 'ann' }, b: {} } };
  const isAnns = (tried: unknown): boolean => (tried as typeof state).jobs.a.owner === 'ann';
  const safely = (tried: unknown): boolean => {
    try {
      return isAnns(tried);
    } catch {
      return false;
    }
  };
  expect(neededParts(state, safely)).toEqual([['jobs', 'a', 'owner']]);
});

it('treats null and instances as single parts, and tries at most 2,000 states', () => {
  const state = {
    b: null,
    a: new (class {
      x = 1;
    })(),
    long: { x: 1, y: 2 },
  };
  const needed = [['a'], ['b'], ['long', 'y']];
  expect(neededParts(state, (tried) => needed.every((path) => partAt(tried, path) !== undefined))).toEqual(
    needed,
  );
  expect(partAt(state, ['b', 'x'])).toBeUndefined();
  let tries = 0;
  neededParts(Array(32).fill(Array(32).fill(0)), () => (tries += 1) < 0);
  expect(tries).toBe(2000);
});
