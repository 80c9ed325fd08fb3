/**
 * Throws an internal error, because an element that an invariant guarantees is absent. It takes the place of a
 * default, as in `times[parent] ?? missing('heap entry')`, and so is only called if Lockstep has a bug.
 *
 * It is not for a state that bad input, a buggy system under test or a shrinker's candidate can reach.
 */
export function missing(what: string): never {
  throw new Error(`impossible state: missing ${what}`);
}
