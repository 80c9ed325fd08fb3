import type { VersionState, Violation } from '../../sim/index.ts';

const LABELS: readonly (readonly [VersionState, string])[] = [
  ['old', 'old version'],
  ['next', 'next version'],
  ['migrated', 'migration done'],
  ['migrating', 'migration in progress'],
  ['unmigrated', 'migration not started'],
];

/**
 * Describes the versions that the nodes ran at a violation, such as `old version: a; next version: b, c`.
 * Returns null if there is only one version.
 */
export function formatVersions({ versions }: Pick<Violation, 'versions'>): string | null {
  if (versions === undefined) return null;
  const groups = LABELS.flatMap(([state, label]) => {
    const nodes = Object.keys(versions).filter((node) => versions[node] === state);
    return nodes.length === 0 ? [] : [`${label}: ${nodes.join(', ')}`];
  });
  return groups.join('; ');
}
