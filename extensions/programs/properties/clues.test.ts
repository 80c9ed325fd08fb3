import { expect, it } from 'vitest';
import { MINUTE } from '../../../sim/index.ts';
import { ANN, BOB, DB } from './testing/mock-program.ts';
import { MockWorld } from './testing/mock-world.ts';
import { programClues } from './clues.ts';

function system() {
  const world = new MockWorld({ watches: [programClues] });
  const [bob, db, ann] = [BOB, DB, ANN].map((node) => world.start(node));
  const clues = (id = 'answers-in-the-end', kind = 'eventually') =>
    Object.fromEntries(
      world.monitors
        .flatMap((each) => each.clues?.({ id, kind }, ANN) ?? [])
        .map(({ label, lines }) => [label, lines]),
    );
  const log = (node: number, level: string, ...texts: string[]) =>
    world.note(node, ...texts.map((text) => ({ kind: 'log', level, text })));
  return { world, ann, bob, db, clues, log };
}

it('follows a stuck request from socket to socket', () => {
  const { world, ann, bob, db, clues } = system();
  ann.connect(db);
  ann.connect(ann, { awaitsResponse: true });
  expect(clues()).toEqual({
    'waits for': ['nothing that can end: ann has no timer, 2 open connections, and awaits no response'],
  });
  expect(clues('other')).toEqual({});

  ann.connect(bob, { awaitsResponse: true });
  bob.query(db, 'select 1', { activity: 'working' });
  world.at(5);
  for (const statement of ['', 'select 2']) bob.query(db, statement);
  for (const due of [50, 40]) bob.expireAt(due, 'timer');
  ann.expireAt(20);
  world.at(10);
  const socket = 'a socket: ann has received nothing since its last write to bob:80';
  expect(clues('done-at-least-once')['waits for']).toEqual([
    socket,
    'perhaps data: bob sent select 2 to db 5 s ago',
    'perhaps a timer in bob, which expires in 30 s, and 1 more like it',
  ]);
  world.at(30);
  expect(clues()['waits for']).toEqual([
    socket,
    'a statement: bob sent select 1 to db 30 s ago, and has no response',
  ]);
});

it('names the likely holder of a lock, and the pool that is empty because of it', () => {
  const { world, ann, bob, db, clues } = system();
  bob.pool(bob.query(db, 'select 1'));
  const waiter = ann.query(db, 'delete from a', { activity: 'waits for a lock', isInTransaction: true });
  const blocked = 'a lock in db: ann is blocked in delete from a';
  expect(clues()['waits for']).toEqual([blocked]);
  expect(clues('other', 'always')).toEqual({});
  bob.query(db, 'do get_lock(1)');
  world.at(2);
  expect(clues()['waits for']).toEqual([
    blocked,
    'held by a session of bob, idle for 2 s after do get_lock(1)',
  ]);
  bob.query(db, 'begin');
  ann.query(db, 'delete from b', { activity: 'waits for a lock' });
  world.at(3).start(BOB);
  ann.pool(waiter)._pendingQueue.push(1, 2);
  expect(clues()['waits for']).toEqual([
    blocked,
    'probably held by a transaction of bob, idle for 1 s after begin',
    expect.stringMatching(/^bob has lost that connection/),
    'an empty pool: the pg pool of ann has 1 connection checked out, and 2 callers waiting',
  ]);
});

it.each([
  [{ queued: 1 }, /still retransmitting$/],
  [{}, /keep-alive is off/],
  [{ keepAliveIdle: MINUTE }, /starts only after 1 min$/],
  [{ keepAliveIdle: 120 * MINUTE }, /the default of Linux/],
])('explains a half-open socket with %j', (fields, cause) => {
  const { world, ann, db, clues } = system();
  ann.query(db, 'listen jobs');
  ann.connect(db, { awaitsResponse: true, ...fields });
  world.start(DB);
  expect(clues()).toEqual({
    'waits for': [
      'a half-open socket: ann awaits a response on 1 connection that db:80 no longer has',
      expect.stringMatching(cause),
    ],
  });
});

it('names a subscription whose connection has closed, until its program restarts', () => {
  const { world, ann, db, clues } = system();
  ann.query(db, 'listen jobs');
  expect(clues('other')).toEqual({});
  ann.kernel.ports.established.pop();
  expect(clues('other')).toEqual({
    lost: [expect.stringMatching(/^ann sent listen jobs on a connection to db/)],
  });
  expect(clues('other', 'always')).toEqual({});
  world.start(ANN);
  expect(clues('other')).toEqual({});
});

