import { describe, expect, it, vi } from 'vitest';
import { Actor } from '../../experiments/lab/actor.ts';
import { MILLISECOND } from '../../../../sim/index.ts';
import { memoryAgent } from '../testing/memory-agent.ts';
import { MemoryDatabase } from '../testing/memory-database.ts';
import { delay, inVirtualTime, timed } from '../testing/virtual-time.ts';
import { Workspaces } from './workspaces.ts';

const READ = 'select n from stock';

async function open(isDisposable = false) {
  const agents = new Set();
  const workspaces = new Workspaces(
    { agents, workspaceOf: ({ identity }) => workspaces.find(identity) },
    isDisposable,
  );
  async function start(name: string, worker: string | null = name) {
    const agent = memoryAgent({ agent: name, worker });
    agents.add(agent);
    return Object.assign(agent, { workspace: await workspaces.assign(agent.identity) });
  }
  const runner = await start('runner', null);
  const database = new MemoryDatabase('shop', { stock: 1 });
  return {
    agents,
    start,
    runner,
    main: runner.workspace,
    database,
    connect: (opener = {}) => database.connect(runner.workspace, opener),
  };
}

describe('the workers of a test runner', () => {
  it(
    'get up to six workspaces, and then share the least used',
    inVirtualTime(async () => {
      const { start, main } = await open();
      const workers = await Promise.all([...'aabcdefgh'].map((name) => start(name)));
      const distinct = [...new Set(workers.map(({ workspace }) => workspace))];
      expect(workers.map(({ workspace }) => distinct.indexOf(workspace))).toEqual([
        0, 0, 1, 2, 3, 4, 5, 1, 2,
      ]);
      expect(distinct.every(({ parent }) => parent === main)).toBe(true);
    }),
  );

  it(
    'take over from one that exits, unless the main workspace has been used since',
    inVirtualTime(async () => {
      const { start, agents } = await open();
      const [ms, first] = await timed(start('a'));
      await start('seed', null);
      setTimeout(() => agents.delete(first), 100);
      const second = await start('b');
      agents.delete(second);
      await start('migration', null);
      expect({
        waitedMs: ms,
        secondTakesOver: second.workspace === first.workspace,
        thirdTakesOver: (await start('c')).workspace === first.workspace,
      }).toEqual({ waitedMs: 0, secondTakesOver: true, thirdTakesOver: false });
    }),
  );

  it.each(['disposable', 'connected', 'serving'])('share a main workspace that is %s', async (state) => {
    const { start, main, runner, database } = await open(state === 'disposable');
    await start('shell', null);
    if (state === 'connected') await main.use(database);
    runner.servesHttp = state === 'serving';
    expect((await start('a')).workspace).toBe(main);
  });
});

