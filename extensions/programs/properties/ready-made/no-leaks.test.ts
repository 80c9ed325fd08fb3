import { expect, it } from 'vitest';
import { ANN, BOB, DB } from '../testing/mock-program.ts';
import { MockWorld } from '../testing/mock-world.ts';
import { noLeaks } from './no-leaks.ts';

function system(latestEnd?: number) {
  const world = new MockWorld(noLeaks(), latestEnd);
  const [ann, db] = [world.start(ANN), world.start(DB)];
  return { world, ann, db, query: (statement = 'select 1', fields = {}) => ann.query(db, statement, fields) };
}

it.each<[string, (parts: ReturnType<typeof system>) => unknown, number, string?]>([
  ['an idle session', ({ query }) => query(), 1],
  [
    'an idle transaction',
    ({ world, query }) => (world.at(30), query('begin', { error: 'no' })),
    2,
    'a session of ann is idle for 30 s after begin, which failed: no',
  ],
  ['a recent transaction', ({ world, query }) => (world.at(31), query('begin')), 2],
  ['a busy transaction', ({ query }) => query('begin', { activity: 'working' }), 2],
  ['the transaction of a crashed client', ({ world, query }) => (query('begin'), world.start(ANN)), 2],
  [
    'a statement in flight',
    ({ ann, query }) => (query('begin'), (ann.kernel.ports.established[0].awaitsResponse = true)),
    2,
  ],
  ['one kept connection', ({ ann, query }) => ann.pool(query(), query('listen jobs')), 1],
  [
    'one kept connection that is needed',
    ({ ann, query }) => ann.pool(query())._pendingQueue.push(1),
    1,
    'the pg pool of ann has 1 connection checked out, one idle for 1 min after select 1',
  ],
  [
    'two kept connections',
    ({ ann, query }) => ann.pool(query(), query()),
    1,
    'the pg pool of ann has 2 connections checked out, one idle for 1 min after select 1',
  ],
  [
    'a closed connection',
    ({ ann, query }) => ann.pool('closed', query()),
    1,
    'the pg pool of ann has 1 closed connection checked out',
  ],
  ['a connection that has only just closed', ({ world, ann }) => (world.at(41), ann.pool('closed')), 1],
])('decides on %s', (_name, history, exercised, seen) => {
  const parts = system();
  history(parts);
  expect(parts.world.end().violation?.seen).toEqual(seen);
  expect(parts.world.exercised).toEqual(exercised);
});

it.each([
  ['before the faults', 1, false],
  ['only during the faults', 0, true],
])('doubts one kept connection if its pool had none checked out %s: %i', (_name, doubts, hasFault) => {
  const { world, ann, query } = system();
  const pool = ann.pool(query());
  pool._idle.push({ client: pool._clients[0] });
  if (hasFault) world.emit('onFault', { kind: 'pause', node: 'db' }, false);
  world.exchange(ANN, {});
  pool._idle.pop();
  expect(world.end().violation).toBeNull();
  expect(
    world.claims.filter(({ severity, scope }) => severity === 'gap' && scope === undefined),
  ).toHaveLength(doubts);
});

it('checks 50 s after the last request of the workload', () => {
  const { world, query } = system();
  query('begin');
  world.at(15).exchange(ANN, {}).at(20).request(ANN, {}, BOB);
  expect(world.at(50).exchange(ANN, {}).end().violation).toMatchObject({
    at: 65,
    node: ANN,
    others: [DB],
    evidence: [2],
  });
});

it.each([
  [true, true, undefined],
  [false, true, 'no-leaked-transaction'],
  [true, false, 'no-leaked-connection'],
])('waits for a late commit (%s) and a late release (%s)', (commits, releases, id) => {
  const { world, ann, query } = system(3600);
  const session = query('begin');
  const pool = ann.pool(session, query());
  world.at(200);
  session.isInTransaction = !commits;
  if (releases) pool._idle.push({ client: pool._clients[1] });
  expect(world.end().violation?.id).toBe(id);
});

it('reports a transaction that is certainly leaked before one whose statement may be in flight', () => {
  const { world, ann, query } = system();
  query('begin');
  ann.kernel.ports.established[0].awaitsResponse = true;
  query('begin', { error: 'second' });
  expect(world.end().violation?.seen).toMatch(/second$/);
});

it('forgets a leak whose session and program have ended', () => {
  const { world, ann, query } = system(3600);
  ann.pool(query('begin'), query());
  world.at(200).start(BOB).query(world.start(DB), 'select 1');
  ann.hasTerminated = true;
  expect(world.end().violation).toBeNull();
});
