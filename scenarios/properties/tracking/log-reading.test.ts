import { expect, it } from 'vitest';
import { configurationsIn, inheritedBacklog, settledConfiguration } from './log-reading.ts';
import {
  asLeader,
  configure,
  follower,
  noop,
  preparedDisk,
  voters,
  withEntries,
} from '../testing/builders.ts';

const image = withEntries(preparedDisk(0), configure(1, voters(4)), noop(1), configure(1, voters(5)));

it('finds all configurations, and the latest one that is known to be committed', () => {
  expect(configurationsIn(image).map(({ index }) => index)).toEqual([1, 2, 4]);
  expect(
    [0, 2, 3, 4].map((settled) => settledConfiguration({ raft: follower(0, image), settled }).index),
  ).toEqual([1, 2, 2, 4]);
});

it("measures a majority's progress towards a new leader's first entry", () => {
  const backlog = (match: number[], firstIndex = 4) =>
    inheritedBacklog(asLeader(follower(0, image), [0, ...match], { firstIndex }));
  expect({
    majorityBehind: backlog([2, 0, 3, 1]),
    majorityCaughtUp: backlog([4, 0, 4, 1]),
    entryNotAppended: backlog([2, 0, 3, 1], 5),
  }).toEqual({ majorityBehind: 2, majorityCaughtUp: null, entryNotAppended: null });
});
