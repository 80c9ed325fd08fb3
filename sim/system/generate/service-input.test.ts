import { expect, it } from 'vitest';
import { MILLISECOND, SECOND } from '../../primitives/clock/micros.ts';
import type { Calibration } from '../../runs/input/calibration.ts';
import { withExtremeDraws } from '../../testing/extreme-draws.ts';
import { specOf } from '../../testing/scripted-run.ts';
import type { ConfiguredSystem } from '../definition/configured-system.ts';
import { afterStartup, asService, maxBurst } from './service-input.ts';

const INPUT = {
  profile: { clocks: { driftPpm: 5 } },
  span: { chaos: 60 * SECOND, recovery: 20 * SECOND },
  plan: { faults: [{ at: 1 }], requests: [{ at: 2 }] },
};
const SYSTEM = { names: ['ann', 'server'], requests: { ann: ['read', 'write'] } };

it.each([1, 100, 1000])('sends overlapping requests that a service of %i ms can sustain', (milliseconds) => {
  const serviceTime = milliseconds * MILLISECOND;
  for (let seed = 1; seed <= 30; seed += 1) {
    const { plan, profile } = asService({ ...INPUT, seed }, SYSTEM, { serviceTime });
    const times = plan.requests.map(({ at }) => at);
    // The service takes one request at a time.
    let freeAt = 0;
    const latencies = times.map((at) => (freeAt = Math.max(freeAt, at) + serviceTime) - at);

    expect(times).toEqual(times.toSorted((a, b) => a - b));
    expect(times[1]).toBeLessThanOrEqual(serviceTime / 4);
    expect(Math.max(...latencies)).toBeLessThan(5 * SECOND);
    expect(times.length).toBeGreaterThan(10);
    expect(times.at(-1)).toBeGreaterThanOrEqual(60 * SECOND);
    expect(times.at(-1)).toBeLessThan(70 * SECOND);
    expect([0, 1000, 5000]).toContain(profile.disk.latency[1]);
  }
});

it('limits a burst to half of a timeout, but allows two requests', () => {
  expect([0, 0.1, 10].map((seconds) => maxBurst(seconds * SECOND))).toEqual([2_500_000, 25, 2]);
});

it('delays the plan until the service is ready, and injects no faults if it never starts', () => {
  const after = (starts: boolean) => afterStartup(INPUT, { start: 100, serviceTime: 7, starts });

  expect(after(true).plan).toEqual({ faults: [{ at: 101 }], requests: [{ at: 102 }] });
  expect(after(true).span).toEqual({ ...INPUT.span, chaos: 60 * SECOND + 100 });
  expect(after(false).plan).toEqual({ faults: [], requests: [{ at: 102 }] });
});

// A burst of n requests is followed by a pause of 2 n service times and up to 5 s.
it.each([
  ['min', 802, { 0: 2, 401: 1, 602: 1, 802: 2 }, 0],
  ['max', 6000, { 25: 4, 6025: 4 }, 5000],
  ['max', 6001, { 25: 4, 6000: 12, 6026: 4 }, 5000],
] as const)(
  'with %s draws, sends bursts for %i ms and for half of the recovery',
  (end, chaos, bursts, diskLatency) => {
    const system: Partial<ConfiguredSystem> = { names: ['a'], requests: { a: [0] } };
    const { plan, profile } = withExtremeDraws(end, [], () =>
      asService(
        specOf({ chaos: 1000 * chaos, recovery: 802_000 }),
        system as ConfiguredSystem,
        { serviceTime: 100_000 } as Calibration,
      ),
    );
    expect(plan.requests.map(({ at }) => at / 1000)).toEqual(
      Object.entries(bursts).flatMap(([at, size]) => Array<number>(size).fill(Number(at))),
    );
    expect(profile.disk.latency).toEqual([0, diskLatency]);
  },
);
