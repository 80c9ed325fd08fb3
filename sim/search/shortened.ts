import type { EventOrder } from '../primitives/plan/event-order.ts';
import { inputShrinker } from '../debugging/shrink/simplify-input.ts';
import type { SystemInput } from '../runs/input/system-input.ts';
import { SearchError } from './search-error.ts';
import type { Violation } from '../checks/property/violation.ts';

/**
 * Replays the path that a search found in a real world, and removes steps as long as the same property is
 * violated.
 *
 * @throws {SearchError} if the replay shows no violation
 */
export function shortened(
  input: SystemInput,
  violationOf: (input: SystemInput) => Violation | null,
): EventOrder {
  const failure = violationOf(input);
  if (failure === null)
    throw new SearchError(
      'the search has found a violation that a run of the same steps does not show',
      true,
    );
  const shrinker = inputShrinker({ candidate: input, failure });
  for (let { next } = shrinker; next !== null; { next } = shrinker) {
    const found = violationOf(next);
    shrinker.tell(found?.property === failure.property ? found : null);
  }
  return shrinker.best.candidate.order ?? [];
}
