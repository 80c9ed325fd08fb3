import { describe, expect, it } from 'vitest';
import { SECOND } from '../../sim/index.ts';
import { ringSpec } from '../testing/ring-protocol.ts';
import type { Ring } from '../testing/ring-protocol.ts';
import { TrialRunner } from './trial.ts';

/**
 * An input with the given number of crashes, each of which breaks the ring, and a name that does not affect
 * the run.
 */
interface GateInput {
  readonly crashes: number;
  readonly name: string;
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

const trials = (canBeReported: (input: GateInput) => boolean): TrialRunner<GateInput, Ring> =>
  new TrialRunner(spec, { budget: 100, canBeReported });

describe('a smaller input during shrinking', () => {
  it('is accepted although it cannot be written to a report, but only until a failing input that can is found', () => {
    const judged = trials(({ name }) => name === 'short');
    expect(judged.passes({ crashes: 4, name: 'too long' })).toBe(false);
    expect(judged.passes({ crashes: 3, name: 'too long' })).toBe(false);
    expect(judged.passes({ crashes: 2, name: 'short' })).toBe(false);
    expect(judged.passes({ crashes: 1, name: 'too long' })).toBe(true);
    expect(judged.outcome()?.best.input).toEqual({ crashes: 2, name: 'short' });
    expect(judged.passes({ crashes: 1, name: 'short' })).toBe(false);
    expect(judged.outcome()?.best.input).toEqual({ crashes: 1, name: 'short' });
  });

  it('is rejected if it passes, and is run only once', () => {
    const judged = trials(() => true);
    expect(judged.passes({ crashes: 2, name: 'short' })).toBe(false);
    expect(judged.passes({ crashes: 0, name: 'short' })).toBe(true);
    expect(judged.passes({ crashes: 0, name: 'short' })).toBe(true);
    expect(judged.outcome()).toMatchObject({ best: { input: { crashes: 2 } }, attempts: 1 });
  });
});
