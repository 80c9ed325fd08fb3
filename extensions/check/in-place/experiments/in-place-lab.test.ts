import { isIPv4 } from 'node:net';
import { expect, it, vi } from 'vitest';
import { Actor } from '../../experiments/lab/actor.ts';
import { InconclusiveExperiment, LabError } from '../../experiments/lab/lab-error.ts';
import { MILLISECOND, SECOND } from '../../../../sim/index.ts';
import { MemoryService } from '../testing/memory-service.ts';
import type { MemoryRoutes } from '../testing/memory-service.ts';
import { delay, inVirtualTime, timed } from '../testing/virtual-time.ts';
import { InPlaceLab } from './in-place-lab.ts';
import { WatchedData } from './watched-data.ts';

const VISIT = 'update visits set n = n + 1';
const msOf = (path: string): number => Number(path.split('/')[2]);
const ROUTES: MemoryRoutes = {
  write: ({ query }) => query(VISIT),
  slow: ({ query, sleep, path }) => sleep(msOf(path)).then(() => query(VISIT)),
  late: ({ query, sleep, path }) => void sleep(msOf(path)).then(() => query(VISIT)),
  busy: ({ query, path }) => void query(`select sleep(${msOf(path)}) from stock`),
  hang: () => new Promise(() => undefined),
  open: ({ query }) => query('begin'),
};

/** Opens a lab after a request that has taken 10 ms. */
async function openLab() {
  const service = new MemoryService(ROUTES, () => null);
  const { workspace, database, agent } = service;
  const data = new WatchedData([]);
  workspace.observer = data;
  await data.addCopy(database);
  const traits = { needsClient: false, hasHung: false, hasLeaked: false, hasBackgroundWork: false };
  let id = 0;
  const lab = new InPlaceLab({
    workspace,
    data,
    service: agent,
    copyPort: 0,
    duration: 10 * MILLISECOND,
    token: '',
    traits,
    nextId: () => (id += 5003),
  });
  lab.beginExperiment();
  await delay(1);
  function send(path: string) {
    const actor = new Actor('A', lab.now);
    const abort = lab.send(
      actor,
      { method: 'POST', path, headers: {}, body: '' },
      0,
      ({ status }) => (actor.status = status),
    );
    return Object.assign(actor, { abort });
  }
  return { lab, send, service, workspace, database, agent, data, traits };
}

it(
  'sends each experiment from another loopback address',
  inVirtualTime(async () => {
    const { lab, send, service } = await openLab();
    for (let count = 0; count < 30; count += 1) {
      lab.beginExperiment();
      send('/write');
      await delay(5);
    }
    const clients = service.copies
      .map(({ client }) => client)
      .filter((client) => isIPv4(client) && /^127\.[1-9]/.test(client));
    expect(new Set(clients).size).toBe(30);
    expect(lab.experiments).toBe(31);
  }),
);

it.each([
  ['/write', 1000, [2, true]],
  ['/late/100', 1000, [102, true]],
  ['/late/2000', 1000, [1, true]],
  ['/busy/200', 100, [201, true]],
  ['/busy/900', 100, [400, false]],
  ['/open', 100, [400, false]],
  ['/hang', 1000, [200, true]],
  ['/hang', 100, [100, false]],
  ['/slow/600', 1000, [602, true]],
])(
  'waits for %s with a timeout of %i ms, unless it is idle: %j',
  inVirtualTime(async (path, ms, expected) => {
    const { lab, send, agent } = await openLab();
    const polls = vi.spyOn(agent, 'isIdle');
    expect(await timed(lab.waitUnlessIdle([send(path)], () => false, ms * MILLISECOND))).toEqual(expected);
    expect(polls.mock.calls.length).toBeLessThan(20);
  }),
);

it.each<[string, (opened: Awaited<ReturnType<typeof openLab>>) => unknown, number]>([
  ['a native client', ({ workspace }) => (workspace.hasNativeClient = true), 100],
  ['known background work', ({ traits }) => (traits.hasBackgroundWork = true), 100],
  ['new background work', ({ database, workspace }) => database.connect(workspace).query(VISIT), 100],
  ['a login', ({ workspace }) => (workspace.logins = 1), 400],
])(
  'takes no request for idle beside %s',
  inVirtualTime(async (_name, prepare, ms) => {
    const opened = await openLab();
    await prepare(opened);
    expect(
      await timed(opened.lab.waitUnlessIdle([opened.send('/write')], () => false, 100 * MILLISECOND)),
    ).toEqual([ms, false]);
  }),
);

