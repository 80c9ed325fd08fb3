import { expect, it } from 'vitest';
import { SECOND } from '../../../sim/index.ts';
import {
  UPGRADE,
  generatedFaults,
  generatedInputs,
  isolationAt,
  rangeOf,
} from '../testing/service-inputs.ts';
import type { ServiceChanges } from '../testing/service-inputs.ts';
import { withLongOutage } from './long-outage.ts';

const choices = { hasFinalFaults: true, chaos: 62 * SECOND } as const;

it('keeps a database stopped for over 20 s in a sixth of the seeds, and starts it before the faults end', () => {
  const plans = generatedFaults(withLongOutage, choices);
  expect(plans).toHaveLength(10);
  const faults = plans.flat();
  const stop = { kind: 'crash', node: 'db', stays: 'down' };
  for (const { at, fault } of faults) expect(fault).toMatchObject({ ...stop, for: 59 * SECOND - at });
  expect(new Set(faults.map(({ fault }) => 'signal' in fault && fault.signal))).toEqual(
    new Set(['SIGTERM', 'SIGKILL']),
  );
  expect(rangeOf(faults, 'for')[0]).toBeGreaterThan(20_000);
});

it('removes the later faults, but no step of a deployment', () => {
  const late = { ...UPGRADE, at: 60 * SECOND };
  const faults = [isolationAt(3 * SECOND), isolationAt(59.5 * SECOND), late];
  const kept = generatedInputs(withLongOutage, { ...choices, faults })[1]?.plan.faults;
  expect(kept?.filter(({ fault }) => fault.kind !== 'crash')).toEqual([faults[0], late]);
});

it.each<ServiceChanges>([
  { hasFinalFaults: false },
  { kinds: ['reset'] },
  { databases: [] },
  { calibration: { starts: false } },
])('adds nothing with %j', (changes) => {
  expect(generatedFaults(withLongOutage, { ...choices, ...changes })).toEqual([]);
});
