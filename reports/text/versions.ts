import type { VersionState, Violation } from '../../sim/index.ts';

const WORDS: readonly (readonly [VersionState, string])[] = [
  ['old', 'old version'],
  ['next', 'next version'],
  ['migrated', 'migration done'],
  ['migrating', 'migration in progress'],
  ['unmigrated', 'migration not started'],
];

/** What the nodes ran when a property was violated: `old version: a; next version: b, c`. Null: they have one version. */
export function formatVersions({ versions }: Pick<Violation, 'versions'>): string | null {
  if (versions === undefined) return null;
  const groups = WORDS.flatMap(([state, words]) => {
    const nodes = Object.keys(versions).filter((node) => versions[node] === state);
    return nodes.length === 0 ? [] : [`${words}: ${nodes.join(', ')}`];
  });
  return groups.join('; ');
}
