import { describe, expect, it } from 'vitest';
import { SECOND } from '../../primitives/clock/micros.ts';
import { FAULT_KINDS } from '../../faults/fault-table.ts';
import type { FaultOption } from '../../runs/input/drawn-faults.ts';
import type { Fault, TimedFault } from '../../primitives/plan/fault-plan.ts';
import { withExtremeDraws } from '../../testing/extreme-draws.ts';
import { laggingReplicaFaults } from './lagging-replica.ts';
import type { LagChoices } from './lagging-replica.ts';
import { timeSpansOf } from './testing/time-spans.ts';

const SEEDS = 400;
const CHOICES: LagChoices = { replicas: ['a', 'b', 'c'], faults: FAULT_KINDS, chaos: 60 * SECOND };

/** The faults of all seeds that have a lagging replica. */
function plansOf(choices: Partial<LagChoices> = {}): readonly (readonly TimedFault[])[] {
  return Array.from({ length: SEEDS }, (_, seed) =>
    laggingReplicaFaults(seed, { ...CHOICES, ...choices }),
  ).filter((faults) => faults !== null);
}

function targetOf(fault: Fault | undefined): unknown {
  if (fault === undefined || 'groups' in fault) return null;
  return 'node' in fault ? fault.node : 'link' in fault ? fault.link.to : fault.target;
}

describe('a lagging replica', () => {
  it('is in about a quarter of the runs', () => {
    expect(plansOf().length / SEEDS).toBeCloseTo(0.25, 1);
  });

  it('has all its faults at the start, and then the others are interrupted one time after another', () => {
    const counts = plansOf().map((faults) => {
      const [first] = faults;
      const others = faults.filter(({ fault }) => targetOf(fault) !== targetOf(first?.fault));
      const times = [...new Set(others.map(({ at }) => at))];
      expect(faults.filter((each) => !others.includes(each) && each.at !== first?.at)).toEqual([]);
      for (const { at, fault } of others)
        expect(times.find((later) => later > at) ?? Infinity).toBeGreaterThan(
          at + ('for' in fault ? (fault.for ?? 0) : 0),
        );
      return times.length;
    });

    expect(counts.filter((count) => count >= 2).length / counts.length).toBeGreaterThan(0.8);
  });

  it.each([SECOND, 1_234_567, 60 * SECOND])('leaves no fault or delayed work after %d µs', (chaos) => {
    for (const { at, fault } of plansOf({ chaos }).flat()) {
      const lasts = 'for' in fault ? (fault.for ?? Infinity) : Infinity;
      const end = at + lasts + ('latency' in fault ? fault.latency[1] : 0);
      expect(lasts).toBeGreaterThan(0);
      expect(Number.isInteger(end)).toBe(true);
      expect(end).toBeLessThanOrEqual(chaos);
    }
  });

  it("uses only the system's kinds of fault", () => {
    const kinds = plansOf({ faults: ['clog', 'crash', 'lossy'] }).flatMap((faults) =>
      faults.map(({ fault }) => fault.kind),
    );

    expect([...new Set(kinds)].sort()).toEqual(['clog', 'crash']);
    expect(plansOf({ faults: ['crash', 'isolate'] })).toEqual([]);
    expect(plansOf({ faults: ['diskSlow'] })).toEqual([]);
  });

  it('needs three replicas', () => {
    expect(plansOf({ replicas: ['a', 'b'] })).toEqual([]);
  });
});

// The period is a quarter of the run with the smallest draws, and an eighth with the largest.
it.each<['min' | 'max', FaultOption[], number, string]>([
  [
    'min',
    ['pause'],
    1000,
    'pause c 0+250, pause b 0+1, pause b 126+1, pause b 252+1, pause b 378+1, pause b 504+1, pause b 630+1',
  ],
  [
    'max',
    ['pause'],
    6400,
    'pause a 1600+4800, pause b 2000+800, pause c 2000+800, pause b 4000+800, pause c 4000+800',
  ],
  [
    'max',
    ['clog', 'crash'],
    6400,
    'clog ba 1600+4700, clog ca 1600+4700, crash b 2000+100, crash c 2000+100, crash b 3300+100, crash c 3300+100, crash b 4600+100, crash c 4600+100',
  ],
  [
    'max',
    ['slow', 'isolate'],
    6400,
    'slow a 1600+2400, isolate b 2000+800, isolate c 2000+800, isolate b 4000+800, isolate c 4000+800',
  ],
  ['min', ['pause'], 999, ''],
  ['min', ['slow'], 1000, ''],
  ['min', ['crash'], 1000, ''],
])('with %s draws, times the faults %j of a run of %i ms', (end, faults, chaos, spans) => {
  const drawn = withExtremeDraws(end, [0.25], () =>
    laggingReplicaFaults(1, { replicas: ['a', 'b', 'c'], faults, chaos: 1000 * chaos }),
  );
  expect(timeSpansOf(drawn ?? []).join(', ')).toBe(spans);
});
