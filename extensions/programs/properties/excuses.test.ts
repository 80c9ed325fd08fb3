import { expect, it } from 'vitest';
import { SECOND } from '../../../sim/index.ts';
import { testExcuse } from '../../../sim/testing/test-excuse.ts';
import { QUERY_FAILS, databaseInvariants } from '../databases/shared/invariants.ts';
import { NOT_SIMULATED, lacks } from './caught-refusals.ts';
import { answersInTheEnd } from './ready-made/answers-in-the-end.ts';
import { ABANDONED_EARLY, CUT_OFF } from './ready-made/answers-monitor.ts';
import { UNREADABLE, converges } from './ready-made/converges.ts';
import { WITHIN_MAY_LOSE, confirmedIsKept } from './ready-made/confirmed-is-kept.ts';
import { SEVERAL_VALUES, linearizableStore } from './ready-made/linearizable-store.ts';
import {
  AFTER_A_FAULT,
  LONG_AFTER_FAULTS,
  NEVER_READY,
  NOT_READY,
  noServerErrors,
} from './ready-made/no-server-errors.ts';
import { WAIT_GIVEN_UP } from './recovery/recovery-wait.ts';
import { ANN, BOB, DB } from './testing/mock-program.ts';
import { MockWorld } from './testing/mock-world.ts';

const set = (key: string, value: string) => ({ call: 'set', with: [key, value] });
const get = (key: string) => ({ call: 'get', with: [key] });

/** Writes one key at the start and one just before a power loss, and then finds some of them missing. */
function afterPowerLoss(options: object, lost: readonly string[]): MockWorld {
  const world = new MockWorld(confirmedIsKept({ write: 'set', read: 'get', ...options }));
  world.exchange(ANN, set('old', 'a')).at(50).exchange(ANN, set('young', 'a'));
  world
    .emit('onStop', ANN)
    .note(ANN, { kind: 'lost', fileSystems: ['ext4'] })
    .at(90);
  for (const key of ['young', 'old'])
    world.exchange(ANN, get(key), { result: lost.includes(key) ? null : 'a' });
  return world.end();
}

testExcuse(WITHIN_MAY_LOSE, {
  alone: () => afterPowerLoss({ mayLose: '1s' }, ['young']),
  withBug: () => afterPowerLoss({ mayLose: '1s' }, ['young', 'old']),
});

const withAmbiguousRead = (): MockWorld =>
  new MockWorld(linearizableStore({ write: 'set', read: 'get' }))
    .exchange(ANN, set('key1001', 'value1'))
    .exchange(ANN, set('key1001', 'value2'))
    .exchange(BOB, get('key1001'), { result: ['value1', 'value2'] });

testExcuse(SEVERAL_VALUES, {
  alone: withAmbiguousRead,
  withBug: () => withAmbiguousRead().exchange(BOB, get('key1001'), { result: 'value1' }),
});

function withResponses(...steps: readonly (number | 'fault' | 'later')[]): MockWorld {
  const world = new MockWorld(noServerErrors());
  for (const status of steps) {
    if (status === 'fault') world.emit('onFault', { kind: 'abandon', node: 'ann' });
    else if (status === 'later') world.at(60);
    else world.exchange(ANN, { url: '/' }, { status });
  }
  return world;
}

testExcuse(AFTER_A_FAULT, {
  alone: () => withResponses(200, 'fault', 500),
  withBug: () => withResponses(500, 'fault', 500),
});

testExcuse(LONG_AFTER_FAULTS, {
  alone: () => withResponses(200, 'fault', 200, 'later', 500),
  withBug: () => withResponses(500, 'fault', 200, 'later', 500),
});

testExcuse(NOT_READY, {
  alone: () => withResponses(503, 200),
  withBug: () => withResponses(503, 200, 503),
});

const withLockedTable = (): MockWorld =>
  new MockWorld(databaseInvariants).note(DB, {
    kind: 'invariant',
    sentence: 'no order is paid twice',
    broken: [],
    unavailable: { cause: 'locked', message: 'the table is locked' },
  });

testExcuse(QUERY_FAILS, {
  alone: () => withLockedTable().end(),
  withBug: () =>
    withLockedTable()
      .note(DB, { kind: 'invariant', sentence: 'no stock is negative', broken: [{ stock: -1 }] })
      .end(),
});

