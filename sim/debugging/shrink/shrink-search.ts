/** A candidate that is known to fail, and how it fails. */
export interface Failing<C, F> {
  readonly candidate: C;
  readonly failure: F;
}

/**
 * A search for a smaller candidate that fails in the same way. The generator yields candidates. For each, the
 * caller passes back the failing candidate (or a variant with other random draws), or null if it passes or
 * fails differently. The generator returns the smallest failing candidate.
 *
 * As a generator, it lets the caller stop after any candidate, and decide how long each may take.
 */
export type Search<C, F> = Generator<C, Failing<C, F>, Failing<C, F> | null>;

/** One shrinking strategy: a function that starts a search from a failing candidate. */
export type Pass<C, F> = (from: Failing<C, F>) => Search<C, F>;

/** Tries the candidates in order, and returns the first that fails. Returns `from` if none does. */
export function* firstOf<C, F>(from: Failing<C, F>, candidates: Iterable<C>): Search<C, F> {
  for (const candidate of candidates) {
    const found = yield candidate;
    if (found !== null) return found;
  }
  return from;
}

/** Returns a pass that runs the given passes in sequence, each starting from the previous result. */
export function inTurn<C, F>(...passes: readonly Pass<C, F>[]): Pass<C, F> {
  return function* (from) {
    let best = from;
    for (const pass of passes) best = yield* pass(best);
    return best;
  };
}

/** Returns a pass that runs `pass`, and then runs `next` only if `pass` made progress. */
export function followedBy<C, F>(pass: Pass<C, F>, next: Pass<C, F>): Pass<C, F> {
  return function* (from) {
    const found = yield* pass(from);
    return found === from ? from : yield* next(found);
  };
}

/** Returns a pass that repeats `pass` until it makes no more progress, or for at most `rounds` rounds. */
export function repeated<C, F>(pass: Pass<C, F>, rounds = Infinity): Pass<C, F> {
  return function* (from) {
    let best = from;
    for (let round = 0; round < rounds; round++) {
      const found = yield* pass(best);
      if (found === best) break;
      best = found;
    }
    return best;
  };
}

/**
 * Returns a pass that retries every passing candidate with the other random draws from `draws` before
 * discarding it. A smaller candidate often has the same bug, but needs different delays to show it.
 */
export function redrawn<C, F>(pass: Pass<C, F>, draws: (candidate: C) => Iterable<C>): Pass<C, F> {
  return function* (from) {
    const search = pass(from);
    let step = search.next();
    while (step.done !== true) {
      let found = yield step.value;
      if (found === null) {
        for (const other of draws(step.value)) {
          found = yield other;
          if (found !== null) break;
        }
      }
      step = search.next(found);
    }
    return step.value;
  };
}

/**
 * Returns a pass that tries the candidates that `of` proposes. When one fails, the pass continues with that
 * one's proposals, from the same position in the list. It ends when a whole list yields no failure.
 */
export function eachTried<C, F>(of: (from: Failing<C, F>) => Iterable<C>): Pass<C, F> {
  return function* (from) {
    let best = from;
    let begin = 0;
    for (;;) {
      let found: Failing<C, F> | null = null;
      let position = 0;
      for (const candidate of of(best)) {
        position += 1;
        if (position <= begin) continue;
        found = yield candidate;
        if (found !== null) break;
      }
      if (found !== null) {
        best = found;
        begin = position - 1;
      } else if (begin > 0) {
        begin = 0;
      } else {
        return best;
      }
    }
  };
}

/** Returns a pass that tries only the candidates that `admits` accepts, given the one at which the pass starts. */
export function restricted<C, F>(pass: Pass<C, F>, admits: (candidate: C, start: C) => boolean): Pass<C, F> {
  return function* (from) {
    const search = pass(from);
    let step = search.next();
    while (step.done !== true)
      step = search.next(admits(step.value, from.candidate) ? yield step.value : null);
    return step.value;
  };
}
