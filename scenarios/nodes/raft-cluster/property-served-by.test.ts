import { expect, it } from 'vitest';
import { propertyServedBy } from './property-served-by.ts';

it.each([
  ['one-leader-per-term', ['election', 'vote-response']],
  ['converges-in-3s', ['beat', 'sync-request']],
  ['warns-when-leaderless', ['leaderless']],
  ['join-rejects-initialised', ['join', 'join-check']],
  [
    undefined,
    ['transferred', 'pre-vote', 'heartbeat', 'repaired', 'leaderless-ended', 'not-leaderless', 'rejoin'],
  ],
])('attributes to %s the timers and messages %j', (property, subjects) => {
  expect(subjects.map(propertyServedBy)).toEqual(subjects.map(() => property));
});
