import { describe, expect, it } from 'vitest';
import { SECOND } from '../../clock/micros.ts';
import { FAULT_KINDS } from '../../faults/fault-table.ts';
import type { Fault, TimedFault } from '../../plan/fault-plan.ts';
import { laggingReplicaFaults } from './lagging-replica.ts';
import type { LagChoices } from './lagging-replica.ts';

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
