import { expect, it } from 'vitest';
import { ANN, BOB } from '../testing/mock-program.ts';
import { MockWorld } from '../testing/mock-world.ts';
import { unendedOutage } from './unended-outage.ts';

const CALL = { call: 'work' };

it.each<[string, (world: MockWorld) => unknown, RegExp]>([
  ['two failures', (world) => world.at(10).exchange(ANN, CALL, { error: 'no answer has had' }), /^$/],
  ['a third failure during the faults', (world) => world.at(9).exchange(ANN, CALL, { error: 'e' }), /^$/],
  [
    'a third failure after them',
    (world) => world.at(10).exchange(ANN, CALL, { error: 'e' }),
    /^an outage of 25 s [^;]*$/,
  ],
  ['a call that hangs', (world) => world.request(ANN, CALL), /^an outage/],
  ['a call whose program has restarted', (world) => [world.request(ANN, CALL), world.start(ANN)], /^$/],
  [
    'a retransmission',
    (world) => [world.request(ANN, CALL), (world.start(BOB).kernel.ports.isBackingOff = true)],
    /; it may end after/,
  ],
])('decides on %s', (_name, history, expected) => {
  const world = new MockWorld(unendedOutage());
  for (const node of [ANN, BOB]) world.start(node);
  history(
    world.exchange(ANN, CALL).at(5).exchange(ANN, CALL, { error: 'e' }).exchange(ANN, CALL, { error: 'e' }),
  );
  expect(world.at(30).emit('onEnd').warnings()?.join() ?? '').toMatch(expected);
});
