import { expect, it } from 'vitest';
import { SECOND, withoutFaults } from '../../../../sim/index.ts';
import { ANN } from '../testing/mock-program.ts';
import { MockWorld } from '../testing/mock-world.ts';
import { repairingRestarts } from './repairing-restarts.ts';

const CRASH = { kind: 'crash', node: 'db' } as const;
const LIVENESS = { properties: [{ id: 'answers-in-the-end', kind: 'eventually' }] };

/** The disk is full for the first 3 s. `statuses` has the response to the request of each second, or null for none. */
function worldWith(statuses: Record<number, number | null>) {
  const world = new MockWorld(repairingRestarts()).emit('onFault', {
    kind: 'diskFull',
    node: 'db',
    for: 3 * SECOND,
  });
  for (const [second, status] of Object.entries(statuses)) {
    const respond = world.at(Number(second)).request(ANN, { url: '/' });
    if (status !== null) respond({ status });
  }
  return world;
}

it.each([
  ['failures that have outlasted their fault', { 1: 500, 4: 500 }, true],
  ['a request that hangs', { 1: null, 4: 200 }, true],
  ['failures during the fault, and no success since', { 1: 500, 2: 500 }, true],
  ['failures that have ended', { 1: 500, 4: 500, 5: 200 }, false],
  ['a request that has just begun', { 8: null }, false],
])('decides whether to suspect a restart after %s', (_, statuses, isSuspected) => {
  const found = worldWith(statuses).at(9).emit('onFault', CRASH).findings(LIVENESS);

  expect(found.suspectedFaults !== undefined).toBe(isSuspected);
});

it('does not suspect a restart that comes right after the fault that explains the failures', () => {
  expect(worldWith({ 1: 500, 2: 500 }).at(4).emit('onFault', CRASH).findings(LIVENESS)).toEqual({});
});

it('does not suspect a restart after an error of the network during a fault', () => {
  const world = worldWith({}).at(1).exchange(ANN, { url: '/' }, { error: 'ECONNRESET' });

  expect(world.at(9).emit('onFault', CRASH).findings(LIVENESS)).toEqual({});
});

it('omits a crash that has waited for its trigger, and the later ones, but no other fault', () => {
  const armed = { ...CRASH, when: { on: 'send', n: 1 } } as const;
  const world = worldWith({ 1: 500, 4: 500 }).emit('onArmed', armed).at(6).emit('onFault', armed);
  const faults = [CRASH, armed, { kind: 'isolate', node: 'db' } as const, CRASH].map((fault, at) => ({
    at: 4 * at * SECOND,
    fault,
  }));
  const { plan } = withoutFaults(
    { plan: { faults, requests: [] } },
    world.findings(LIVENESS).suspectedFaults,
  );

  expect(plan.faults).toEqual([faults[0], faults[2]]);
});
