import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { Backend } from './backend.ts';
import { Server, isReady } from './server.ts';

afterEach(() => void vi.restoreAllMocks());

/** Creates a server without a process. It claims to be ready, and its queries have no rows. */
function launched(data?: object, name = 'run1') {
  const supervisor = {
    folder: temporaryProject({ [`${name}/postmaster.pid`]: '1\nready' }),
    kind: { programs: '/bin' },
    start: vi.fn(),
    restart: vi.fn(),
    end: vi.fn(),
    hasEnded: () => true,
    outputOf: () => ['last words'],
    deadline: vi.fn(),
    expectPreloaded: (_name: string, _machine: unknown, started: Promise<void>) => started,
  };
  const server = Server.launch(supervisor, name, { data });
  onTestFinished(() => server.end());
  return {
    server,
    query: vi.spyOn(server, 'query').mockResolvedValue(null),
    queryIn: vi.spyOn(server, 'queryIn').mockResolvedValue(null),
  };
}

it.each([
  [{ isUnnamed: true }, false, true, 'shop'],
  [{ isUnnamed: true }, true, false, 'postgres'],
  [undefined, false, false, 'postgres'],
])(
  'lets one client name a database that has no name and no writes (%j, written: %s)',
  async (data, hasWritten, isNamed, name) => {
    const { server } = launched(data);
    if (hasWritten) server.markWritten();
    expect({
      postgres: await server.provideDatabase('postgres'),
      shop: await server.provideDatabase('shop'),
      other: await server.provideDatabase('other'),
    }).toEqual({ postgres: true, shop: isNamed, other: false });
    expect(server.database).toEqual(name);
    expect(server.usesAsyncCommit).toBe(false);
  },
);

it.each([
  [null, 'shop'],
  ['1', 'postgres'],
])(
  'watches the first database that a client has created, unless postgres has a table (%s)',
  async (table, name) => {
    const { server, queryIn } = launched({ isUnnamed: true });
    queryIn.mockResolvedValue(table);
    for (const database of ['postgres', 'template1', 'shop', 'other'])
      await server.onClientConnected(database);
    expect(server.database).toBe(name);
  },
);

it('writes nothing to a standby, whose unknown users log in as postgres', async () => {
  const { server, query } = launched({}, 'standby1');
  const open = vi.spyOn(Backend, 'open').mockResolvedValue(null);
  expect(await server.ensureRole('ann')).toBe(true);
  query.mockResolvedValue('1');
  expect(await server.ensureRole('bob')).toBe(false);
  expect(await server.provideDatabase('postgres')).toBe(false);
  expect(await server.losesStateInCrash()).toBe(false);
  expect(await server.hasUnflushedWal()).toBe(false);
  for (const user of ['ann', 'bob']) await server.open({ user });
  expect(open.mock.calls.map(([, { user }]) => user)).toEqual(['postgres', 'bob']);
  expect(query).toHaveBeenCalledTimes(2);
  const processes = vi.spyOn(server.machine, 'processes');
  server.machine.last = 5;
  await server.promote(() => (server.machine.last = 7));
  expect(await server.hasUnflushedWal()).toBe(true);
  expect(processes.mock.calls).toEqual([[[6, 7]]]);
  query.mockResolvedValue(null);
  expect(await server.hasUnflushedWal()).toBe(false);
});

it.each([
  [false, 'others', '1', false],
  [true, 'others', null, true],
  [true, 'time', null, true],
  [true, 'client', '1', false],
  [true, null, '1', true],
  [true, null, null, false],
])(
  'tells whether a session waits (idle: %s, event: %s, row of an old server: %s)',
  async (isIdle, waitsFor, row, expected) => {
    const { server, query } = launched();
    query.mockResolvedValue(row);
    vi.spyOn(server.machine, 'process').mockReturnValue({ isIdle, waitsFor });
    expect(await server.isWaiting(5)).toBe(expected);
  },
);

it('suspends the background writer once for each start', async () => {
  const { server, query } = launched();
  const process = vi.spyOn(server.machine, 'process');
  await server.holdCommits();
  query.mockResolvedValue('3');
  await server.holdBackgroundWriter();
  await server.holdBackgroundWriter();
  await expect(server.restart()).rejects.toThrow('does not start: last words');
  await server.holdBackgroundWriter();
  expect(process.mock.calls).toEqual([[3], [3]]);
});

it('has started when it is ready, and each child process is idle or gone', async () => {
  const { server } = launched();
  server.machine.last = 3;
  const processes = vi
    .spyOn(server.machine, 'processes')
    .mockReturnValue([{ realPid: 0 }, { realPid: 9, isIdle: true }]);
  await server.waitUntilStarted();
  expect(processes.mock.calls).toEqual([[[2, 3]]]);
  processes.mockReturnValue([{ realPid: 0 }, { realPid: 9, isIdle: false }]);
  await expect(server.waitUntilStarted()).rejects.toThrow('does not start');
  expect(isReady(temporaryProject({ 'postmaster.pid': '1\n/already\nstarting' }))).toBe(false);
});

it('quotes the name of its database for psql', () => {
  expect(launched({ database: "it's" }).server.schemaDatabase().psqlArguments.at(-1)).toBe("dbname='it\\'s'");
});
