import { expect, it } from 'vitest';
import { SECOND } from '../../../../sim/index.ts';
import type { ServiceChoices, SystemInput } from '../../../../sim/index.ts';
import { hasPattern, serviceFaults } from '../../../../sim/runs/input/drawn-faults.ts';
import type { StatedFaults } from '../../../../sim/runs/input/drawn-faults.ts';
import { withPowerOutage } from './power-outage.ts';
import { generatedFaults, isolationAt, rangeOf } from '../testing/service-inputs.ts';
import type { ServiceChanges } from '../testing/service-inputs.ts';

const CHAOS = 10 * SECOND;

/** The outages of seeds 1 to 60, each as its faults. */
function outages(writing: readonly string[], stated: StatedFaults = {}, general = ['crash']) {
  const choices = {
    servers: ['a', 'b', 'c', 'app'],
    outageTargets: hasPattern(stated, 'powerOutage') ? writing : [],
    kinds: serviceFaults(stated, false),
    general,
    calibration: null,
  };
  return Array.from({ length: 60 }, (_, at) => {
    const input = { seed: at + 1, plan: { faults: [], requests: [] }, span: { chaos: CHAOS, recovery: 0 } };
    return withPowerOutage(input as object as SystemInput, choices as object as ServiceChoices).plan.faults;
  }).filter((faults) => faults.length > 0);
}

it('a majority of the machines that write, or all, lose power at one instant, and are back before the recovery', () => {
  const found = outages(['a', 'b', 'c', 'client']);

  expect(found).toHaveLength(10);
  expect(new Set(found.map(({ length }) => length))).toEqual(new Set([2, 3]));
  for (const faults of found)
    for (const { at, fault } of faults) {
      expect({ at, kind: fault.kind }).toEqual({ at: faults[0]?.at, kind: 'crash' });
      expect((fault as { node: string }).node).toMatch(/^[abc]$/);
      expect(at + (fault as { for: number }).for).toBeLessThanOrEqual(CHAOS);
    }
});

it.each<[string, readonly string[], StatedFaults]>([
  ['one disk', ['a'], {}],
  ['a list of faults', ['a', 'b'], ['crash']],
  ['no crashes', ['a', 'b'], { except: ['crash'] }],
  ['no outages', ['a', 'b'], { except: ['powerOutage'] }],
])('a system with %s has none', (_name, writing, stated) => {
  expect(outages(writing, stated)).toEqual([]);
});

it('every run has one if it is the only kind of fault', () => {
  expect(outages(['a', 'b'], ['powerOutage'], [])).toHaveLength(60);
});

it.each<[ServiceChanges, number]>([
  [{ general: [] }, 10],
  [{ kinds: [] }, 10],
  [{ calibration: { starts: false } }, 0],
  [{ chaos: 3 * SECOND }, 10],
  [{ chaos: 3 * SECOND - 1 }, 0],
])('a service with %j has one in %d of 60 runs', (changes, count) => {
  expect(generatedFaults(withPowerOutage, changes)).toHaveLength(count);
});

it('a sixth of the seeds that are texts have one', () => {
  expect(generatedFaults(withPowerOutage, { prefix: 'seed', seeds: 600 }).length / 600).toBeCloseTo(1 / 6, 1);
});

it('it comes after 30 % to 90 % of the time in which the service is ready, and lasts up to 3 s', () => {
  const faults = [isolationAt(0), isolationAt(12 * SECOND)];
  const crashes = generatedFaults(withPowerOutage, { kinds: [], general: [], seeds: 400, faults }).flatMap(
    (run) => run.slice(1, -1),
  );
  expect(rangeOf(crashes, 'at')).toEqual([5000, 11_000]);
  expect(rangeOf(crashes, 'for')).toEqual([100, 3000]);
});
