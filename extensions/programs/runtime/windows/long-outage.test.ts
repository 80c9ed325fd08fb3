import { expect, it } from 'vitest';
import { SECOND } from '../../../../sim/index.ts';
import type { TimedFault } from '../../../../sim/index.ts';
import {
  UPGRADE,
  generatedFaults,
  generatedInputs,
  isolationAt,
  rangeOf,
} from '../testing/service-inputs.ts';
import type { ServiceChanges } from '../testing/service-inputs.ts';
import { withLongOutage } from './long-outage.ts';

const choices = { hasLongOutages: true, chaos: 62 * SECOND } as const;
const endOf = ({ at, fault }: TimedFault): number => at + ('for' in fault ? (fault.for ?? 0) : 0);

it('keeps a database stopped for over 20 s in a sixth of the seeds, and starts it before the faults end', () => {
  const plans = generatedFaults(withLongOutage, choices);
  expect(plans).toHaveLength(10);
  const faults = plans.flat();
  const stop = { kind: 'crash', node: 'db', stays: 'down' };
  for (const { at, fault } of faults) {
    expect(fault).toMatchObject(stop);
    expect(endOf({ at, fault })).toBeLessThanOrEqual(59 * SECOND);
  }
  expect(new Set(faults.map(({ fault }) => 'signal' in fault && fault.signal))).toEqual(
    new Set(['SIGTERM', 'SIGKILL']),
  );
  expect(rangeOf(faults, 'for')[0]).toBeGreaterThan(20_000);
});

it('ends most outages shortly before the faults end, but some more than half a minute earlier', () => {
  const ends = generatedFaults(withLongOutage, choices).flat().map(endOf);
  expect(new Set(ends)).toEqual(new Set([59 * SECOND, 26 * SECOND]));
  expect(ends.filter((end) => end === 59 * SECOND).length).toBeGreaterThan(ends.length / 2);
});

it('removes the later faults, but no step of a deployment', () => {
  const late = { ...UPGRADE, at: 60 * SECOND };
  const faults = [isolationAt(3 * SECOND), isolationAt(59.5 * SECOND), late];
  const kept = generatedInputs(withLongOutage, { ...choices, faults })[1]?.plan.faults;
  expect(kept?.filter(({ fault }) => fault.kind !== 'crash')).toEqual([faults[0], late]);
});

it.each<ServiceChanges>([
  { hasLongOutages: false },
  { kinds: ['reset'] },
  { databases: [] },
  { calibration: { starts: false } },
])('adds nothing with %j', (changes) => {
  expect(generatedFaults(withLongOutage, { ...choices, ...changes })).toEqual([]);
});

it('lets the dependencies take turns, also in a system that is no service', () => {
  const faults = generatedFaults(withLongOutage, {
    ...choices,
    calibration: null,
    dependencies: ['api'],
    seeds: 20,
  }).flat();
  expect(faults.map(({ fault }) => 'node' in fault && fault.node)).toEqual(['db', 'api', 'db', 'api']);
});

it('isolates a dependency that must not be killed', () => {
  const [[{ fault }]] = generatedFaults(withLongOutage, { ...choices, mayKill: false, general: ['isolate'] });
  expect(fault).toMatchObject({ kind: 'isolate', node: 'db' });
});

it('lengthens outages to over five minutes, with requests throughout, and moves the final requests along', () => {
  const requests = Array.from({ length: 70 }, (_, second) => ({
    at: second * SECOND,
    node: 'app',
    body: {},
  }));
  const inputs = generatedInputs(withLongOutage, { ...choices, mayLengthen: true, requests });
  expect(
    rangeOf(
      inputs.flatMap(({ plan }) => plan.faults),
      'for',
    )[1],
  ).toBeGreaterThan(300_000);
  for (const { plan, span } of inputs) {
    const gaps = plan.requests.slice(1).map(({ at }, before) => at - plan.requests[before].at);
    expect(Math.min(...gaps)).toBe(SECOND);
    expect(Math.max(...gaps)).toBeLessThan(35 * SECOND);
    expect(plan.requests.at(-1)?.at).toBe(span.chaos + 7 * SECOND);
  }
});
