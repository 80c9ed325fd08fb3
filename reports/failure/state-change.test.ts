import { expect, it } from 'vitest';
import { formatChange } from './reported-events.ts';

const JOBS = Array.from({ length: 20 }, (_, at) => `job${at}`);

const ID = '46dc9421-0d5a-42c0-acd3-de7485ae2590';
const OTHER = { id: 'other', runs: 0 };
const LONG = 'x'.repeat(50);

it.each([
  [{ job: 0 }, { job: 1 }, 'job becomes 1'],
  [{ at: { work: false, since: 3 } }, { at: { work: true, since: 3 } }, 'at.work becomes true'],
  [[], [1], 'the state becomes [1]'],
  [undefined, { jobs: [] }, 'jobs becomes []'],
  [{ a: 1, b: 1 }, { b: 1 }, 'a is removed'],
  [{}, { a: 1, b: 2, c: 3, d: 4, e: 5 }, 'a becomes 1, b becomes 2, c becomes 3 and 2 more'],
  [{ jobs: [...JOBS, 'old'] }, { jobs: [...JOBS, 'new'] }, 'jobs loses "old", jobs gains "new"'],
  [
    [{ id: ID, runs: 0 }, OTHER],
    [OTHER, { id: ID, runs: 1 }],
    `the state has {"runs":1} in {"id":"${ID.slice(0, 33)}…`,
  ],
  [{ jobs: [{ id: ID }] }, { jobs: [{ id: ID }, OTHER] }, 'jobs gains {"id":"other","runs":0}'],
  [[`${LONG}a`], [`${LONG}b`], `the state changes the end of "${LONG.slice(0, 39)}…`],
  [{ job: 1 }, { job: 1 }, null],
])('describes the state change from %j to %j', (before, after, words) => {
  expect(formatChange(before, after)).toBe(words);
});
