import { expect, it } from 'vitest';
import { streams } from '../../../sim/index.ts';
import type { ScenarioAction } from '../../input/file/scenario.ts';
import { separateRoles } from './role-partitions.ts';

const episodes = Array.from(
  { length: 100 },
  (_, seed) => separateRoles(streams(seed).stream('roles')).actions,
);

const rolesIn = (actions: readonly ScenarioAction[]) =>
  actions.flatMap((action) =>
    'fault' in action && action.fault.kind === 'partition' ? action.fault.groups.flat() : [],
  );

it('separates every pair of roles, or none', () => {
  const pairs = episodes.map((actions) => rolesIn(actions).toSorted().join(' '));
  expect([...new Set(pairs)].toSorted()).toEqual([
    '',
    '@follower @follower',
    '@follower @leader',
    '@follower @learner',
    '@leader @learner',
    '@learner @learner',
  ]);
});

it('demotes a voter for each learner that it needs, and promotes as many afterwards', () => {
  for (const actions of episodes.filter(({ length }) => length > 0)) {
    const learners = rolesIn(actions).filter((role) => role === '@learner');
    const steps = actions.map((action) => ('fault' in action ? action.fault : action.operator).kind);
    expect(steps).toEqual([...learners.map(() => 'demote'), 'partition', ...learners.map(() => 'promote')]);
  }
});
