import { originalOf } from './mutation.ts';
import type { Mutation } from './mutation.ts';
import type { Outcome } from './try-mutation.ts';

/** A mutation with its outcome. */
export interface Result {
  readonly mutation: Mutation;
  readonly outcome: Outcome;
}

/** Returns a mutation's location, outcome and change. */
export function formatResult({ mutation, outcome }: Result): string {
  const change = `${originalOf(mutation)}  →  ${mutation.replacement}`;
  return `${mutation.file}:${mutation.line}: ${formatOutcome(outcome)}\n    ${change}`;
}

/** Returns the survivors, then the score of each top folder and of all. Outdated mutations do not count. */
export function formatSummary(results: readonly Result[]): string {
  const counted = results.filter(({ outcome }) => outcome.kind !== 'outdated');
  const folderOf = ({ mutation }: Result): string => mutation.file.replace(/\/.*/, '');
  const scoreOf = (folder: string): string =>
    formatScore(
      folder,
      counted.filter((result) => folderOf(result) === folder),
    );
  return [
    ...counted.filter(({ outcome }) => outcome.kind === 'survived').map(formatResult),
    '',
    ...[...new Set(counted.map(folderOf))].map(scoreOf),
    formatScore('all', counted),
  ].join('\n');
}

function formatOutcome(outcome: Outcome): string {
  switch (outcome.kind) {
    case 'caught':
      return `caught by ${outcome.by}`;
    case 'outdated':
      return 'the line has changed';
    case 'survived':
      return outcome.reachedBy === 0
        ? 'survived; no test reaches it'
        : `survived; test files that reach it: ${outcome.reachedBy}, not run: ${outcome.omitted}`;
  }
}

function formatScore(name: string, results: readonly Result[]): string {
  const caught = results.filter(({ outcome }) => outcome.kind === 'caught').length;
  const percent = Math.round((100 * caught) / results.length);
  return `${name.padEnd(12)} ${caught} of ${results.length} caught (${percent} %)`;
}
