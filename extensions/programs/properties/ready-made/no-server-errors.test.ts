import { expect, it } from 'vitest';
import { SECOND } from '../../../../sim/index.ts';
import { ANN, BOB, DB } from '../testing/mock-program.ts';
import { MockWorld } from '../testing/mock-world.ts';
import { noServerErrors } from './no-server-errors.ts';

const PAUSE = { kind: 'pause', node: 'db', for: 10 * SECOND };

it.each([
  [[503, undefined, 503, 499], 1, false],
  [[499, 503], 2, true],
  [[500], 1, true],
])('checks the statuses %j, unless there has been a fault', (statuses, exercised, isViolated) => {
  const worlds = [null, { kind: 'mishap', mishap: 'error' }].map((note) =>
    new MockWorld(noServerErrors()).note(DB, note),
  );
  worlds.push(new MockWorld(noServerErrors()).emit('onFault', PAUSE));
  for (const world of worlds) for (const status of statuses) world.exchange(ANN, { url: '/' }, { status });
  expect(worlds.map((world) => [world.exercised, world.violation !== null])).toEqual([
    [exercised, isViolated],
    [0, false],
    [0, false],
  ]);
});

const connected = () => new MockWorld(noServerErrors()).emit('onSend', ANN, DB);
const afterPause = () => connected().emit('onFault', PAUSE);

it.each([
  ['during the fault', { 1: 200, 5: 500 }, 0],
  ['soon after it', { 15: 200, 39: 500 }, 0],
  ['of a route that recovers slowly', { 5: 200, 50: 500, 70: 200 }, 0],
  ['after the route has recovered', { 15: 200, 41: 500, 42: 200 }, 1],
  ['of a route that never recovers', { 5: 500, 50: 500 }, 1],
])('after a fault of 10 s, decides on an error %s', (_, statuses, undecided) => {
  const world = afterPause();
  for (const [second, status] of Object.entries(statuses))
    world.at(Number(second)).exchange(ANN, { url: '/' }, { status });

  expect(world.end()).toMatchObject({ violation: null, undecided: { length: undecided } });
});

it('excuses a late error of the request that has met a dead connection, and not of the next', () => {
  const world = afterPause().at(20).exchange(ANN, { url: '/' }, { status: 200 });
  const respond = world.at(60).request(ANN, { url: '/' });
  world.emit('onDeliver', DB, ANN, { kind: 'rst', connection: '1', to: 'client' });
  respond({ status: 500 }).at(61).exchange(ANN, { url: '/' }, { status: 502 });

  expect(world.undecided).toEqual([expect.stringContaining('502')]);
});

it.each([
  ['a node that nobody calls', { ...PAUSE, node: 'bob' }, 1],
  ['a partition between others', { kind: 'partition', groups: [['bob'], ['ann', 'db']] }, 1],
  ['a partition on its way', { kind: 'partition', groups: [['ann'], ['bob', 'db']] }, 0],
  ['the lost disk of a node that nobody calls', { kind: 'diskWipe', node: 'bob', for: SECOND }, 1],
])('decides on an error beside %s', (_name, fault, undecided) => {
  const world = connected().emit('onFault', fault).at(1).exchange(ANN, { url: '/' }, { status: 500 });
  expect(world.exchange(ANN, { url: '/' }, { status: 200 }).end().undecided).toHaveLength(undecided);
});

it.each([
  ['a worker that shares its database', { file: '/worker.js' }, 0],
  ['another client', { file: '/client.js' }, 1],
])('decides on an error while %s is paused', (_name, invocation, undecided) => {
  const world = connected().emit('onSend', BOB, DB);
  Object.assign(world.start(BOB), { invocation, loader: null });
  world.exchange(BOB, { url: '/' }, { status: 200 }).emit('onFault', { ...PAUSE, node: 'bob' });
  expect(world.exchange(ANN, { url: '/' }, { status: 500 }).undecided).toHaveLength(undecided);
});

it.each([
  ['its own server', DB, 0],
  ['another server of its client', BOB, 1],
])('decides on an error while %s is paused', (_name, server, undecided) => {
  const world = connected().emit('onSend', ANN, BOB);
  Object.assign(world.start(ANN), { invocation: { file: '/client.js' }, loader: null });
  const respond = world.emit('onFault', PAUSE).at(1).request(ANN, { url: '/' });
  world.emit('onSend', ANN, server);
  expect(respond({ status: 500 }).end().undecided).toHaveLength(undecided);
});

it('does not excuse a late error by the dead connection of a node that the request does not reach', () => {
  const world = afterPause().at(20).exchange(ANN, { url: '/' }, { status: 200 });
  const respond = world.at(60).request(ANN, { url: '/' });
  world.emit('onDeliver', DB, BOB, { kind: 'rst', connection: '1', to: 'client' });
  expect(respond({ status: 500 }).undecided).toHaveLength(1);
});

it('names the route as the cause, so that accepting its errors hides no others', () => {
  const world = new MockWorld(noServerErrors()).exchange(ANN, { url: '/orders' }, { status: 500 });
  expect(world.violation?.cause).toBe('The request is GET /orders.');
});

it.each([
  [500, 'The request is a login.'],
  [401, undefined],
])('takes the status %i of a failed login for that of its request', (status, cause) => {
  const error = `the login at /login got status ${status}`;
  expect(new MockWorld(noServerErrors()).exchange(ANN, { url: '/' }, { error }).violation?.cause).toBe(cause);
});
