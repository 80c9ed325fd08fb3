import { describe, expect, it } from 'vitest';
import { SECOND } from '../../primitives/clock/micros.ts';
import { faultBefore, slowRecoveries } from './outage-fault.ts';

const span = (from: number, until: number) => ({ from: from * SECOND, until: until * SECOND });

/**
 * Returns the name of the fault before an outage from 10 s to 30 s, and the seconds by which the outage
 * outlasted it.
 */
function before(faults: Readonly<Record<string, readonly [from: number, until: number]>>) {
  const periods = Object.entries(faults).map(([name, times]) => ({ name, ...span(...times) }));
  const fault = faultBefore(span(10, 30), periods);
  return fault && [fault.name, fault.outlastedBy / SECOND];
}

describe('the fault before an outage', () => {
  it('is undefined if all faults come later', () => {
    expect(before({ later: [30, 40] })).toBeUndefined();
  });

  it('is the one that ended before the longest period without an active fault', () => {
    expect(before({ first: [9, 11] })).toEqual(['first', 19]);
    expect(before({ first: [9, 11], late: [27, 28] })).toEqual(['first', 16]);
    expect(before({ long: [5, 20], within: [9, 11] })).toEqual(['long', 10]);
  });

  it('does not count the time before the outage as outlasting it', () => {
    expect(before({ early: [1, 2] })).toEqual(['early', 20]);
  });

  it('is the one that began closest to it, if a fault was active throughout', () => {
    expect(before({ old: [1, Infinity], close: [9, 31] })).toEqual(['close', 0]);
  });

  it('can begin just after a request that it delays', () => {
    expect(before({ early: [1, 2], delaying: [10.5, 30] })).toEqual(['delaying', 0]);
  });
});

it.each([
  [[], 0],
  [[20], 16],
])(
  'an outage between two resets, with further failures at %j, outlasts the first by %i s',
  (others, seconds) => {
    const at = (time: number) => ({ name: 'reset db', from: time * SECOND, until: time * SECOND + 1 });
    const outage = { from: 10 * SECOND, until: 26.1 * SECOND };
    const { outlastedBy = NaN } = faultBefore(outage, [10, 26].map(at), [10, ...others, 26].map(at)) ?? {};
    expect(Math.round(outlastedBy / SECOND)).toBe(seconds);
  },
);

it('a warning describes the worst of the outages that outlasted their faults by 10 s', () => {
  const outage = (seconds: number) => ({
    from: 0,
    length: 60 * SECOND,
    fault: { name: 'crash db', at: 5 * SECOND, outlastedBy: seconds * SECOND },
  });
  expect(slowRecoveries([outage(9.9), { from: 0, length: 60 * SECOND }])).toEqual([]);
  expect(slowRecoveries([outage(10), outage(23.5)])).toMatchObject([
    { text: 'an outage that began at 0:00 went on for 23 s while no fault was active', times: 2 },
  ]);
});

it.each<[Parameters<typeof before>[0], string, number]>([
  [{ a: [1, 10], b: [10.5, 30] }, 'b', 0],
  [{ a: [1, 10], b: [11, 30] }, 'a', 1],
  [{ a: [1, 11], b: [11.5, 30] }, 'a', 0.5],
  [{ a: [1, 12], b: [2, 12] }, 'b', 18],
  [{ a: [1, 30], b: [9, 10], c: [25, 30] }, 'a', 0],
  [{ a: [1, 15], b: [20, 25] }, 'a', 5],
])('of the faults %j, an outage follows %s', (faults, ...expected) => {
  expect(before(faults)).toEqual(expected);
});

it('a silent connection gets no warning about a slow recovery', () => {
  expect(
    slowRecoveries([
      { from: 0, length: 60 * SECOND, fault: { name: 'blackhole db', at: 0, outlastedBy: 60 * SECOND } },
    ]),
  ).toEqual([]);
});
