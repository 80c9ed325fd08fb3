import * as fc from 'fast-check';
import { xorshift128plus } from 'pure-rand/generator/xorshift128plus';

/*
 * Gates call the methods of an arbitrary themselves. fast-check 5 has only an asynchronous runner, and a gate inside a
 * test must have its verdict when it returns.
 */

type Source = ReturnType<typeof xorshift128plus>;

/** Whether a value is an arbitrary, of any copy of fast-check. */
export function isArbitrary(value: unknown): boolean {
  return typeof value === 'object' && value !== null && 'generate' in value && 'shrink' in value;
}

/** Yields the values of an arbitrary for a 32-bit seed, without end. As in fast-check, early ones are more often extreme. */
export function* drawnValues<D>(arbitrary: fc.Arbitrary<D>, seed: number): Generator<fc.Value<D>, never> {
  const source = xorshift128plus(seed);
  for (let number = 1; ; number += 1) {
    source.jump();
    yield arbitrary.generate(new fc.Random(forAllVersions(source.clone())), 1 + String(number).length);
  }
}

/** Yields smaller and smaller candidates for a failing value. Pass `next` whether the last one fails too. */
export function* smallerValues<D>(
  arbitrary: fc.Arbitrary<D>,
  failing: fc.Value<D>,
): Generator<D, void, boolean> {
  let best: fc.Value<D> | null = failing;
  while (best !== null) {
    const candidates: Iterable<fc.Value<D>> = arbitrary.shrink(best.value_, best.context);
    best = null;
    for (const candidate of candidates) {
      if (!(yield candidate.value)) continue;
      best = candidate;
      break;
    }
  }
}

/** Adds the names under which fast-check 3 and early versions of 4 call a generator. */
function forAllVersions(source: Source): Source & { unsafeNext(): number; unsafeJump(): void } {
  const next = (): number => source.next();
  const jump = (): void => source.jump();
  return {
    next,
    jump,
    unsafeNext: next,
    unsafeJump: jump,
    getState: () => source.getState(),
    clone: () => forAllVersions(source.clone()),
  };
}
