import { describe, expect, it } from 'vitest';
import { SECOND } from '../../sim/index.ts';
import { ringSpec } from '../testing/ring-protocol.ts';
import { TrialRunner } from './trial.ts';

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

describe('a smaller input during shrinking', () => {
  it('is accepted if it fails', () => {
    const judged = new TrialRunner(spec, { budget: 100 });
    expect(judged.passes({ crashes: 2 })).toBe(false);
    expect(judged.passes({ crashes: 1 })).toBe(false);
    expect(judged.outcome()?.best.input).toEqual({ crashes: 1 });
  });

  it('is rejected if it passes, and is run only once', () => {
    const judged = new TrialRunner(spec, { budget: 100 });
    expect(judged.passes({ crashes: 2 })).toBe(false);
    expect(judged.passes({ crashes: 0 })).toBe(true);
    expect(judged.passes({ crashes: 0 })).toBe(true);
    expect(judged.outcome()).toMatchObject({ best: { input: { crashes: 2 } }, attempts: 1 });
  });
});
