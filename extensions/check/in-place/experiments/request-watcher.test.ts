import { describe, expect, it, vi } from 'vitest';
import { MemoryDatabase } from '../testing/memory-database.ts';
import { MemoryService } from '../testing/memory-service.ts';
import type { MemoryRoutes } from '../testing/memory-service.ts';
import { delay, inVirtualTime, timed } from '../testing/virtual-time.ts';
import type { Observation, RequestListener, Visit } from './observation.ts';
import { UntestedRoutes } from '../../untested-routes.ts';
import { RequestWatcher } from './request-watcher.ts';

const VISIT = 'update visits set n = n + 1';
const OVERLAPPING = 'another request of the tests was in progress';
const msOf = (path: string): number => Number(path.split('/')[2]);
const ROUTES: MemoryRoutes = {
  read: ({ query }) => query('select n from stock'),
  write: ({ query }) => query('select n from stock').then(() => query(VISIT)),
  refuse: ({ query }) => query(VISIT).then(() => 409),
  session: ({ query }) => query('select n from stock').then(() => query(VISIT, { isOfMiddleware: true })),
  both: ({ query }) => query(VISIT).then(() => query(VISIT, { isOfMiddleware: true })),
  late: ({ query, sleep, path }) => void sleep(msOf(path)).then(() => query(VISIT)),
  slow: ({ query, sleep, path }) => query(VISIT).then(() => sleep(msOf(path))),
  open: ({ query }) => query('begin').then(() => query(VISIT)),
};

/** With `run`, each request is followed by these experiments. */
function watch(run?: Visit['run'], routes = ROUTES) {
  const seen: Observation[] = [];
  const gaps: string[] = [];
  let id = 0;
  const listener: RequestListener = {
    requests: 0,
    untested: new UntestedRoutes(),
    wantsFiles: () => false,
    observe(_workspace, observation) {
      seen.push(observation);
      return run === undefined ? null : { traits: {}, run, skip: (reason) => gaps.push(reason) };
    },
    miss: (_workspace, { path }, reason) => gaps.push(`${path}: ${reason}`),
  };
  const service = new MemoryService(
    routes,
    (workspace) => new RequestWatcher(workspace, { listener, token: '', nextId: () => (id += 1) }),
  );
  return { service, seen, gaps, database: service.database, workspace: service.workspace };
}

describe('the observation of a request', () => {
  it.each([
    ['GET /read', 1, { changed: [], reads: ['stock'], declaredRoute: 'GET /:any' }],
    ['POST /read', 21, { changed: [], writeShapes: [] }],
    ['POST /write', 6, { changed: ['visits'], writeShapes: [expect.stringContaining('visits')] }],
    ['POST /refuse', 1, { changed: [], status: 409 }],
    ['GET /session', 6, { changed: ['visits'], declaredRoute: 'GET (middleware)' }],
    ['POST /session', 6, { declaredRoute: 'POST /:any' }],
    ['GET /both', 6, { declaredRoute: 'GET /:any' }],
    ['POST /late/200', 204, { changed: ['visits'] }],
    ['POST /late/400', 20, { changed: [] }],
  ])(
    '%s takes %i ms',
    inVirtualTime(async (line, ms, expected) => {
      const { service, seen } = watch();
      expect((await timed(service.send(line, { pattern: '/:any' })))[0]).toBe(ms);
      expect(seen).toMatchObject([{ obstacle: null, sharesTransaction: false, ...expected }]);
    }),
  );

  it(
    'waits for a late write as long as a login is in progress',
    inVirtualTime(async () => {
      const { service, seen, workspace } = watch();
      workspace.logins = 1;
      setTimeout(() => (workspace.logins = 0), 500);
      await service.send('POST /late/600');
      expect(seen).toMatchObject([{ changed: ['visits'], declaredRoute: undefined }]);
    }),
  );

  it(
    'names what rules out experiments',
    inVirtualTime(async () => {
      const { service, seen, database } = watch();
      await service.send('POST /read', { foreignServer: 'queue:1' });
      await service.send('POST /write', { foreignServer: 'queue:1' });
      vi.spyOn(database.store, 'read').mockRejectedValueOnce(new Error('locked'));
      await service.send('POST /write');
      expect(seen.map(({ obstacle }) => obstacle)).toEqual([
        null,
        expect.stringContaining('queue:1'),
        'the data cannot be read: locked',
      ]);
    }),
  );

  it.each([
    [[VISIT], { sharesTransaction: true, obstacle: expect.stringContaining('only PostgreSQL') as unknown }],
    [['select n from stock'], { sharesTransaction: true, obstacle: null }],
    [['commit', VISIT], { sharesTransaction: false, obstacle: null, changed: ['visits'] }],
    [['commit', 'begin', VISIT, 'commit'], { sharesTransaction: false }],
    [['begin', VISIT, 'commit'], { sharesTransaction: true }],
  ])(
    'notices an earlier transaction around %j',
    inVirtualTime(async (statements, expected) => {
      const { service, seen, database, workspace } = watch(undefined, {
        async inside({ id }) {
          for (const sql of statements) await client.query(sql, { request: id });
        },
      });
      const client = database.connect(workspace);
      await client.query('begin');
      await service.send('POST /inside');
      expect(seen).toMatchObject([expected]);
    }),
  );
});

