import { expect, it } from 'vitest';
import { MILLISECOND, SECOND } from '../../../../sim/index.ts';
import { generatedInputs, rangeOf } from '../testing/service-inputs.ts';
import type { ServiceChanges } from '../testing/service-inputs.ts';
import { withSparseTraffic } from './sparse-traffic.ts';

const work = { node: 'app', body: { call: 'work' } };
const CHAOS = 62 * SECOND;
const sparseTraffic = { workloads: ['answers-in-the-end'], promptKinds: ['work()', 'GET /'] };

/** The inputs that the generator has changed. Each began with a request in every second, and five final ones. */
function sparseInputs(changes: ServiceChanges = {}, request: typeof work | object = work) {
  const requests = Array.from({ length: 67 }, (_, second) => ({ ...request, at: second * SECOND }));
  const choices = { chaos: CHAOS, requests, repeatable: [request], sparseTraffic, ...changes };
  return generatedInputs(withSparseTraffic, choices).filter(({ plan }) => plan.requests !== requests);
}

it('sends few requests, and ends them with a burst during an outage', () => {
  const inputs = sparseInputs();
  expect(inputs.map(({ seed }) => seed)).toEqual([6, 12, 18, 24, 30, 36, 42, 48, 54, 60]);
  for (const { plan } of inputs) {
    const at = rangeOf(plan.faults, 'at')[0] * MILLISECOND;
    const last = plan.requests.filter((each) => each.at >= at);
    expect(plan.faults).toMatchObject([{ fault: { kind: 'crash', node: 'db', stays: 'down' } }]);
    expect(last).toHaveLength(16);
    expect(Math.max(...last.map((each) => each.at)) - at).toBeLessThan(
      rangeOf(plan.faults, 'for')[0] * MILLISECOND,
    );
    expect(plan.requests.length - last.length).toBeLessThan(20);
  }
});

it.each<[string, ServiceChanges, object?]>([
  ['another property', { sparseTraffic: { ...sparseTraffic, workloads: ['answers-in-the-end', 'jobs'] } }],
  ['a call that may wait', { sparseTraffic: { ...sparseTraffic, promptKinds: [] } }],
  ['an HTTP request', {}, { node: 'app', body: { url: '/' } }],
])('keeps the final requests for %s', (_name, changes, request) => {
  const finals = sparseInputs(changes, request).map(({ plan }) =>
    plan.requests.filter(({ at }) => at >= CHAOS),
  );
  expect(new Set(finals.map(({ length }) => length))).toEqual(new Set([5]));
});

it('injects no fault that the system has ruled out', () => {
  expect(sparseInputs({ kinds: [], general: [] }).flatMap(({ plan }) => plan.faults)).toEqual([]);
});

it('leaves half of its turns to the restart of all instances', () => {
  expect(sparseInputs({ instances: [['a', 'b']] }).map(({ seed }) => seed)).toEqual([12, 24, 36, 48, 60]);
});

it.each<ServiceChanges>([
  { sparseTraffic: undefined },
  { chaos: 5 * SECOND },
  { calibration: { starts: false } },
])('changes nothing with %j', (changes) => {
  expect(sparseInputs(changes)).toEqual([]);
});