/** A request fails after the quiet period, while the server works off a backlog until the given second. */
function withBacklog(until: number): MockWorld {
  const world = new MockWorld(answersInTheEnd({ at: ['ann'] }), 3600).exchange(ANN, { call: 'work' });
  const server = world.start(DB);
  Object.defineProperty(server, 'lateResponseAt', { get: () => Math.min(world.view.now, until * SECOND) });
  world.onProbe = () => ({ error: 'busy' });
  return world.at(40).exchange(ANN, { call: 'work' }, { error: 'busy' }).end();
}

testExcuse(WAIT_GIVEN_UP, {
  alone: () => withBacklog(Infinity),
  // The backlog ends, and the request still fails.
  withBug: () => withBacklog(100),
});

testExcuse(NEVER_READY, {
  alone: () => withResponses(503, 503).end(),
  withBug: () => withResponses(503, 500).end(),
});

const NO_GIT = { kind: 'command-missing', command: 'git' };

/** Returns what becomes of a violation after a lack at event 2, whose evidence is a request and its response. */
function afterLack(id: string, note: object, evidence = [3, 4]) {
  const world = new MockWorld(lacks).note(DB, null, { ...NO_GIT, ...note }, null, null);
  const excuse = world.monitors[0].lackBehind?.({ id }, { evidence });
  return { causes: excuse ? [excuse.cause] : [], violation: excuse ? null : {} };
}

testExcuse(NOT_SIMULATED, {
  alone: () => afterLack('no-server-errors', {}),
  withBug: () => afterLack('assertions-hold', {}),
});

const [OWN_PROBE, PROBE] = [{ isProbe: true }, { isProbe: true, byPackage: true }];

it.each([
  ['no-server-errors', PROBE, [1, 3], true],
  ['no-server-errors', PROBE, [3, 4], false],
  ['no-server-errors', OWN_PROBE, [3, 4], true],
  ['answers-in-the-end', OWN_PROBE, [1, 3], true],
  ['answers-in-the-end', OWN_PROBE, [3, 4], false],
  ['answers-in-the-end', {}, [3, 4], true],
  ['answers-in-the-end', {}, [0, 1], false],
  ['no-crash', {}, [], false],
  ['linearizable', {}, [1, 3], false],
])('judges %s after a lack %j, for a request in the events %j', (id, note, evidence, isExcused) => {
  expect(afterLack(id, note, evidence).violation === null).toBe(isExcused);
});

/** The final reads of ann and bob get these results, while db fails to read that key. */
function withUnreadableNode(ofAnn: number, ofBob: number): MockWorld {
  const read = get('a');
  const world = new MockWorld(converges({ write: 'set', read: 'get' })).at(41);
  world.exchange(DB, get('b')).exchange(DB, read, { error: 'corrupt' });
  return world.exchange(ANN, read, { result: ofAnn }).exchange(BOB, read, { result: ofBob }).end();
}

testExcuse(UNREADABLE, { alone: () => withUnreadableNode(1, 1), withBug: () => withUnreadableNode(1, 2) });

/** A call hangs although a later one succeeds, until its node crashes at the given second. */
function withCrashOfHangingCall(at: number): MockWorld {
  const world = new MockWorld(answersInTheEnd());
  world.request(ANN, { call: 'work' });
  return world.at(1).exchange(ANN, { call: 'work' }).at(at).emit('onFault').emit('onStop', ANN);
}

testExcuse(CUT_OFF, {
  alone: () => withCrashOfHangingCall(25).end(),
  withBug() {
    const world = withCrashOfHangingCall(25);
    world.request(BOB, { call: 'work' });
    return world.end();
  },
});

it('a call that a crash ends before it is overdue needs no excuse', () => {
  expect(withCrashOfHangingCall(5).end().causes).toEqual([]);
});

/** One request times out between two that are served. Its repetitions get this response. */
function withTimeout(repeated: unknown, lateResponseAt = -Infinity): MockWorld {
  const world = new MockWorld(answersInTheEnd(), 3600);
  world.start(DB).lateResponseAt = lateResponseAt;
  world.onProbe = () => repeated;
  for (const response of [{ status: 200 }, { error: 'no answer within 5000 ms' }, { status: 200 }])
    world.exchange(ANN, { url: '/' }, response);
  return world.end();
}

testExcuse(ABANDONED_EARLY, {
  alone: () => withTimeout({ status: 200 }),
  withBug: () => withTimeout(undefined),
});

it('a request that timed out needs no excuse if a server has completed it', () => {
  expect(withTimeout({ status: 200 }, 8 * SECOND).causes).toEqual([]);
});
