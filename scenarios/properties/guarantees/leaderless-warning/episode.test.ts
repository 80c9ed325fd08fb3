import { expect, it } from 'vitest';
import { EpisodeModel } from './episode.ts';

it.each([
  [9, { since: 0, hasFlapped: true, reportedLevels: 1, ended: [] }],
  [
    10,
    { since: 10, hasFlapped: false, reportedLevels: 0, ended: [{ since: 0, length: 0, level: 'warning' }] },
  ],
])('judges a leader that stays for %d of 10 µs', (stays, expected) => {
  const episodes = new EpisodeModel(10);
  for (const at of [0, 0]) episodes.onLeaderLost(at);
  expect(episodes.hasFlapped).toBe(false);
  episodes.reportedLevels = 1;
  for (const at of [0, 5]) episodes.onLeaderKnown(at);
  expect(episodes.isLeaderless).toBe(false);
  episodes.onLeaderLost(stays);
  episodes.settle(99);
  expect(episodes).toMatchObject(expected);
  episodes.leave();
  expect(episodes.isLeaderless).toBe(false);
  expect(episodes.hasFlapped).toBe(false);
});
