import { firstOf } from './shrink-search.ts';
import type { Failing, Pass, Search } from './shrink-search.ts';

/**
 * A lens for a list within a candidate: `read` extracts it, and `write` returns the candidate with a new
 * list.
 */
export interface ListOf<C, A> {
  read(candidate: C): readonly A[];
  write(candidate: C, items: readonly A[]): C;
}

/**
 * Returns a pass that removes items from a list by delta debugging (a simplified form of Zeller's ddmin). It
 * tries the empty list, and then removes each half, each quarter, and so on down to single items. With the
 * same random draws, no single item of the result can be removed.
 */
export function fewerItems<C, F, A>(list: ListOf<C, A>): Pass<C, F> {
  return deltaDebug(list, () => 1);
}

/**
 * Like {@link fewerItems}, but stops at chunks of a tenth of the list. It needs few attempts, which helps
 * while each run is still slow.
 */
export function farFewerItems<C, F, A>(list: ListOf<C, A>): Pass<C, F> {
  return deltaDebug(list, (items) => Math.ceil(items / 10));
}

/**
 * Returns a pass that tries only the last 1, 2, 3, 5, … items, up to half of the list. Late items often
 * suffice for a failure at the end, and a few attempts then achieve what {@link fewerItems} needs many for.
 */
export function lastItems<C, F, A>(list: ListOf<C, A>): Pass<C, F> {
  return function* (from) {
    const items = list.read(from.candidate);
    const candidates: C[] = [];
    for (let [count, next] = [1, 2]; 2 * count < items.length; [count, next] = [next, count + next])
      candidates.push(list.write(from.candidate, items.slice(-count)));
    return yield* firstOf(from, candidates);
  };
}

/** The number of trailing items from which {@link oneOrTwoItems} tries singles and pairs. */
const TAIL_LENGTH = 5;

/**
 * Returns a pass that tries each of the last items alone, and then each pair of them, the latest first. It
 * skips lists of up to two items. It finds results that {@link fewerItems} cannot reach because the
 * intermediate lists pass.
 */
export function oneOrTwoItems<C, F, A>(list: ListOf<C, A>): Pass<C, F> {
  return function* (from) {
    const items = list.read(from.candidate);
    if (items.length <= 2) return from;
    const late = items.slice(-TAIL_LENGTH).toReversed();
    const pairs = late.flatMap((second, index) => late.slice(index + 1).map((first) => [first, second]));
    const few = [...late.map((item) => [item]), ...pairs];
    return yield* firstOf(
      from,
      few.map((kept) => list.write(from.candidate, kept)),
    );
  };
}

function deltaDebug<C, F, A>(list: ListOf<C, A>, minChunkOf: (items: number) => number): Pass<C, F> {
  return function* (from) {
    const items = list.read(from.candidate);
    const minChunk = minChunkOf(items.length);
    if (items.length === 0) return from;
    const none = yield* firstOf(from, [list.write(from.candidate, [])]);
    if (none !== from) return none;
    let best = from;
    let size = Math.ceil(items.length / 2);
    for (;;) {
      const before = best;
      best = yield* removeChunks(best, list, size);
      if (size > minChunk) size = Math.max(minChunk, Math.ceil(size / 2));
      // Repeat at the smallest size while it helps: removing one item may make another unnecessary.
      else if (best === before) return best;
    }
  };
}

/**
 * Tries removing each chunk of `size` items, the last first, because earlier events cannot depend on later
 * items.
 */
function* removeChunks<C, F, A>(from: Failing<C, F>, list: ListOf<C, A>, size: number): Search<C, F> {
  let best = from;
  for (let end = list.read(from.candidate).length; end > 0; end -= size) {
    const items = list.read(best.candidate);
    const left = [...items.slice(0, Math.max(0, end - size)), ...items.slice(end)];
    if (left.length === items.length) continue;
    best = yield* firstOf(best, [list.write(best.candidate, left)]);
  }
  return best;
}
