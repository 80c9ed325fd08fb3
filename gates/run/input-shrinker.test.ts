import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { SECOND, run } from '../../sim/index.ts';
import { ringSpec } from '../testing/ring-protocol.ts';
import { shrunkBy } from '../shrink/shrunk-by.ts';
import { shrinkInput } from './input-shrinker.ts';

/** An input with the given number of crashes, each of which breaks the ring. */
interface GateInput {
  readonly crashes: number;
}

const spec = ({ crashes }: GateInput): ReturnType<typeof ringSpec> => ({
  ...ringSpec(5),
  plan: {
    faults: Array.from({ length: crashes }, (_, index) => {
      return { at: (index + 1) * SECOND + 7, fault: { kind: 'crash' as const, node: 'a', for: 1_000 } };
    }),
    requests: [],
  },
});

/** Shrinks an input with two crashes, for which the arbitrary always offers these candidates. */
function shrunkWith(...candidates: readonly number[]) {
  const of = shrunkBy(fc.constant({ crashes: 2 }), () =>
    candidates.map((crashes) => ({ value: { crashes } })),
  );
  const first = new fc.Value<GateInput>({ crashes: 2 }, undefined);
  return shrinkInput({ of, spec }, first, run(spec(first.value)), { runs: 100, end: Infinity });
}

it('accepts a smaller input that fails', () => {
  expect(shrunkWith(1).best.input).toEqual({ crashes: 1 });
});

it('rejects a smaller input that passes, and runs it only once', () => {
  expect(shrunkWith(0, 0)).toMatchObject({ best: { input: { crashes: 2 } }, attempts: 1 });
});