describe('simultaneous requests', () => {
  it.each([
    ['take turns', 'POST /slow/400', 0, 'POST /write', ['/slow/400', '/write'], []],
    [
      'overlap after half a second',
      'POST /slow/600',
      0,
      'POST /write',
      ['/slow/600'],
      [`/write: ${OVERLAPPING}`],
    ],
    ['leave no gap if they only read', 'POST /slow/600', 0, 'GET /read', ['/slow/600'], []],
    [
      'displace a long poll',
      'POST /slow/3200',
      3100,
      'POST /slow/300',
      ['/slow/300'],
      ['/slow/3200: its response is a stream, or has not ended'],
    ],
  ])(
    '%s',
    inVirtualTime(async (_name, first, afterMs, second, paths, expectedGaps) => {
      const { service, seen, gaps } = watch();
      await Promise.all([service.send(first), delay(afterMs).then(() => service.send(second))]);
      await service.send('POST /read', null);
      expect(seen.map(({ request }) => request.path)).toEqual(paths);
      expect(gaps).toEqual(expectedGaps);
    }),
  );

  it(
    'wait for experiments of any length, with their clocks paused',
    inVirtualTime(async () => {
      const { service, seen, gaps } = watch(() => delay(5000));
      await Promise.all([0, 4000, 4000].map((ms) => delay(ms).then(() => service.send('POST /write'))));
      expect(seen).toHaveLength(3);
      expect(gaps).toEqual([]);
      expect(service.agent.calls.slice(0, 6)).toEqual([
        'pause service',
        'pause bystander',
        'pause bystander',
        'releaseConnections',
        'resume service',
        'resume bystander',
      ]);
    }),
  );

  it.each([
    [1000, 1],
    [3000, 0],
  ])(
    'allow experiments only once an unwatched one of %i ms has ended',
    inVirtualTime(async (ms, runs) => {
      const run = vi.fn();
      const { service, gaps } = watch(run);
      await Promise.all([service.send('POST /slow/600'), service.send(`POST /slow/${ms}`)]);
      expect(run).toHaveBeenCalledTimes(runs);
      expect(gaps.includes(OVERLAPPING)).toBe(runs === 0);
    }),
  );
});

describe('experiments', () => {
  it(
    'are undone even if they fail, also in a database that only they have used',
    inVirtualTime(async () => {
      const audit = new MemoryDatabase('audit', { visits: 7 });
      const { service, database, workspace } = watch(async () => {
        await workspace.use(audit);
        for (const each of [database, audit]) await each.connect(workspace).query(VISIT);
        throw new Error('a bug');
      });
      await expect(service.send('POST /write')).rejects.toThrow('a bug');
      expect(database).toMatchObject({ values: { visits: 1 }, counter: 1 });
      expect(audit).toMatchObject({ values: { visits: 7 }, counter: 0 });
      expect(service.notes).toEqual([]);
      expect(workspace.observer).toBeNull();
    }),
  );

  it.each([
    ['sql', [expect.stringMatching(/not restored after the experiments: visits$/)]],
    ['redis', []],
  ])(
    'name the tables of kind %s that still differ',
    inVirtualTime(async (kind, notes) => {
      const { service, database } = watch(() => Promise.resolve(void (database.values.visits = 9)));
      Object.assign(database.store, { kind, write() {} });
      await service.send('POST /write');
      expect(service.notes).toEqual(notes);
    }),
  );

  it(
    "run beside a test's idle transaction, but not beside the request's own",
    inVirtualTime(async () => {
      const run = vi.fn();
      const { service, gaps, database, workspace } = watch(run);
      const client = database.connect(workspace);
      await client.query('begin');
      expect((await timed(service.send('POST /write')))[0]).toBeLessThan(400);
      await service.send('POST /open');
      expect(run).toHaveBeenCalledTimes(1);
      expect(client.isOpen()).toBe(true);
      expect(gaps).toEqual([expect.stringContaining('leaves a transaction open')]);
    }),
  );
});
