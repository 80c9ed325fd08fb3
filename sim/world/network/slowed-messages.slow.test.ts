import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { MILLISECOND, SECOND } from '../../primitives/clock/micros.ts';
import type { Fault } from '../../primitives/plan/fault-plan.ts';
import { worldFidelity } from '../../checks/fidelity/world-fidelity.ts';
import { chatterScript } from '../../testing/chatter-script.ts';
import { deliveries, runScripted, specOf } from '../../testing/scripted-run.ts';
import type { ScriptedRun } from '../../testing/scripted-run.ts';
import { run } from '../run.ts';

const HOUR = 3_600 * SECOND;
const link = { from: 'a', to: 'b' };
const stuck = { kind: 'slow', target: link, latency: [HOUR, HOUR] } as const;

/**
 * Returns the messages that `b` receives from `a`: the arrival time, and the number of the 10 ms interval in
 * which each was sent.
 */
function heard(setup: ScriptedRun): (readonly [at: number, word: number])[] {
  const all = deliveries(runScripted({ script: chatterScript, recovery: SECOND, ...setup }), 'word');
  return all.flatMap(([at, to, , word]) => (to === 'b' ? [[at / MILLISECOND, word] as const] : []));
}

describe('a FIFO link', () => {
  const fifo: ScriptedRun = { network: { order: 'fifo', latency: [2_000, 5_000] } };

  it.each<[string, number, NonNullable<ScriptedRun['faults']>]>([
    ['its end', 700, [[500_000, { ...stuck, for: 200_000 }]]],
    [
      'heal',
      700,
      [
        [500_000, stuck],
        [700_000, { kind: 'heal', target: link }],
      ],
    ],
    ['the recovery', 1_000, [[500_000, stuck]]],
    [
      'its end within a clog',
      800,
      [
        [500_000, { ...stuck, for: 200_000 }],
        [600_000, { kind: 'clog', link, for: 200_000 }],
      ],
    ],
  ])('delivers all slowed messages in order, within its normal delay after %s', (_name, end, faults) => {
    const words = heard({ ...fifo, faults });
    const late = words.filter(([at]) => at > 506 && at <= end + 5);
    expect(late.length).toBeGreaterThanOrEqual((end - 500) / 10 - 1);
    expect(late.every(([at]) => at >= (end === 800 ? 700 : end))).toBe(true);
    const numbers = words.map(([, word]) => word);
    expect(numbers).toEqual(numbers.map((_, at) => (numbers[0] ?? 0) + at));
  });

  it('does not wait for messages that a cut has lost', () => {
    const faults: NonNullable<ScriptedRun['faults']> = [
      [500_000, stuck],
      [600_000, { kind: 'cut', link, for: 50_000 }],
      [640_000, { kind: 'heal', target: link }],
    ];
    const words = heard({ ...fifo, faults });
    expect(words.filter(([at]) => at > 506 && at < 656)).toHaveLength(2);
  });

  it('sends queued messages no sooner than the bandwidth allows', () => {
    const network = { order: 'fifo', latency: [1_000, 1_000], bandwidth: 1_000 } as const;
    const faults: NonNullable<ScriptedRun['faults']> = [[100_000, { ...stuck, for: 200_000 }]];
    const words = heard({ network, sizeOf: () => 20, faults });
    // Each message takes 20 ms, so about 15 have left at 300 ms, and the others follow one by one.
    expect(words.filter(([at]) => at > 300 && at <= 301).length).toBeLessThan(12);
    expect(words.filter(([at]) => at > 301 && at <= 402)).toHaveLength(5);
  });

  it('keeps order and time under any faults', async () => {
    const faults = fc.array(
      fc.tuple(
        fc.integer({ min: 0, max: 900_000 }),
        fc.oneof(
          fc.record({
            kind: fc.constant('slow' as const),
            target: fc.constant(link),
            latency: fc.constantFrom([100, 200] as const, [50_000, 90_000] as const, [HOUR, HOUR] as const),
            for: fc.integer({ min: 1, max: 400_000 }),
          }),
          fc.record({
            kind: fc.constantFrom('clog' as const, 'cut' as const),
            link: fc.constant(link),
            for: fc.integer({ min: 1, max: 100_000 }),
          }),
          fc.constant<Fault>({ kind: 'heal', target: link }),
        ),
      ),
      { maxLength: 6 },
    );
    await fc.assert(
      fc.property(faults, fc.integer({ min: 0, max: 99 }), (struck, seed) => {
        const network = { order: 'fifo', latency: [2_000, 40_000] } as const;
        const spec = specOf({ script: chatterScript, recovery: SECOND, network, faults: struck, seed });
        expect(run({ ...spec, families: [worldFidelity(spec.profile)] }).violation).toBe(null);
      }),
      { numRuns: 300, seed: 1 },
    );
  });
});

describe('a link that reorders', () => {
  it('delivers slowed messages at their original time, and the others on time', () => {
    const slow = { ...stuck, latency: [800_000, 800_000], for: 100_000 } as const;
    const words = heard({ network: { latency: [1_000, 1_000] }, faults: [[500_000, slow]] });
    const within = (from: number): number => words.filter(([at]) => at > from - 5 && at < from + 95).length;
    expect([500, 600, 1_200, 1_300, 1_400].map(within)).toEqual([0, 10, 10, 20, 10]);
  });
});
