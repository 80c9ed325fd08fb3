import { expect, it } from 'vitest';
import {
  baselineOf,
  baselineOutageIn,
  disturbancesIn,
  excessWaitIn,
  hasOutageLike,
  isFarBeyond,
} from './baseline.ts';

const wait = (from: number, until: number, client = 0) => ({
  client,
  from,
  until,
  isServed: until < Infinity,
});
const outcome = (...waits) => ({ waits, end: 1000 });
const USUAL = { start: 40, outage: 10, answer: 20 };
const START = wait(0, 40);

/** Client 1 is served every 10 µs from 100 to 200. */
const STEADY = Array.from({ length: 10 }, (_, n) => wait(100 + 10 * n, 110 + 10 * n, 1));

it('takes the worst start, outage and response of the runs, and counts the start only once', () => {
  const runs = [outcome(START, wait(40, 45)), outcome(wait(0, 30), wait(100, 120), ...STEADY)];

  expect(baselineOf(runs)).toEqual(USUAL);
  expect(baselineOf([outcome(START, wait(40, 45), wait(990, Infinity))])).toEqual({ ...USUAL, answer: 5 });
});

it.each([
  ['start', 0, 60, [], { kind: 'outage', isStart: true }, 21],
  ['outage', 40, 55, [START], { kind: 'outage', isStart: false }, 6],
  ['response', 100, 130, [START, ...STEADY], { kind: 'late', isStart: false }, 31],
])(
  'sees a disturbance in a %s of more than 1.5 times its usual length',
  (_, from, limit, others, kind, excess) => {
    const run = outcome(...others, wait(from, limit + 1, 2));
    const found = disturbancesIn(run, USUAL);

    expect(disturbancesIn(outcome(...others, wait(from, limit, 2)), USUAL)).toEqual([]);
    expect(found).toEqual([{ ...kind, from, until: limit + 1, clients: [2] }]);
    expect(excessWaitIn(run, found[0], USUAL)).toBe(excess);
  },
);

it('lists the longest disturbance first, once, with the clients that really waited', () => {
  const run = outcome(START, wait(100, 200, 3), wait(150, 200, 2), wait(195, 200, 1), wait(700, Infinity));

  expect(disturbancesIn(run, USUAL)).toMatchObject([
    { kind: 'outage', from: 700, until: 1000, clients: [0] },
    { kind: 'outage', from: 100, until: 200, clients: [2, 3] },
  ]);
});

it('finds an outage of a fifth of the run that no fault explains', () => {
  const run = outcome(START, wait(100, 300));

  expect(baselineOutageIn(run, null)).toMatchObject({ from: 100, until: 300 });
  expect(baselineOutageIn(run, { ...USUAL, outage: 200 })).toMatchObject({ from: 100 });
  expect(baselineOutageIn(run, USUAL)).toBeUndefined();
  expect(baselineOutageIn(outcome(START, wait(100, 299)), null)).toBeUndefined();
  expect([300, 301].map((until) => hasOutageLike(run, { from: 0, until }))).toEqual([true, false]);
});

it('needs no more runs without faults if a wait is over six times the usual one', () => {
  expect([220, 221].map((until) => isFarBeyond(outcome(START, wait(100, until)), USUAL))).toEqual([
    false,
    true,
  ]);
  expect([240, 241].map((until) => isFarBeyond(outcome(wait(0, until)), USUAL))).toEqual([false, true]);
});
