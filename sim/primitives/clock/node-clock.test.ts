import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { NodeClock } from './node-clock.ts';

const ppm = fc.integer({ min: -10_000, max: 10_000 });
const time = fc.integer({ min: 0, max: 2 ** 40 });

describe("a node's clock", () => {
  it('reads true time plus its offset when it has no drift', () => {
    const clock = new NodeClock(1_000, 0);
    expect(clock.read(0)).toBe(1_000);
    expect(clock.read(5)).toBe(1_005);
    expect(clock.trueTimeOf(1_005)).toBe(5);
  });

  it('gains or loses one microsecond a second for each ppm of drift', () => {
    expect(new NodeClock(0, 500).read(1_000_000)).toBe(1_000_500);
    expect(new NodeClock(0, -500).read(1_000_000)).toBe(999_500);
  });

  it('does not advance while it is stopped, and resumes at its current rate', () => {
    const clock = new NodeClock(0, 0);
    clock.stop(100, 300);
    expect([100, 299, 300, 310].map((at) => clock.read(at))).toEqual([100, 100, 100, 110]);
    expect(clock.isStopped(299)).toBe(true);
    expect(clock.isStopped(300)).toBe(false);
    expect(clock.trueTimeOf(100)).toBe(300);
    expect(clock.trueTimeOf(105)).toBe(305);
    clock.setPpm(200, 10_000);
    expect(clock.read(299)).toBe(100);
    expect(clock.read(400)).toBe(201);
    clock.stop(250, 250);
    expect(clock.read(250)).toBe(100);
    expect(clock.read(350)).toBe(201);
  });

  it('is monotonic, even across rate changes', async () => {
    await fc.assert(
      fc.property(
        time,
        fc.array(fc.tuple(fc.integer({ min: 0, max: 100_000 }), fc.option(ppm)), { maxLength: 30 }),
        (offset, walk) => {
          const clock = new NodeClock(offset, 0);
          let now = 0;
          let shown = clock.read(0);
          for (const [after, rate] of walk) {
            now += after;
            const next = clock.read(now);
            expect(next).toBeGreaterThanOrEqual(shown);
            // The clock is continuous: it gains at most 1 % of the elapsed time.
            expect(Math.abs(next - shown - after)).toBeLessThanOrEqual(after / 100 + 1);
            if (rate !== null) {
              clock.setPpm(now, rate);
              expect(clock.read(now)).toBe(next);
            }
            shown = next;
          }
        },
      ),
      { seed: 1 },
    );
  });

  it('computes the earliest true time at which it reaches a reading', async () => {
    await fc.assert(
      fc.property(ppm, time, fc.integer({ min: 1, max: 2 ** 36 }), (rate, offset, ahead) => {
        const clock = new NodeClock(offset, rate);
        const local = clock.read(0) + ahead;
        const at = clock.trueTimeOf(local);
        expect(clock.read(at)).toBeGreaterThanOrEqual(local);
        expect(clock.read(at - 1)).toBeLessThan(local);
      }),
      { seed: 1 },
    );
  });
});