it(
  "lets a request without a response wait for the other's work, and stops at its condition",
  inVirtualTime(async () => {
    const { lab, send } = await openLab();
    const other = send('/late/500');
    await delay(5);
    expect(await timed(lab.waitUnlessIdle([send('/write')], () => false, SECOND))).toEqual([2, true]);
    expect(await timed(lab.waitUnlessIdle([send('/hang')], () => other.calls.length > 0, SECOND))).toEqual([
      494,
      false,
    ]);
  }),
);

it(
  'takes a request for slow while it is on its way, and twice while its timer is due',
  inVirtualTime(async () => {
    const { lab, send, workspace, agent } = await openLab();
    const isSlow = (actor: Actor, ms = 200) => lab.isSlow(actor, ms * MILLISECOND);
    const hung = send('/hang');
    expect(await isSlow(hung)).toBe(true);
    const sleeping = send('/slow/100');
    await delay(1);
    send('/hang');
    await delay(5);
    expect({
      supersededRequest: await isSlow(hung),
      timerNotDue: await isSlow(sleeping, 50),
      timerDue: await isSlow(sleeping),
      askedAgain: await isSlow(sleeping),
    }).toEqual({ supersededRequest: false, timerNotDue: false, timerDue: true, askedAgain: false });
    workspace.logins = 1;
    expect({ hung: await isSlow(hung), idle: await isSlow(new Actor('B', 0)) }).toEqual({
      hung: true,
      idle: false,
    });
    await agent.exit();
    expect(await isSlow(hung)).toBe(false);
    expect(() => send('/write')).toThrow(LabError);
  }),
);

it.each([
  ['/slow/30', 32],
  ['/slow/100', 102],
  ['/nothing', 2],
  ['/hang', 62],
])(
  'holds a first call until %s has caught up',
  inVirtualTime(async (path, ms) => {
    const { lab, send } = await openLab();
    const [first] = [send('/write'), send(path)];
    expect(await timed(lab.waitUntil(() => first.status === 200, SECOND))).toEqual([ms, true]);
  }),
);

it(
  'gives a confirmation more time, until one has hung',
  inVirtualTime(async () => {
    const { lab, send, agent } = await openLab();
    const timeoutAfterHang = async (ms: number): Promise<number> => {
      const { abort } = send('/hang');
      await delay(ms);
      abort();
      return lab.timeouts.hang / SECOND;
    };
    const search = lab.timeouts;
    lab.findSources(false);
    expect(await timeoutAfterHang(4000)).toBe(3.02);
    expect(lab.separatesRuns).toBe('never');
    lab.isConfirming = true;
    lab.findSources(true);
    for (const [name, time] of Object.entries({ ...search })) {
      expect(time).toBeGreaterThan(MILLISECOND);
      expect(lab.timeouts[name]).toBeGreaterThan(time);
    }
    expect({ firstHang: await timeoutAfterHang(3000), secondHang: await timeoutAfterHang(3001) }).toEqual({
      firstHang: 30.02,
      secondHang: 3.02,
    });
    expect(lab.separatesRuns).toBe('if needed');
    expect(agent.calls).toEqual(['findSources true']);
    await lab.leaveSecond(20_500);
    expect(lab.wallTime).toBe(21_000);
  }),
);

it(
  'notices late and background work, and reads the data after it',
  inVirtualTime(async () => {
    const { lab, send, database, workspace, data } = await openLab();
    const state = () => ({
      late: lab.hasWorkedLate,
      background: lab.hasSeenBackgroundWork,
      worker: lab.isUsedByWorker('redis.visits'),
    });
    const redis = database.connect(workspace, { kind: 'redis' });
    send('/write');
    await delay(5);
    expect(state()).toEqual({ late: false, background: false, worker: false });
    expect((await timed(lab.read()))[0]).toBe(0);
    send('/late/2');
    await delay(5);
    expect(state()).toEqual({ late: true, background: false, worker: false });
    await database.connect(workspace).query(VISIT);
    expect(state()).toEqual({ late: true, background: true, worker: false });
    setTimeout(() => void redis.query(VISIT), 30);
    const after = await lab.read();
    expect(lab.changes(data.before, after)).toMatchObject([{ added: [{ n: 4 }] }]);
    expect(lab.isUsedByWorker('redis.visits')).toBe(true);
    expect(lab.isCurrent(data.before)).toBe(true);
    expect(lab.isCurrent(after)).toBe(false);
    lab.beginExperiment();
    expect(state()).toMatchObject({ background: true, worker: false });
  }),
);

