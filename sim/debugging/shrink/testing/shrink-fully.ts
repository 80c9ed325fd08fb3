import type { Pass } from '../shrink-search.ts';
import { Shrinker } from '../shrinker.ts';

/** The result of a complete shrink search: the smallest candidate, and all candidates that were tried. */
interface ShrinkOutcome<C> {
  readonly best: C;
  readonly tried: readonly C[];
}

/** Runs a shrink search to completion. `fails` returns a candidate's failure, or null if it passes. */
export function shrinkFully<C, F>(
  start: C,
  pass: Pass<C, F>,
  fails: (candidate: C) => F | null,
): ShrinkOutcome<C> {
  const failure = fails(start);
  if (failure === null) throw new Error('what is to be shrunk does not fail');
  const tried: C[] = [];
  const shrinker = new Shrinker({ candidate: start, failure }, pass, (candidate) =>
    JSON.stringify(candidate),
  );
  for (let next = shrinker.next; next !== null; next = shrinker.next) {
    tried.push(next);
    shrinker.tell(fails(next));
  }
  return { best: shrinker.best.candidate, tried };
}
