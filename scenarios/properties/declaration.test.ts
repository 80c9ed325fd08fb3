import { expect, it } from 'vitest';
import type { PropertyTier } from '../../sim/index.ts';
import { GROUPS } from '../input/file/exercise.ts';
import { ALL_PROPERTIES } from '../system/known-properties.ts';

const inTier = (wanted: PropertyTier) => ALL_PROPERTIES.filter(({ tier }) => tier === wanted);

it('the tier "documented" has the four properties of the design card', () => {
  expect(
    inTier('documented')
      .map(({ id }) => id)
      .toSorted(),
  ).toEqual(['converges-in-3s', 'join-rejects-initialised', 'one-leader-per-term', 'warns-when-leaderless']);
});

it('no property has the name of a group', () => {
  expect(ALL_PROPERTIES.filter(({ id }) => GROUPS.includes(id))).toEqual([]);
});
