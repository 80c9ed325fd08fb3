import { describe, expect, it } from 'vitest';
import { SECOND } from '../../primitives/clock/micros.ts';
import type { ClientWait } from '../../runs/results/client-wait.ts';
import { recoveriesOf, waitsDuring } from './recoveries.ts';
import { serviceOf } from './service-of.ts';

type Seconds = readonly [from: number, until: number];

const wait = ([from, until]: Seconds, isServed = true): ClientWait => {
  return { client: 0, what: '', after: 0, from: from * SECOND, until: until * SECOND, isServed };
};
const refused = (at: number): ClientWait => wait([at, at], false);

/** Returns each recovery of a run of 100 s as its fault, its length in seconds, and whether it is complete. */
function recoveries(waits: readonly ClientWait[], ...faults: readonly Seconds[]): readonly unknown[] {
  const periods = faults.map(([from, until], i) => ({
    name: `f${i}`,
    from: from * SECOND,
    until: until * SECOND,
  }));
  return recoveriesOf(waits, 100 * SECOND, periods).map(({ fault, length, isComplete }) => [
    fault,
    length / SECOND,
    isComplete,
  ]);
}

describe('the recovery time', () => {
  it('runs from the end of each fault to the next served request', () => {
    const waits = [wait([11, 27]), refused(44), refused(45), refused(47), wait([47, 48])];
    expect(recoveries(waits, [10, 20], [40, 45])).toEqual([
      ['f0', 7, true],
      ['f1', 3, true],
    ]);
  });

  it('leaves out the time in which no client wanted service', () => {
    expect(recoveries([wait([50, 51])], [10, 20])).toEqual([['f0', 1, true]]);
    expect(recoveries([wait([1, 2])], [10, 20])).toEqual([]);
  });

  it('belongs to the last of overlapping faults', () => {
    expect(recoveries([wait([11, 32])], [10, 30], [15, 20])).toEqual([['f0', 2, true]]);
    expect(recoveries([wait([11, 32])], [10, 20], [15, 30])).toEqual([['f1', 2, true]]);
  });

  it('is a lower bound if the next fault or the end of the run comes first', () => {
    expect(recoveries([wait([11, Infinity], false)], [10, 20], [25, 30])).toEqual([
      ['f0', 5, false],
      ['f1', 70, false],
    ]);
  });

  it('does not end with a response that was on its way when the fault struck', () => {
    expect(recoveries([wait([9.5, 10.5]), wait([11, 41])], [10, 10])).toEqual([['f0', 30.5, true]]);
  });

  it('is not prolonged by a request that was lost earlier', () => {
    const waits = [wait([1, Infinity], false), wait([2, 3]), wait([50, 51])];
    expect(recoveries(waits, [10, 20])).toEqual([['f0', 1, true]]);
  });
});

it('a recovery ends exactly at the next fault, and belongs to the later of two that end together', () => {
  expect(recoveries([wait([11, 25])], [10, 20], [15, 20], [25, 30])).toEqual([['f1', 5, true]]);
  expect(recoveries([wait([10, 10.5])], [10, 10])).toEqual([['f0', 0.5, true]]);
  expect(recoveries([wait([9, 11])], [10, 10])).toEqual([['f0', 1, true]]);
  expect(recoveries([refused(21), wait([30, 31])], [10, 20])).toEqual([['f0', 1, true]]);
  expect(recoveries([wait([11, 200])], [10, 20], [150, 160])).toEqual([['f0', 80, false]]);
});

it.each([
  ['never ends', [], { length: 70 * SECOND, isComplete: false }],
  ['ends', [wait([95, 96])], { length: SECOND, isComplete: true }],
])('the slowest recovery, if one request is served before an outage that %s', (_name, later, expected) => {
  const waits = [wait([20, 21]), ...[25, 60, 94].map((at) => wait([at, at + 1], false)), ...later];
  const faults = [{ name: 'crash a', from: 10 * SECOND, until: 20 * SECOND, sides: [] }];
  expect(serviceOf(waits, 100 * SECOND, String, faults)?.recovery).toMatchObject({
    from: 20 * SECOND,
    ...expected,
  });
});

it('an overtaken request waits for a recovery only if it ends within it', () => {
  const during = [wait([1, 20]), wait([2, 30]), wait([5, 10])];
  expect(
    waitsDuring(
      [...during, wait([1, 21]), wait([2, 3]), refused(6), wait([20, 21])],
      10 * SECOND,
      20 * SECOND,
    ),
  ).toEqual(during);
});
