import { expect, it } from 'vitest';
import { serverLines } from './account.ts';

const absence = (server: string, times = 1) => ({ server, times, length: times * 55_000_000 });

it('names the servers that were down when the plan ended, and whether a majority was lost', () => {
  expect(serverLines({})).toEqual([]);
  expect(serverLines({ down: { servers: ['ctrl5'], hasMajority: true } })).toEqual([
    ['ctrl5 down at the end of the plan'],
  ]);
  expect(
    serverLines({
      down: { servers: ['ctrl1', 'ctrl2'], hasMajority: false, counts: { running: 1, total: 3 } },
    }),
  ).toEqual([['ctrl1 and ctrl2 down at the end of the plan: no majority, 1 of 3 voters up']]);
});

it('reports how long and how often servers were down, paused or cut off, naming at most two servers for each', () => {
  expect(serverLines({ absences: [absence('ctrl2', 3), absence('ctrl1')] })).toEqual([
    ['down: ctrl2 for 2 min 45 s (3 ×) and ctrl1 for 55 s'],
  ]);
  expect(serverLines({ absences: ['a', 'b', 'c', 'd', 'e'].map((server) => absence(server)) })).toEqual([
    ['down: a for 55 s, b for 55 s and 3 more'],
  ]);
  expect(serverLines({ paused: [absence('ctrl1')], cutOff: [absence('ctrl3')] })).toEqual([
    ['paused: ctrl1 for 55 s'],
    ['cut off: ctrl3 for 55 s'],
  ]);
});
