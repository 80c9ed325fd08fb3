import { expect, it } from 'vitest';
import type { Fault } from '../../primitives/plan/fault-plan.ts';
import { manualWorld } from '../../testing/manual-world.ts';
import { specOf } from '../../testing/scripted-run.ts';
import type { NetworkProfile } from '../../world/spec/system.ts';
import { FidelityMonitor } from './fidelity-monitor.ts';

function monitored(network: Partial<NetworkProfile> = {}, parts: Parameters<typeof manualWorld>[0] = {}) {
  const { view, report, violations, exercised } = manualWorld({ recoveryFrom: 1000, ...parts });
  const { profile } = specOf({ network: { latency: [10, 20], clientLatency: [30, 30], ...network } });
  const monitor = new FidelityMonitor(profile, view, report, 'id');
  for (const node of [0, 1, 2]) monitor.onStart(node, { kind: 'blank' });
  const at = (now: number) => {
    view.now = now;
    return monitor;
  };

  /** Returns the messages of the violations since its last call. */
  const found = () =>
    violations
      .splice(0)
      .map(({ message }) => message)
      .join();
  return { at, found, violations, exercised };
}

it('checks deliveries and the requests of clients against the latency of their link', () => {
  const { at, found, violations } = monitored();
  at(20).onDeliver(0, 1, null, 10);
  at(20).onDeliver(0, 1, null, 0);
  at(30).onDeliver(0, 2, null, 0);
  at(30).onRequest(0, 1, null, 2, 0);
  at(30).onRequest(0, 1, null, -1, 30);
  expect(found()).toBe('');
  at(30).onDeliver(0, 1, null, 21);
  at(30).onRequest(1, 1, null, 0, 9);
  expect(violations).toMatchObject([
    { node: 0, others: [1], seen: '9 µs' },
    { node: 0, others: [1], seen: '21 µs' },
  ]);
});

it.each([
  [{}, 'A message arrived too late.'],
  [{ bandwidth: 1 }, ''],
  [{ bandwidth: 1, order: 'fifo' }, 'A message overtook another.'],
] as const)('checks a late, overtaken message on the network %j', (network, message) => {
  const { at, found } = monitored(network);
  at(30).onDeliver(0, 1, null, 15);
  at(30).onDeliver(0, 1, null, 0);
  expect(found()).toBe(message);
});

it('says why a node may not act', () => {
  const { at, found } = monitored();
  const act = (now: number) => {
    at(now).onStep(0);
    at(now).onNote(0);
    return found();
  };
  at(0).onFault({ kind: 'pause', node: 'a', for: 10 }, false);
  at(0).onFault({ kind: 'pause', node: 'a', for: 5 }, false);
  at(1).onFault({ kind: 'heal', target: 'a' }, false);
  expect(act(9)).toMatch(/paused node.*is paused/);
  expect(act(10)).toBe('');
  at(10).onSaving(0);
  expect(act(10)).toMatch(/not durable.*before its save/);
  at(10).onStop(0, null);
  expect(act(10)).toMatch(/is down.*is down/);
  at(10).onStart(0, { kind: 'blank' });
  expect(act(10)).toBe('');
  at(10).onStart(0, { kind: 'blank' });
  expect(found()).toContain('was running');
});

it('expects a fault to end in time, and all faults to end with the recovery', () => {
  const { at, found, violations } = monitored();
  at(0).onFault({ kind: 'diskFull', node: 'a', for: 5 }, false);
  at(0).onFault({ kind: 'pause', node: 'a', for: 5000 }, false);
  at(999).onConditions();
  expect(violations[0]).toMatchObject({ node: null, others: [] });
  expect(found()).toContain('lasted longer');
  at(1000).onConditions();
  at(1000).onSaving(0);
  expect(found()).toBe('');
});

it('checks armed faults only before the recovery', () => {
  const { at, found } = monitored();
  const fault = { kind: 'isolate', node: 'a', when: { on: 'save', n: 1 } } satisfies Fault;
  at(0).onArmed(fault);
  at(0).onArmed({ ...fault, node: 'b' });
  at(999).onSaving(0);
  expect(found()).toContain('was not injected');
  at(999).onFault(fault, false);
  expect(found()).toContain('wrong moment');
  at(1000).onSaving(1);
  expect(found()).toBe('');
});

it.each([
  ['diskWipe', 'blank'],
  ['diskCorrupt', 'corrupt'],
] as const)('expects %s to leave a %s disk', (kind, disk) => {
  const { at, found } = monitored();
  at(0).onStop(0, null);
  at(0).onFault({ kind, node: 'a', for: 1 }, false);
  at(1).onStart(0, { kind: disk });
  expect(found()).toBe('');
});

it('checks a clock every 10 ms', () => {
  const { at, violations } = monitored({}, { localClock: () => 0 });
  for (const now of [0, 9999, 10_000]) at(now).onStep(0);
  expect(violations).toMatchObject([{ seen: '0 µs shown while 10000 µs passed' }]);
});

it('counts every delivery as a check, in batches', () => {
  const { at, exercised } = monitored();
  for (let i = 0; i < 1030; i += 1) at(10).onDeliver(0, 1, null, 0);
  expect(exercised).toHaveLength(1024);
  at(10).onEnd();
  expect(exercised).toHaveLength(1030);
});
