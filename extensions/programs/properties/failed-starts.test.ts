import { expect, it } from 'vitest';
import { SECOND } from '../../../sim/index.ts';
import { ANN, BOB, DB } from './testing/mock-program.ts';
import { MockWorld } from './testing/mock-world.ts';
import { DISK_LOST, NEVER_STARTED, programsRestart } from './programs-restart.ts';
import { testExcuse } from '../../../sim/testing/test-excuse.ts';

type Program = ReturnType<MockWorld['start']>;

/** Starts a program once every two seconds. Each start fails after `uptime`. */
function fail(
  world: MockWorld,
  times: number,
  prepare: (program: Program) => unknown = () => undefined,
  uptime = 0.5,
): MockWorld {
  for (let n = 0; n < times; n += 1) {
    const now = world.view.now / SECOND;
    prepare(world.start(ANN));
    world
      .at(now + uptime)
      .exit(ANN, 3)
      .at(now + 2);
  }
  return world;
}

const listen = ({ kernel }: Program) => (kernel.ports.activity.hasListened = true);
const connect = ({ kernel }: Program) => (kernel.ports.activity.hasConnected = true);
const once = ({ invocation }: Program) =>
  Object.assign(invocation, { restart: false, tolerate: ['exit code'] });

it.each<[string, (world: MockWorld) => unknown, boolean]>([
  ['fails three times', (world) => fail(world, 3), true],
  ['fails twice', (world) => fail(world, 2), false],
  [
    'fails twice, and is killed',
    (world) => (fail(world, 2).start(ANN), world.exit(ANN, 137, { signal: 'SIGKILL' })),
    false,
  ],
  ['stays up for a second', (world) => fail(world, 3, undefined, 1), false],
  ['no longer loads', (world) => fail(world, 3, (program) => (program.hasLoaded = false), 1), true],
  ['no longer listens', (world) => fail(fail(world, 1, listen, 1), 3, undefined, 1), true],
  ['gets calls', (world) => fail(world, 3, (program) => (program.wasCalled = true)), false],
  [
    'gets connections',
    (world) => fail(world, 3, ({ kernel }) => (kernel.ports.activity.hasAccepted = true)),
    false,
  ],
  ['runs in the end', (world) => fail(world, 3).start(ANN), false],
  ['runs in between', (world) => fail(fail(fail(world, 2), 1, undefined, 1), 2), false],
  ['is a job', (world) => (world.start(ANN), fail(world.exit(ANN, 0), 3)), false],
  ['is not restarted', (world) => fail(world, 3, once), false],
  ['has lost its disk', (world) => fail(world.emit('onFault', { kind: 'diskWipe', node: 'ann' }), 3), false],
  [
    'has a corrupt disk',
    (world) => fail(world.emit('onFault', { kind: 'diskCorrupt', node: 'ann' }), 3),
    false,
  ],
])('decides on a program that has run, and then %s', (_name, history, isViolated) => {
  const world = fail(new MockWorld(programsRestart), 1, undefined, 1);
  history(world);
  expect(world.end().violation !== null).toEqual(isViolated);
  expect(world.neverStarted.size).toBe(0);
});

it('extends the run to a minute after the first failure that follows a fault', () => {
  const world = fail(
    new MockWorld(programsRestart).emit('onFault', { kind: 'crash', node: 'db' }).at(80),
    5,
  ).end();
  expect(world).toMatchObject({
    exercised: 4,
    neverStarted: new Set(),
    violation: { at: 140.5, seen: '5 starts in 1 min have failed, the last with exit code 3', evidence: [3] },
  });
});

it.each<[string, (world: MockWorld) => unknown, number[]]>([
  ['five times', (world) => fail(world, 5), [1, 1, 1]],
  ['four times', (world) => fail(world, 4), [0, 1, 1]],
  ['while it uses another node', (world) => fail(world, 5, connect), [0, 1, 1]],
  [
    'three times before a fault',
    (world) => fail(world, 3).note(DB, { kind: 'mishap', mishap: 'error' }),
    [0, 0, 1],
  ],
  [
    'twice before a fault',
    (world) => fail(world, 2).emit('onFault', { kind: 'crash', node: 'db' }),
    [0, 0, 0],
  ],
  ['while requests are served', (world) => fail(world.exchange(BOB, {}), 5), [0, 0, 0]],
  [
    'slowly while requests fail',
    (world) => fail(world.exchange(BOB, {}, { error: 'down' }), 1, once, 1.5),
    [0, 1, 1],
  ],
  ['without being needed', (world) => fail(world, 1, once), [0, 0, 0]],
])('gives up at once, after 30 s or at the end if a new program fails %s', (_name, history, expected) => {
  const world = new MockWorld(programsRestart);
  history(world);
  const [atOnce, after30s, atEnd] = expected;
  expect({
    atOnce: world.at(30).neverStarted.size,
    after30s: world.at(32).neverStarted.size,
    atEnd: world.end().neverStarted.size,
  }).toEqual({ atOnce, after30s, atEnd });
  expect(world.violation).toBeNull();
});

/** A program that has run cannot start again after the disk of a node has been wiped. */
const afterWipeOf = (node: string): MockWorld =>
  fail(
    fail(new MockWorld(programsRestart), 1, undefined, 1).emit('onFault', { kind: 'diskWipe', node }),
    3,
  ).end();

testExcuse(NEVER_STARTED, {
  alone: () => fail(new MockWorld(programsRestart).exchange(BOB, {}), 2).end(),
  withBug() {
    const world = fail(new MockWorld(programsRestart).exchange(BOB, {}), 3);
    world.start(BOB).invocation = {};
    return world.at(20).exit(BOB, 1).end();
  },
});

testExcuse(DISK_LOST, { alone: () => afterWipeOf('ann'), withBug: () => afterWipeOf('bob') });

it.each([
  [DB, false],
  [BOB, true],
])(
  'a lost disk excuses only the programs that depend on it: the contact %i fails: %s',
  (contact, isViolated) => {
    const world = fail(new MockWorld(programsRestart), 1, undefined, 1).emit('onSend', ANN, contact);
    fail(world.emit('onFault', { kind: 'diskWipe', node: 'db' }), 3, connect);
    expect(world.end().violation !== null).toBe(isViolated);
  },
);

it('a lost disk does not excuse a program that only shares a client with its node', () => {
  const world = fail(new MockWorld(programsRestart), 1, undefined, 1)
    .emit('onSend', BOB, ANN)
    .emit('onSend', BOB, DB);
  fail(world.emit('onFault', { kind: 'diskWipe', node: 'db' }), 3, connect);
  expect(world.end().violation?.id).toBe('programs-restart');
});

it.each([
  ['server', listen],
  ['worker', (program: Program) => (program.wasCalled = true)],
])('a %s that has once exited with code 0 must still be able to start again', (_name, use) => {
  const world = new MockWorld(programsRestart);
  use(world.start(ANN));
  expect(fail(world.at(5).exit(ANN, 0), 3).end().violation?.id).toBe('programs-restart');
});
