import { expect, it } from 'vitest';
import { streams } from '../../../primitives/random/streams.ts';
import { DeadConfigurations } from './dead-configurations.ts';

it.each([1, 2])(
  'finds a dominating configuration exactly if a list does, with sets of %i words',
  (length) => {
    const random = streams(length).stream('configurations');
    const set = (max: number) => Array.from({ length }, () => random.int(0, max));
    const table = new DeadConfigurations(length);
    const list = [];
    const [found, expected] = [[], []];
    for (let round = 0; round < 1000; round += 1) {
      const [position, state, required, optional] = [random.int(0, 5), random.int(0, 5), set(2), set(7)];
      const key = [position, state, required].join();
      const sets = Int32Array.of(-1, ...required, ...optional, -1);
      const dominates = (dead: { key: string; optional: number[] }) =>
        dead.key === key && optional.every((word, at) => (word & dead.optional[at]) === word);
      found.push(table.has(position, state, sets, 1));
      expected.push(list.some(dominates));
      if (random.chance(0.5)) continue;
      table.add(position, state, sets, 1);
      list.push({ key, optional });
    }

    expect(found).toEqual(expected);
    expect(new Set(found).size).toBe(2);
    expect(table.size).toBe(list.length);
  },
);
