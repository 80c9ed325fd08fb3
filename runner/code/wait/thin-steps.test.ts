import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { countOf, thinSteps } from './thin-steps.ts';

const RETENTION = { latest: 3, following: 2, alike: 2 };

const runs = fc
  .array(fc.record({ node: fc.constantFrom('a', 'b'), signature: fc.constantFrom('x', 'y') }), {
    minLength: 1,
    size: 'medium',
  })
  .chain((kinds) =>
    fc.record({
      steps: fc.constant(kinds.map((kind, n) => ({ ...kind, n, count: 1 }))),
      start: fc.nat(kinds.length - 1),
    }),
  );

it('keeps the number of the steps of each kind, both before the wait and in it', async () => {
  await fc.assert(
    fc.property(runs, ({ steps, start }) => {
      const thinned = thinSteps(steps, null, ({ n }) => n >= start, RETENTION).steps;
      const keyOf = ({ n, node, signature }: (typeof steps)[number]) => `${n >= start} ${node} ${signature}`;
      const countsIn = (some: typeof steps) =>
        steps.map((step) => countOf(some.filter((each) => keyOf(each) === keyOf(step))));
      expect(countsIn(thinned)).toEqual(countsIn(steps));
    }),
    { seed: 1, numRuns: 40 },
  );
});

it('names the first step after the request that it has dropped', async () => {
  await fc.assert(
    fc.property(runs, ({ steps, start }) => {
      const thinned = thinSteps(steps, steps[start], ({ n }) => n >= start, RETENTION);
      const dropped = steps.slice(start).find(({ n }) => thinned.steps.every((kept) => kept.n !== n));
      expect(thinned.firstDropped).toBe(dropped?.n ?? Infinity);
    }),
    { seed: 1, numRuns: 40 },
  );
});