it.each([false, true])(
  'repairs the pool after a fault, at once if a leak is known: %s',
  inVirtualTime(async (hasLeaked) => {
    const { lab, send, agent, traits, database, workspace } = await openLab();
    traits.hasLeaked = hasLeaked;
    const first = send('/write');
    await delay(5);
    send('/write').fault = { kind: 'break-before', at: first.calls[0] };
    await delay(5);
    send('/write');
    await database.connect(workspace).query(VISIT);
    expect(agent.calls.splice(0)).toEqual(hasLeaked ? ['releaseConnections'] : []);
    lab.beginExperiment();
    await delay(1);
    expect(agent.calls).toEqual(['releaseConnections']);
    expect(lab.hasSeenBackgroundWork).toBe(false);
  }),
);

it.each([
  ['mariadb', null, true, [0, true]],
  ['mariadb', null, false, [0, false]],
  ['mariadb', 'done', true, [0, false]],
  ['postgres', null, true, [0, false]],
  ['redis', null, false, [250, true]],
  ['mongodb', null, false, [250, true]],
  ['redis', 'done', true, [0, false]],
])(
  'tells whether a call to %s with the result %s is blocked (lock wait: %s)',
  inVirtualTime(async (server, result, hasWait, expected) => {
    const { lab, database } = await openLab();
    vi.spyOn(database, 'hasLockWait').mockResolvedValue(hasWait);
    expect(await timed(lab.isBlocked({ server, result }))).toEqual(expected);
  }),
);

it(
  'keeps the first crash, closes the requests, and is up after a restart',
  inVirtualTime(async () => {
    const { lab, send } = await openLab();
    const actor = send('/hang');
    await delay(5);
    for (const error of ['first', 'second']) lab.crashed({ error, mechanism: '' });
    await delay(1);
    expect(actor.status).toBe(0);
    expect(lab.isDown).toBe(true);
    expect(lab.takeCrash().error).toBe('first');
    expect(lab.takeCrash()).toBeNull();
    expect((await timed(lab.waitUntilReady()))[0]).toBe(20);
    expect(lab.isDown).toBe(false);
  }),
);

it(
  'breaks only the pooled connections that copies have left busy',
  inVirtualTime(async () => {
    const { lab, database, workspace } = await openLab();
    const clients = [true, false, true, true].map((isPooled) => database.connect(workspace, { isPooled }));
    for (const client of clients.slice(0, 3)) await client.query('begin');
    clients[2].proxied.setTransactionAside();
    await lab.finish();
    expect(clients.map((client) => client.isOpen())).toEqual([false, true, true, true]);
  }),
);

it(
  "retries a read once, and gives no verdict on writes inside a test's transaction",
  inVirtualTime(async () => {
    const { lab, send, database, workspace, data } = await openLab();
    const read = vi.spyOn(database.store, 'read').mockRejectedValueOnce(new Error('locked'));
    expect(await lab.read()).toEqual(data.before);
    read.mockRejectedValue(new Error('locked'));
    await expect(lab.read()).rejects.toThrow('the data cannot be read: locked');
    const client = database.connect(workspace);
    await client.query('begin');
    client.proxied.setTransactionAside();
    await expect(lab.restore(data.before)).rejects.toThrow(
      'cannot be restored while a test has a transaction open',
    );
    read.mockRestore();
    send('/hang');
    await client.query(VISIT, null);
    await expect(lab.read()).rejects.toThrow('its writes cannot be seen');
  }),
);

it.each([
  [false, null, Object, 0],
  [true, null, InconclusiveExperiment, 1],
  [false, 'it locks', LabError, 1],
])(
  'rolls a shared transaction back if it is aborted (%s) or has an obstacle (%s)',
  inVirtualTime(async (isAborted, obstacle, type, rollbacks) => {
    const { lab, data } = await openLab();
    const rollBack = vi.fn();
    data.shared = { isAborted: () => Promise.resolve(isAborted), obstacleOf: () => obstacle, rollBack };
    expect((await lab.read().catch((error: Error) => error)).constructor).toBe(type);
    expect(lab.sharesTransaction).toBe(true);
    expect(rollBack).toHaveBeenCalledTimes(rollbacks);
  }),
);