describe('a workspace', () => {
  it('disconnects from a copy once its last user has left', async () => {
    const { main, database } = await open();
    const disconnect = vi.spyOn(database, 'disconnect');
    const states = [await main.use(database), await main.use(database)].map((leave) => {
      leave();
      const active = main.activeCopies.length;
      main.disconnectIdleCopies();
      return [active, disconnect.mock.calls.length];
    });
    expect(states).toEqual([
      [1, 0],
      [0, 1],
    ]);
  });

  it(
    'pauses its own processes and the runner, but no other worker',
    inVirtualTime(async () => {
      const { start, runner } = await open();
      const [service, child, other] = [await start('a'), await start('child', 'a'), await start('b')];
      await service.workspace.hideTime(() => delay(1), service);
      await service.workspace.hideTime(() => delay(1));
      await delay(1);
      expect([service, child, runner, other].map(({ calls }) => calls)).toEqual([
        ...['service', 'neighbour', 'bystander'].map((role) => [
          `pause ${role}`,
          `resume ${role}`,
          'pause bystander',
          'resume bystander',
        ]),
        [],
      ]);
    }),
  );

  it.each([
    ['service', 'idle', 1],
    ['other', 'idle', 101],
    ['other', 'in a transaction', 1],
    ['service', 'set aside', 101],
    ['other', 'shared', 1],
  ])(
    'that is frozen for 100 ms serves the %s process on a connection that is %s after %i ms',
    inVirtualTime(async (agent, state, ms) => {
      const { main, connect, start } = await open();
      const client = connect({ agent });
      if (state !== 'idle') await client.query('begin');
      if (state === 'set aside' || state === 'shared') main.setIdleTransactionsAside(new Actor('A', 0));
      main.observer = { shares: () => state === 'shared' };
      void main.freeze(await start('service', null), () => delay(100));
      expect(await timed(client.query(READ))).toEqual([ms, 1]);
    }),
  );

  it.each([
    ['postgres', 'select sleep(50)', [70, true]],
    ['mariadb', 'select sleep(500)', [110, false]],
    ['postgres', 'select sleep(95)', [110, true]],
    ['redis', 'select sleep(500)', [20, true]],
    ['redis', 'begin', [110, false]],
  ])(
    'waits for silence after %s gets %s: %j',
    inVirtualTime(async (kind, sql, expected) => {
      const { main, connect } = await open();
      connect();
      void connect({ kind }).query(sql);
      expect(await timed(main.waitUntilQuiet(20 * MILLISECOND, 100 * MILLISECOND))).toEqual(expected);
    }),
  );

  it("attributes a native client's call to the request that is likeliest to run", async () => {
    const { main, connect } = await open();
    const { proxied } = connect();
    expect(main.originOf(null, proxied)).toBeNull();
    expect(main.hasNativeClient).toBe(false);
    const ranked = [
      { movedAt: 2 },
      { movedAt: 1 },
      { status: 200, movedAt: 3 },
      { isHeld: true, movedAt: 5 },
      { calls: [{ result: null, fault: null }], movedAt: 4 },
    ].map((state) => Object.assign(new Actor('A', 0), state));
    for (const id of [3, 1, 4, 0, 2]) main.actors.set(id, ranked[id]);
    expect(main.originOf({ request: 1, stack: ['a.js:1'] }, proxied)).toEqual({
      actor: ranked[1],
      stack: ['a.js:1'],
      isOfMiddleware: false,
    });
    expect(main.hasNativeClient).toBe(false);
    expect(main.originOf(null, { gate: { transactionOf: ranked[4] } }).actor).toBe(ranked[4]);
    for (const actor of ranked) {
      expect(main.originOf(null, proxied).actor).toBe(actor);
      actor.isOver = true;
    }
    expect(main.originOf({ request: 1 }, proxied)).toBeNull();
    expect(main.hasNativeClient).toBe(true);
  });
});

describe('a proxied connection', () => {
  it.each([
    ['postgres', true, false],
    ['postgres', false, true],
    ['redis', true, true],
  ])(
    'to %s (pooled: %s) survives a fault: %s',
    inVirtualTime(async (kind, isPooled, survives) => {
      const { main, connect } = await open();
      const [client, actor] = [connect({ kind, isPooled }), new Actor('A', 0)];
      main.actors.set(1, actor);
      await client.query(READ, { request: 1 });
      actor.fault = { kind: 'break-after', at: { ...actor.calls[0], occurrence: 1 } };
      await client.query(READ, { request: 1 }).catch(() => undefined);
      expect(client.isOpen()).toEqual(survives);
      expect(client.proxied.backgroundTables.size).toBe(0);
    }),
  );

  it(
    'keeps the order of writes behind one that is delayed',
    inVirtualTime(async () => {
      const { main, connect } = await open();
      const client = connect();
      main.actors.set(1, new Actor('A', 0));
      main.observer = { beforeWrite: () => delay(10) };
      expect(
        await Promise.all([client.query('update stock set n = 5', { request: 1 }), client.query(READ)]),
      ).toEqual([5, 5]);
      void client.query(READ);
      expect(client.proxied.isBusy).toBe(true);
    }),
  );

  it(
    "is borrowed between the client's statements, which see nothing of that",
    inVirtualTime(async () => {
      const client = (await open()).connect();
      const borrow = () =>
        client.proxied.borrow(async (server) => {
          await delay(20);
          server.write('update stock set n = 5');
          return server.read((bytes) =>
            bytes.length === 0
              ? null
              : [(JSON.parse(String(bytes)) as { result: string }).result, bytes.length],
          );
        });
      const steps = [
        client.query('select sleep(50) from stock'),
        borrow(),
        delay(60).then(() => client.query(READ)),
      ];
      expect(await Promise.all(steps.map(timed))).toEqual([
        [50, 1],
        [71, '5'],
        [72, 5],
      ]);
      void client.query('select sleep(20000)');
      await expect(borrow()).rejects.toThrow('is in use');
    }),
  );
});
