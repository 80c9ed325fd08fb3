import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { program } from '../../runtime/program.ts';
import { simulate } from '../../script/simulate.ts';
import { postgres } from './postgres.ts';

const CLIENT = fileURLToPath(new URL('testing/database-client.ts', import.meta.url));
const ENCRYPTED_CLIENT = fileURLToPath(new URL('testing/encrypted-client.ts', import.meta.url));
const SCHEMA = fileURLToPath(new URL('testing/accounts.sql', import.meta.url));

const db = postgres({ schema: SCHEMA, state: 'select * from accounts order by id' });

/** Calls a function of the client in a separate run, and returns its result. */
async function result(work: string): Promise<unknown> {
  let found: unknown;
  await simulate(7, async (world) => {
    await world.start('db', db);
    await world.start('client', program(CLIENT));
    found = await world.call('client', work);
  });
  return found;
}

it('has times, random numbers and ids that are the same in each run', async () => {
  const first = await result('readNumbers');
  expect(first).toMatchObject({ time: '2026-01-01 12:00', user: 'client' });
  expect(await result('readNumbers')).toEqual(first);
});

it('aborts one of two deadlocked transactions after a second', async () => {
  const { outcomes, ms } = (await result('deadlock')) as { outcomes: readonly string[]; ms: number };
  expect(outcomes).toEqual(['done', expect.stringContaining('40P01 deadlock detected Process 6 waits')]);
  expect(ms).toBeGreaterThan(1000);
  expect(ms).toBeLessThan(2000);
});

it('runs its timeouts on the virtual clock', async () => {
  expect(await result('timeouts')).toEqual([
    ['done', 10_000],
    ['57014 canceling statement due to statement timeout', 3000],
    ['55P03 canceling statement due to lock timeout', 2000],
    ['terminating connection due to idle-in-transaction timeout', 3000],
  ]);
});

it('reports serialization failures to serializable transactions', async () => {
  expect(await result('serializable')).toEqual([
    'done',
    expect.stringContaining('40001 could not serialize access'),
  ]);
});

it('orders and fails concurrent clients identically in each run', async () => {
  const first = await result('compete');
  const everyone = Array.from({ length: 11 }, (_client, at) => at);
  const [[{ before, served }]] = first as [[{ before: number; served: number[] }]];
  expect(before).toBe(0);
  expect(served.toSorted((one, other) => one - other)).toEqual(everyone);
  expect(served).not.toEqual(everyone);
  expect(await result('compete')).toEqual(first);
});

it('refuses a connection to a database other than the one that the first client named', async () => {
  expect(await result('askForAnother')).toEqual(['3D000 database "other" does not exist', 'done']);
});

it('accepts TLS connections', async () => {
  await simulate(7, async (world) => {
    await world.start('db', db);
    await world.start('client', program(ENCRYPTED_CLIENT));
    expect(await world.call('client', 'connect')).toEqual({
      plain: [false, 2],
      require: [true, 2],
      'verify-full': [true, 2],
      direct: [true, 2],
      unchecked: [true, 2],
      'authority of another server': [true, 2],
    });
  });
});

it('rolls back uncommitted work in a crash, and exposes committed data', async () => {
  const states: unknown[] = [];
  await simulate(7, async (world) => {
    await world.start('db', db);
    await world.start('client', program(CLIENT));
    states.push(world.state('db'));
    await world.call('client', 'beginTransfer');
    states.push(world.state('db'));
    await world.crash('db');
    await world.restart('db');
    await world.sleep('1s');
    states.push(await world.call('client', 'readBalances'));
  });
  const committed = [
    { id: 1, balance: 100 },
    { id: 2, balance: 50 },
  ];
  expect(states).toEqual([undefined, committed, [100, 50]]);
});

it('lets one session cancel or terminate another', async () => {
  const first = await result('endOther');
  const { pid } = first as { pid: number };
  expect(first).toMatchObject({
    seen: expect.arrayContaining([{ pid, query: 'select pg_sleep(100)', wait_event: 'PgSleep' }]) as unknown,
    cancelled: '57014 canceling statement due to user request',
    ended: 'terminating connection due to administrator command',
  });
  expect(await result('endOther')).toEqual(first);
});

