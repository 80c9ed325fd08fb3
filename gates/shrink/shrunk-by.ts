import * as fc from 'fast-check';

/** A shrinking candidate, with the context that further shrinking needs if it fails. */
export interface Simpler<A> {
  readonly value: A;
  /** Plain data that is passed back when this value is shrunk further. */
  readonly context?: unknown;
}

/**
 * Yields the shrinking candidates of a value, the simplest first. Each must be strictly simpler, so that
 * shrinking terminates.
 */
type Simplify<A> = (value: A, context: unknown) => Iterable<Simpler<A>>;

/**
 * Returns an arbitrary that generates like `arbitrary`, but shrinks with `simplify`. Shrinking depends only
 * on the value, so that hand-written examples shrink too.
 */
export function shrunkBy<A>(arbitrary: fc.Arbitrary<A>, simplify: Simplify<A>): fc.Arbitrary<A> {
  return new ShrunkBy(arbitrary, simplify);
}

class ShrunkBy<A> extends fc.Arbitrary<A> {
  private readonly arbitrary: fc.Arbitrary<A>;
  private readonly simplify: Simplify<A>;

  constructor(arbitrary: fc.Arbitrary<A>, simplify: Simplify<A>) {
    super();
    this.arbitrary = arbitrary;
    this.simplify = simplify;
  }

  override generate(random: fc.Random, biasFactor: number | undefined): fc.Value<A> {
    return new fc.Value(this.arbitrary.generate(random, biasFactor).value, undefined);
  }

  override canShrinkWithoutContext(_value: unknown): _value is A {
    return true;
  }

  override shrink(value: A, context: unknown): IteratorObject<fc.Value<A>> {
    const candidates = this.candidates(value, context);
    // Before version 5, fast-check uses its own streams in place of the language's iterators.
    const { stream } = fc as { stream?: (values: typeof candidates) => typeof candidates };
    return stream?.(candidates) ?? candidates;
  }

  private *candidates(value: A, context: unknown): Generator<fc.Value<A>, void> {
    for (const simpler of this.simplify(value, context)) yield new fc.Value(simpler.value, simpler.context);
  }
}
