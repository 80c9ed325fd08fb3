import { firstOf } from './shrink-search.ts';
import type { Failing, Pass, Search } from './shrink-search.ts';

/** A list within a candidate: how it is read, and the candidate with another list in its place. */
export interface ListOf<C, A> {
  read(candidate: C): readonly A[];
  write(candidate: C, items: readonly A[]): C;
}

/**
 * Delta debugging (Zeller's ddmin, without the complements' complements): nothing at all, then without each half, each
 * quarter and so on down to single items. What is left has no item that could be spared, with the same draws.
 */
export function fewerItems<C, F, A>(list: ListOf<C, A>): Pass<C, F> {
  return lessOf(list, () => 1);
}

/** The same down to pieces of a tenth of the list: few tries, for the time when each of them takes long. */
export function farFewerItems<C, F, A>(list: ListOf<C, A>): Pass<C, F> {
  return lessOf(list, (items) => Math.ceil(items / 10));
}

/**
 * Only the last items: one, two, three, five and so on, as long as that is less than half of the list. Late items often suffice for
 * a failure at the end, and then a few tries do what {@link fewerItems} does in many.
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

/** Of so many last items, {@link oneOrTwoItems} tries each and each pair. */
const LAST = 5;

/**
 * One of the last items alone, then two of them, the latest first; nothing for a list of two or fewer. It finds what
 * {@link fewerItems} cannot reach because the failure is lost on the way there.
 */
export function oneOrTwoItems<C, F, A>(list: ListOf<C, A>): Pass<C, F> {
  return function* (from) {
    const items = list.read(from.candidate);
    if (items.length <= 2) return from;
    const late = items.slice(-LAST).toReversed();
    const pairs = late.flatMap((second, index) => late.slice(index + 1).map((first) => [first, second]));
    const few = [...late.map((item) => [item]), ...pairs];
    return yield* firstOf(
      from,
      few.map((kept) => list.write(from.candidate, kept)),
    );
  };
}

function lessOf<C, F, A>(list: ListOf<C, A>, smallestPiece: (items: number) => number): Pass<C, F> {
  return function* (from) {
    const items = list.read(from.candidate);
    const least = smallestPiece(items.length);
    if (items.length === 0) return from;
    const none = yield* firstOf(from, [list.write(from.candidate, [])]);
    if (none !== from) return none;
    let best = from;
    let size = Math.ceil(items.length / 2);
    for (;;) {
      const before = best;
      best = yield* withoutPieces(best, list, size);
      if (size > least) size = Math.max(least, Math.ceil(size / 2));
      // Once the smallest pieces are reached, as often as it helps: one that went may have been another's only use.
      else if (best === before) return best;
    }
  };
}

/** Without each piece of `size` items in turn, the last first: late items explain least of what comes before. */
function* withoutPieces<C, F, A>(from: Failing<C, F>, list: ListOf<C, A>, size: number): Search<C, F> {
  let best = from;
  for (let end = list.read(from.candidate).length; end > 0; end -= size) {
    const items = list.read(best.candidate);
    const left = [...items.slice(0, Math.max(0, end - size)), ...items.slice(end)];
    if (left.length === items.length) continue;
    best = yield* firstOf(best, [list.write(best.candidate, left)]);
  }
  return best;
}