it('names a database that a program has not used for 30 s, although it gets requests', () => {
  const { world, ann, bob, db, clues } = system();
  const deliver = (from: number, to: number, kind: string, side = 'server') =>
    world.emit('onDeliver', from, to, { connection: 1, kind, to: side });
  const unreached = { kind: 'unreached', reason: 'ECONNREFUSED' };
  ann.query(db, 'select 1');
  ann.connect(bob);
  world.note(ANN, unreached, { kind: 'start' }, unreached, unreached, null).at(1).request(ANN, {});
  for (const peer of [BOB, DB]) deliver(ANN, peer, 'syn');
  world.at(31);
  deliver(BOB, ANN, 'syn');
  deliver(ANN, DB, 'data', 'client');
  expect(clues('other')).toEqual({});
  deliver(BOB, ANN, 'data');
  expect(clues('other')).toEqual({
    silent: [
      'ann receives requests, but has sent nothing to db for 30 s',
      'it has 1 connection to db; before that, 2 attempts to connect failed, the last with ECONNREFUSED',
    ],
  });
  expect(clues('other', 'always')).toEqual({});
  ann.pool()._pendingQueue.push(1);
  expect(clues()).not.toHaveProperty('silent');
});

it('shows the most frequent recent error, or else the last one of the stuck program', () => {
  const { world, clues, log } = system();
  log(ANN, 'error', 'bad', 'bad', 'bad', 'gave up\nfor good');
  log(BOB, 'warn', 'job 1 is slow', 'job a2-f is slow', 'job 33 is slow', 'job ff4 is slow');
  log(ANN, 'info', 'ok', 'ok', 'ok', 'ok', 'ok');
  expect(clues()['repeats']).toEqual(['4 × bob logs a line like: job ff4 is slow']);
  expect(clues()['error log']).toBeUndefined();
  world.at(30);
  expect(clues()['repeats']).toBeUndefined();
  expect(clues()['error log']).toEqual(['ann at 0:00: gave up']);
  world.start(ANN);
  expect(clues()).not.toHaveProperty('error log');
});

it('shows the last lines before a failed exit that is recent, or belongs to the culprit', () => {
  const { world, clues, log } = system();
  log(ANN, 'info', 'one', 'two', 'three', 'four', 'Error\n    at f (a.js)\n}\n  cause\nmore').exit(ANN, 1);
  world.exit(BOB, 0).exit(BOB, 137, { signal: 'SIGKILL' });
  const lines = ['ann: three', 'ann: four', 'ann: Error', 'ann: cause'];
  expect(clues()['last log']).toEqual(lines);
  world.at(30);
  expect(clues()['last log']).toBeUndefined();
  expect(clues('other')['last log']).toEqual(lines);
});

it('shares nine lines among the goroutines of stuck programs, or gives them to the one that has crashed', () => {
  const { ann, bob, clues } = system();
  ann.goroutines = bob.goroutines = () => Array.from({ length: 20 }, () => 'waits');
  expect(
    [clues(), clues('no-crash', 'always'), clues('other', 'always')].map((each) => each['blocked']?.length),
  ).toEqual([8, 9, undefined]);
  expect(clues('programs-restart')).not.toHaveProperty('blocked');
  expect(clues('confirmed-is-kept')).not.toHaveProperty('blocked');
});

it('stops following a request at a cycle, and at a program that has ended or is down', () => {
  const { world, ann, bob, clues } = system();
  ann.connect(bob, { awaitsResponse: true });
  bob.connect(ann, { awaitsResponse: true });
  expect(clues()['waits for']).toHaveLength(2);
  bob.hasTerminated = true;
  expect(clues()['waits for']).toHaveLength(1);
  world.states.length = 0;
  expect(clues()).toEqual({});
});

it('describes a wait for a database by its statement, and ignores lost sessions and the locks of other databases', () => {
  const { world, ann, bob, db, clues } = system();
  ann.query(db, 'select 1');
  ann.connect(db, { awaitsResponse: true });
  world.at(1);
  ann.query(db, 'select 2');
  ann.kernel.ports.established.pop();
  expect(clues()['waits for']).toEqual(['perhaps data: ann sent select 1 to db 1 s ago']);
  world.at(30);
  expect(clues()['waits for']?.[0]).toMatch(/^nothing that can end/);
  ann.query(bob, 'begin');
  ann.query(db, 'select 3', { activity: 'waits for a lock' });
  expect(clues()['waits for']).toEqual(['a lock in db: ann is blocked in select 3']);
});

it("lists the accused program's goroutines first", () => {
  const { world, ann, bob } = system();
  ann.goroutines = bob.goroutines = () => ['waits'];
  const firstFor = (node: number) =>
    world.monitors.flatMap((each) => each.clues?.({ id: 'other', kind: 'eventually' }, node) ?? [])[0]
      ?.lines[0];

  expect([ANN, BOB].map(firstFor)).toEqual(['ann: waits', 'bob: waits']);
});

it('lists each error that Go programs repeat, without its time, and no routine line', () => {
  const { ann, bob, clues, log } = system();
  ann.goroutines = bob.goroutines = () => [];
  for (let round = 0; round < 3; round += 1) {
    log(BOB, 'error', '[INFO] voting', '2027-01-01T00:00:00.000Z [WARN] refused');
    log(ANN, 'error', '[WARN] timeout');
  }

  expect(clues('other')['repeats']).toEqual([
    '3 × ann logs a line like: [WARN] timeout',
    '3 × bob logs a line like: [WARN] refused',
  ]);
});
