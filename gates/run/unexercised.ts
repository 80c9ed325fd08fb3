import { formatCount } from '../../reports/index.ts';
import type { ProcessTypes } from '../../sim/index.ts';
import type { TrialRunner } from './trial.ts';

/** Returns the error lines for required properties that no run exercised, or null if all were exercised. */
export function unexercisedLines<D, T extends ProcessTypes>(
  ids: readonly string[],
  { exercised, hashes }: TrialRunner<D, T>,
): string[] | null {
  const idle = ids.filter((id) => (exercised.get(id) ?? 0) === 0);
  if (idle.length === 0) return null;
  return [
    `Nothing was violated in ${formatCount(hashes.length, 'run')}, but these properties were never exercised: ${idle.join(', ')}`,
  ];
}
