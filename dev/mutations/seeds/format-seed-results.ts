import { originalOf } from '../mutation.ts';
import type { NumberedMutation, SeedOutcome } from './try-with-seeds.ts';

/** A mutation with what the seeds did with it. */
export interface SeedResult extends NumberedMutation {
  readonly outcome: SeedOutcome;
}

const SURVIVORS = ['not reached', 'changed nothing', 'unnoticed'] as const;

/** Returns a mutation's number, location, outcome and change. */
export function formatSeedResult({ number, mutation, outcome }: SeedResult): string {
  const change = `${originalOf(mutation)}  →  ${mutation.replacement}`;
  return `#${number} ${mutation.file}:${mutation.line}: ${formatOutcome(outcome)}\n    ${change}`;
}

/** Returns the survivors by their kind, and then the score. */
export function formatSeedSummary(results: readonly SeedResult[]): string {
  const of = (kind: SeedOutcome['kind']): SeedResult[] =>
    results.filter(({ outcome }) => outcome.kind === kind).sort((a, b) => a.number - b.number);
  const found = of('found').length;
  const percent = Math.round((100 * found) / results.length);
  const survivors = SURVIVORS.map((kind) => `${of(kind).length} ${kind}`).join(', ');
  return [
    ...SURVIVORS.flatMap(of).map(formatSeedResult),
    '',
    `${found} of ${results.length} found (${percent} %); ${survivors}`,
  ].join('\n');
}

function formatOutcome(outcome: SeedOutcome): string {
  if (outcome.kind === 'found') return `found with seed ${outcome.seed} by ${outcome.by}`;
  return outcome.kind === 'unnoticed' ? `unnoticed; runs that differ: ${outcome.runs}` : outcome.kind;
}
