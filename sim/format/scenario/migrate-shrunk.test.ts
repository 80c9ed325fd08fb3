import { expect, it } from 'vitest';
import { migrateShrunk } from './migrate-shrunk.ts';

const migrated = (scenario: object) => migrateShrunk(scenario, (shrunk) => ({ ...shrunk, isMigrated: true }));

const OLD = { name: 'a-shrunk', summary: 'safe as in a, seed 700: b: c', properties: ['safe'] };
const FROZEN = { system: './a.ts', network: {}, disk: {}, duration: 1, recovery: 0 };

it.each([
  ['that states it', { name: 'a', summary: 'b', shrunkWith: { simulator: '1', property: 'safe' } }],
  ['of an older release', OLD],
  ['of an older search', { ...OLD, summary: 'safe, found by a search: b' }],
  ['that was renamed', { ...OLD, name: 'issue-7' }],
  ['that checks all properties now', { ...OLD, properties: 'all' }],
  ['with a new summary', { ...OLD, ...FROZEN, summary: 'a race' }],
])('finds the failure of a file %s', (_name, scenario) => {
  expect(migrated(scenario)).toMatchObject({
    shrunkWith: { version: 2, property: 'safe' },
    isMigrated: true,
  });
});

it.each([
  { summary: 'failover as in production, seed 3' },
  { summary: 'failover as in production, seed 3: it is slow' },
  { summary: 'failover as in production, seed 3: it is slow', properties: ['safe'] },
  { name: 'cluster-shrunk' },
  { name: 'cluster-shrunk', properties: ['safe'], duration: 1, recovery: 0 },
  { ...OLD, generate: ['faults'] },
])('takes %j for a handwritten file, which runs with any seed', (keys) => {
  const scenario = { name: 'mine', summary: 'mine', ...keys };
  expect(migrated(scenario)).toBe(scenario);
});

it('runs a file of the first release with the original seed and the first sixty', () => {
  expect(migrated(OLD).shrunkWith.seeds).toEqual([700, ...[...Array(61).keys()].slice(1)]);
  expect(migrated({ ...OLD, seed: 0 }).shrunkWith).not.toHaveProperty('seeds');
});

it('ignores the name and the summary of a file that states its failure', () => {
  const shrunkWith = { simulator: '1', property: 'other' };
  expect(migrated({ ...OLD, shrunkWith }).shrunkWith).toEqual({ ...shrunkWith, version: 2 });
});

it('leaves a file of the current version as it is', () => {
  const scenario = { ...OLD, shrunkWith: { version: 2, property: 'safe' } };
  expect(migrated(scenario)).toBe(scenario);
});