it('delivers notifications to listeners when they are committed', async () => {
  const news = { channel: 'news', processId: expect.any(Number) as number };
  expect(await result('listen')).toMatchObject({
    before: [],
    heard: [
      { ...news, payload: 'first' },
      { ...news, payload: 'second' },
    ],
  });
});

it('copies rows from clients and to them', async () => {
  expect(await result('copy')).toEqual([
    'done COPY 2',
    '22P02 invalid input syntax for type integer: "fifty"',
    'done 1\t100\n2\t100\n3\t30\n4\t40\nCOPY 4',
  ]);
});

it('keeps its data after a kill, and has no state while it is down', async () => {
  await simulate(7, async (world) => {
    await world.start('db', db);
    await world.start('client', program(CLIENT));
    await world.call('client', 'beginTransfer');
    expect(world.state('db')).toHaveLength(2);
    await world.kill('db');
    await world.sleep('100ms');
    expect(world.state('db')).toBeUndefined();
    await world.sleep('3s');
    expect(await world.call('client', 'readBalances')).toEqual([100, 50]);
  });
});

it.each([
  [0, [0, 100]],
  [1000, [0, 0]],
])('loses unflushed asynchronous commits if it crashes after %i ms', async (wait, balances) => {
  await simulate(7, async (world) => {
    await world.start('db', db);
    await world.start('client', program(CLIENT));
    await world.call('client', 'commitLate', wait);
    await world.crash('db');
    await world.restart('db');
    await world.sleep('1s');
    expect(await world.call('client', 'readBalances')).toEqual(balances);
  });
});

it('cannot extend tables on a full disk, and acknowledges commits late on a slow one', async () => {
  const seen: unknown[] = [];
  await simulate(7, async (world) => {
    await world.start('db', db);
    await world.start('client', program(CLIENT));
    await world.inject({ kind: 'diskFull', node: 'db', for: 2_000_000 });
    seen.push(await world.call('client', 'fill'));
    await world.sleep('2s');
    await world.inject({ kind: 'diskSlow', node: 'db', latency: [5_000_000, 5_000_000] });
    seen.push(await world.call('client', 'fill'));
  });
  expect(seen).toEqual([
    [expect.stringMatching(/^53100 could not extend file .*: No space left on device/), 0, 0],
    ['done', 5, 0],
  ]);
});

it('starts with the data that a migration script creates', async () => {
  const migrated = postgres({ migrate: fileURLToPath(new URL('testing/migrate.ts', import.meta.url)) });
  await simulate(7, async (world) => {
    await world.start('db', migrated);
    await world.start('client', program(CLIENT));
    expect(await world.call('client', 'readBalances')).toEqual([10]);
  });
  const file = fileURLToPath(new URL('testing/broken-migration.ts', import.meta.url));
  await expect(postgres({ migrate: file }).load()).rejects.toThrow('no table for postgres');
});

it('reports the line of a schema that the server rejects, and a missing file', async () => {
  const broken = fileURLToPath(new URL('testing/broken.sql', import.meta.url));
  await expect(postgres({ schema: broken }).load()).rejects.toMatchObject({
    message: 'syntax error at or near "tabel"',
    position: { file: broken, line: 3 },
  });
  await expect(postgres({ schema: '/none.sql' }).load()).rejects.toThrow('there is no such file');
});

it('reports a missing column in the state query', async () => {
  const unknown = postgres({ schema: SCHEMA, state: 'select owner from accounts' });
  await expect(unknown.load()).rejects.toThrow(/'select owner from accounts': column "owner" does not exist/);
  await postgres({ schema: SCHEMA, state: 'select * from made_later' }).load();
  const invariants = {
    'one that holds': 'select 1 where false;',
    'a mistake': 'select 1 from accounts where owned',
  };
  await expect(postgres({ schema: SCHEMA, invariants }).load()).rejects.toThrow(
    /'select 1 from accounts where owned': column "owned" does not exist/,
  );
  const divided = { 'one that holds': 'select 1 where false', another: 'select 1 / (id - 1) from accounts' };
  await expect(postgres({ schema: SCHEMA, invariants: divided }).load()).rejects.toThrow(
    /'select 1 \/ \(id - 1\) from accounts': division by zero/,
  );
});
