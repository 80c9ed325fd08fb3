import { expect, it } from 'vitest';
import { shareDone, workStatus } from './work-status.ts';

it.each([
  [null, null, 0],
  [40, null, 0.25],
  [40, 2000, 0.5],
  [5, 2000, 1],
])('after 10 of %s parts and 1000 of %s ms, the share is %d', (total, forMs, share) => {
  expect(shareDone({ done: 10, elapsedMs: 1000, total, forMs })).toBe(share);
});

it.each([
  [{ statesSeen: { seen: 0, states: 0 } }, 0, true, 'no failures'],
  [{ failures: 1, failuresBy: [['a', 1]] }, 0.25, false, '1 failure (a 1), 6 s left'],
  [
    { failures: 4, failuresBy: Object.entries({ a: 2, b: 1, c: 1 }) },
    0.5,
    true,
    '4 failures (a 2, b 1, 1 more), at most 2 s left',
  ],
  [
    { workers: 2, virtualMs: 3000, statesSeen: { seen: 1, states: 2 } },
    0,
    false,
    '2 workers, 3 s of virtual time, no failures, 1 of 2 situations of interest reached',
  ],
] as const)('describes work with %j', (changes, share, atMost, rest) => {
  const work = { done: 400, failures: 0, elapsedMs: 2000, ...changes };
  expect([null, 800].map((total) => workStatus(work, share, { total, what: 'runs', atMost }))).toEqual([
    `400 runs, 200/s, ${rest}`,
    `400 of 800 runs, 200/s, ${rest}`,
  ]);
});
