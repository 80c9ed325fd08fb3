import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { SECOND } from '../../../../sim/index.ts';
import { SAMPLED_PLANS, sampleRun } from '../../../properties/availability/testing/sampled-run.ts';
import { OpenRequests } from '../../../properties/tracking/open-requests.ts';
import { contextOf } from '../../../system/prepare.ts';
import { watchScenario } from '../../../testing/watch-scenario.ts';
import { MajorityService } from './majority-service.ts';

/** Each unserved request of generated runs, with the independent samples from just before its wait until its end. */
const requests = (await fc.sample(SAMPLED_PLANS, { seed: 2, numRuns: 40 })).flatMap((plan) => {
  const ends = new Map<number, number>();
  let service: MajorityService | undefined;
  const { samples } = sampleRun(plan, (context, view) => {
    OpenRequests.of(view, { onClose: ({ id }) => ends.set(id, view.now) });
    return (service = new MajorityService(context, view));
  });
  return [...(service?.fates ?? [])].flatMap(([{ id, at }, { kind }]) => {
    if (kind === 'served') return [];
    const first = samples.findLastIndex((sample) => sample.at <= at);
    const last = samples.findLastIndex((sample) => sample.at <= (ends.get(id) ?? Infinity));
    return { plan, at, kind, reached: samples.slice(first, last + 2).map(({ isReached }) => isReached) };
  });
});

it('excuses no request by an outage that it did not meet', () => {
  const excused = requests.filter(({ kind }) => kind === 'outage');
  expect(excused.length).toBeGreaterThan(100);
  expect(excused.filter(({ reached }) => !reached.includes(false)).slice(0, 1)).toEqual([]);
});

it('counts no request as failed whose whole wait was an outage', () => {
  const failed = requests.filter(({ kind }) => kind === 'failed');
  expect(failed.length).toBeGreaterThan(20);
  expect(failed.filter(({ reached }) => !reached.includes(true)).slice(0, 1)).toEqual([]);
});

/** Returns the counts of a client that sends more than the cluster can serve. */
function overloadedWith(fault: (index: number) => string) {
  const faults = Array.from(
    { length: 8 },
    (_, index) => `{ at: ${16 + 3 * index}s, ${fault(index)}, for: 1ms }`,
  );
  const keys = `cluster: { nodes: 3 }
network: { latency: 50ms..200ms }
workload: { clients: 1, rate: 10/s, queue: 1000, patience: 10s, mix: { put: 1 } }
duration: 40s
recovery: 20s
faults: [${faults.join()}]`;
  let service: MajorityService | undefined;
  watchScenario(keys, 1, (generated) => [
    (view) => (service = new MajorityService(contextOf(generated), view)),
  ]);
  const { expected, inOutages } = service?.result() ?? expect.unreachable();
  return { failed: expected.asked - expected.served, excused: inOutages.asked - inOutages.served };
}

it.each([
  ['each member in turn is cut off', (index: number) => `isolate: ctrl${(index % 3) + 1}`],
  ['the majority is lost', () => 'partition: [[ctrl1], [ctrl2], [ctrl3]]'],
])('excuses no timeout of an overloaded client if %s for a millisecond', (_name, fault) => {
  const { failed, excused } = overloadedWith(fault);
  expect(failed).toBeGreaterThan(200);
  expect(excused).toBe(0);
});

it('excuses a timeout if the outage and the election after it have left too little time', () => {
  const keys = `cluster: { nodes: 3 }
workload: { clients: 1, rate: 0/s, patience: 10s, attemptTimeout: 1s }
duration: 60s
recovery: 0s
faults: [{ at: 20s, partition: [[ctrl1], [ctrl2], [ctrl3]], for: 20s }]
requests: [{ at: 30.01s, client: client1, put: { key: 0, value: 1 } }]`;
  let service: MajorityService | undefined;
  watchScenario(keys, 1, (generated) => [
    (view) => (service = new MajorityService(contextOf(generated), view)),
  ]);
  const fates = [...(service?.fates ?? [])].filter(([{ at }]) => at < 31 * SECOND);
  expect(fates.map(([, { kind }]) => kind)).toEqual(['outage']);
});

/** Returns the causes of the unserved requests that were made from 20 s on. An excused one has the cause `outage`. */
function causesWith(keys: string): ReadonlySet<string | undefined> {
  let service: MajorityService | undefined;
  watchScenario(`${keys}\nnetwork: { latency: 50ms..200ms }\nduration: 45s\nrecovery: 0s`, 1, (generated) => [
    (view) => (service = new MajorityService(contextOf(generated), view)),
  ]);
  return new Set(
    [...(service?.fates ?? [])].flatMap(([{ at }, fate]) => {
      if (at < 20 * SECOND || fate.kind === 'served') return [];
      if (fate.kind === 'excluded') return fate.cause === 'unsent' ? [fate.cause] : [];
      return [fate.kind === 'failed' ? fate.cause : fate.kind];
    }),
  );
}

const LED_BY_CTRL1 = '{ at: 12s, transfer: { to: ctrl1 } }';
const controllers = (config: string) => `system: controllers\ncluster: { nodes: 3, config: { ${config} } }`;
const cutFrom = (node: string) => `{ at: 19s, cut: { from: client1, to: ${node} } }`;

it('does not excuse the election after a crash because the others are cut off for a millisecond', () => {
  const cuts = Array.from({ length: 10 }, (_, index) => `{ at: ${20.1 + index}s, isolate: ctrl2, for: 1ms }`);
  const causes = causesWith(`cluster: { nodes: 3 }
workload: { clients: 2, rate: 2/s, patience: 2s }
faults: [${LED_BY_CTRL1}, { at: 20s, crash: ctrl1 }, ${cuts.join()}]`);
  expect(causes).toContain('election');
  expect(causes).not.toContain('outage');
});

it.each([
  ['noCluster', 5, 'for: 1ms'],
  ['outage', 3, 'for: 44.9s'],
])(
  'finds the cause %s if a bootstrap needs %i of three nodes, and one is isolated %s',
  (cause, nodes, length) => {
    const causes = causesWith(`${controllers(`discovery: { bootstrapExpect: ${nodes} }`)}
workload: { clients: 1, rate: 1/s, patience: 5s }
faults: [{ at: 1ms, isolate: ctrl3, ${length} }]`);
    expect([...causes].filter((each) => each !== 'unsent')).toEqual([cause]);
  },
);

it.each([
  ['reaches only the leader', false, ['ctrl2', 'ctrl3']],
  ['reaches only a follower that forwards', true, ['ctrl1', 'ctrl2']],
])('excuses nothing for an overloaded client that %s', (_name, forwarding, lost) => {
  const causes = causesWith(`${controllers(`controller: { forwarding: ${forwarding} }`)}
workload: { clients: 1, rate: 10/s, patience: 5s, mix: { put: 1 } }
faults: [${LED_BY_CTRL1}, ${lost.map(cutFrom).join()}]`);
  expect(causes).toContain('unsent');
  expect(causes).not.toContain('outage');
});

it.each([
  ['cutOff', ['ctrl1']],
  ['outage', ['ctrl1', 'ctrl2']],
])('finds the cause %s without forwarding if a client is cut off from %j', (cause, lost) => {
  const causes = causesWith(`${controllers('controller: { forwarding: false }')}
workload: { clients: 1, rate: 1/s, patience: 5s }
faults: [${LED_BY_CTRL1}, ${lost.map(cutFrom).join()}]`);
  expect([...causes].filter((each) => each !== 'unsent')).toEqual([cause]);
});
