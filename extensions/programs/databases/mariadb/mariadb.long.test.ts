import { once } from 'node:events';
import { cpSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { beforeAll, expect, it, onTestFinished, vi } from 'vitest';
import { SECOND, always, defineSystem } from '../../../../sim/index.ts';
import { program } from '../../runtime/program.ts';
import { runSystem } from '../../runtime/run-system.ts';
import type { ScriptWorld } from '../../script/script-world.ts';
import { simulate } from '../../script/simulate.ts';
import { observedRun } from '../../testing/observed-run.ts';
import { mariadb } from './mariadb.ts';
import { clientFolder, installClients } from '../shared/testing/install-clients.ts';

const FOLDER = clientFolder('mysql2');
const BANK = join(FOLDER, 'bank.mjs');
const OPTIONS = { database: 'bank', schema: './testing/bank.sql' };

beforeAll(() => installClients('mysql2', join(import.meta.dirname, 'testing/bank.mjs')));

const db = mariadb({ ...OPTIONS, state: 'select balance from accounts order by id' });
const client = program(BANK);

async function inRun<T>(script: (world: ScriptWorld) => Promise<T>, seed = 7): Promise<T> {
  let found: T | undefined;
  await simulate(seed, async (world) => {
    await world.start('db', db);
    await world.start('client', client);
    found = await script(world);
  });
  return found as T;
}

const result = (work: string, seed?: number): Promise<unknown> =>
  inRun((world) => world.call('client', work), seed);
const balances = (...all: number[]): object => all.map((balance) => ({ balance }));

it('derives times and random numbers from the seed, and reveals nothing about the real machine', async () => {
  const first = await result('numbers');
  expect(JSON.stringify(first)).toMatch(
    /"time":"2026-01-01 12:00:0.*"folder":"\/+var\/lib\/mysql\/","host":"localhost"/,
  );
  expect(await result('numbers')).toEqual(first);
  expect(await result('numbers', 8)).not.toEqual(first);
});

it('runs lock waits and sleeps on the virtual clock', async () => {
  expect(await result('waits')).toEqual({
    tooLong: ['ER_LOCK_WAIT_TIMEOUT', 50],
    slept: [[{ slept: 0 }], 7],
    // mysql2 knows the errors of MySQL, and has no name for this one.
    limited: [1969, 2],
    freed: ['done', 3],
  });
});

it('resolves a deadlock', async () => {
  expect(await result('deadlock')).toEqual([
    ['done', 1],
    ['ER_LOCK_DEADLOCK', 0],
  ]);
});

it("a failure's report names an SQL error that occurs repeatedly, even if the client ignores it", async () => {
  const system = defineSystem({
    nodes: { db, client },
    properties: [always('there are few responses', ({ responses }) => responses.length < 3)],
  });
  const body = { call: 'ask', with: ['select * from missing'] };
  const requests = [1, 2, 3].map((second) => ({ at: second * SECOND, node: 'client', body }));
  const { violation } = await observedRun(system, { faults: [], requests });
  expect(violation?.clues).toEqual([
    { label: 'repeats', lines: ["3 × db: Table 'bank.missing' doesn't exist, in select * from missing"] },
  ]);
});

it('releases the locks of a client that has disconnected', async () => {
  expect(await result('leave')).toEqual([[{ got: 1 }], 2]);
});

it('accepts TLS connections and long messages', async () => {
  expect(await result('encrypted')).toEqual([true, 300_000, 500_000]);
});

it('exposes committed data, keeps it through crashes, and loses it when the disk is wiped', async () => {
  await inRun(async (world) => {
    const ask = (statement: string): Promise<unknown> => world.call('client', 'ask', statement);
    await ask('call pay_in(1, 5)');
    await ask('begin');
    await ask('update accounts set balance = 0');
    expect(world.state('db')).toEqual(balances(105, 100, 100));
    await world.crash('db');
    await world.restart('db');
    await world.sleep('2s');
    expect(await ask('commit')).toBe('closed');
    await ask('call pay_in(2, 1)');
    await world.kill('db', 'SIGKILL');
    await world.sleep('3s');
    expect(world.state('db')).toEqual(balances(105, 101, 100));
    await world.inject({ kind: 'diskWipe', node: 'db', for: SECOND });
    await world.sleep('2s');
    expect(world.state('db')).toEqual(balances(100, 100, 100));
  });
});

it('loses the last commits if it is configured to write its log once a second', async () => {
  await inRun(async (world) => {
    for (const statement of ['set global innodb_flush_log_at_trx_commit = 0', 'call pay_in(1, 5)'])
      await world.call('client', 'ask', statement);
    await world.sleep('3s');
    await world.call('client', 'ask', 'call pay_in(2, 5)');
    expect(world.state('db')).toEqual(balances(105, 105, 100));
    await world.crash('db');
    await world.restart('db');
    await world.sleep('2s');
    expect(world.state('db')).toEqual(balances(105, 100, 100));
  });
});

it('keeps running while a client has locked a watched table', async () => {
  await inRun(async (world) => {
    for (const statement of ['lock tables accounts write', 'update accounts set balance = 1'])
      await world.call('client', 'ask', statement);
    expect(world.state('db')).toEqual(balances(100, 100, 100));
    await world.call('client', 'ask', 'unlock tables');
    expect(world.state('db')).toEqual(balances(1, 1, 1));
  });
});

it('names the line of a schema that the server rejects', async () => {
  const file = join(FOLDER, 'broken.sql');
  writeFileSync(file, 'create table a (id int);\n\n-- The same again.\ncreate table a (id int);\n');
  await expect(mariadb({ database: 'bank', schema: file }).load()).rejects.toMatchObject({
    message: "Table 'a' already exists",
    position: { file, line: 4 },
  });
});

it('gives declared accounts their privileges, and keeps all but root from writing to a read-only server', async () => {
  const schema = join(FOLDER, 'accounts.sql');
  writeFileSync(
    schema,
    `create table notes (n int);
     create definer = 'owner'@'10.%' view counted as select count(*) n from notes;
     create view doubled as select n * 2 n from counted;
     create user reader identified by 'other' require ssl;
     create user writer@localhost identified by 'other', far@'10.%';
     grant select on bank.* to reader, far@'10.%';
     grant insert on bank.notes to writer@localhost;`,
  );
  const [insert, select] = ['insert into notes values (1)', 'select * from doubled'];
  const run = simulate(1, async (world) => {
    await world.start('db', mariadb({ database: 'bank', schema }));
    await world.start('client', client);
    const as = (user: string, ...statements: string[]) => world.call('client', 'as', user, ...statements);
    expect(await as('writer', insert, select)).toEqual(['done', 'ER_TABLEACCESS_DENIED_ERROR']);
    expect(await as('reader', insert, select)).toEqual(['ER_TABLEACCESS_DENIED_ERROR', [{ n: 2 }]]);
    expect(await as('owner', insert)).toEqual(['done']);
    const trigger = 'create trigger twice before insert on notes for each row set new.n = 2';
    expect(await as('anyone', trigger, insert, 'create user late')).toEqual(['done', 'done', 'done']);
    expect(await as('root', 'set global read_only = 1', insert)).toEqual(['done', 'done']);
    expect(await as('anyone', insert, select)).toEqual(['ER_OPTION_PREVENTS_STATEMENT', [{ n: 8 }]]);
    await as('far', select);
  });
  await expect(run).rejects.toThrow("does not simulate the host of the account 'far'@'10.%'");
});

function bank(locks: boolean) {
  const invariants = {
    'no money is lost or made': 'select sum(balance) total from accounts having total <> 300',
  };
  const transfer = [{ call: 'transfer', with: [locks] }];
  return defineSystem({
    nodes: { db: mariadb({ ...OPTIONS, invariants }), ann: client, bob: client },
    requests: { ann: transfer, bob: transfer },
    duration: 20 * SECOND,
  });
}

it('finds a lost update', async () => {
  expect((await runSystem(bank(false), 1)).violation?.property).toBe('no-money-is-lost-or-made');
});

it('gives the same run for a seed, with deadlocks and crashes', { timeout: 600_000 }, async () => {
  const system = bank(true);
  for (let seed = 1; seed <= 6; seed += 1) {
    const [first, second] = [await runSystem(system, seed), await runSystem(system, seed)];
    expect(first.violation).toBeNull();
    expect(second.hash).toEqual(first.hash);
  }
});

it.each([
  ['concurrent', 1],
  ['sequential', 0],
])(
  "warns that a migration's rows depend on real time only if its statements run concurrently (here: %s)",
  async (mode, count) => {
    const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
    onTestFinished(() => warn.mockRestore());
    cpSync(join(import.meta.dirname, 'testing/two-sessions-migration.mjs'), join(FOLDER, 'two-sessions.mjs'));
    const migrate = { command: `node two-sessions.mjs ${mode}`, cwd: FOLDER };
    await simulate(1, (world) => world.start('db', mariadb({ database: 'bank', migrate })));
    expect(warn.mock.calls.filter(([text]) => /several connections at once/.test(String(text)))).toHaveLength(
      count,
    );
  },
);

it('runs a migration command against the temporary database, with the same result each time', async () => {
  let decoyConnections = 0;
  const decoy = createServer((socket) => {
    decoyConnections += 1;
    socket.destroy();
  }).listen(0, '127.0.0.1');
  await once(decoy, 'listening');
  onTestFinished(() => void decoy.close());
  cpSync(join(import.meta.dirname, 'testing/project-migration.mjs'), join(FOLDER, 'migration.mjs'));
  const env = { DB_PORT: String((decoy.address() as AddressInfo).port) };
  const rowsAfter = async (command: string): Promise<unknown> => {
    let rows: unknown;
    await simulate(1, async (world) => {
      const migrate = { command, cwd: FOLDER, env };
      await world.start('db', mariadb({ database: 'bank', migrate, state: 'select * from log' }));
      rows = world.state('db');
    });
    return rows;
  };
  const rows = await rowsAfter('node migration.mjs');
  expect(rows).toMatchObject([
    { note: 'got 1', made: expect.stringMatching(/^2026-01-01 11:00:00/) as string },
  ]);
  expect(await rowsAfter('node ./migration.mjs')).toEqual(rows);
  expect(decoyConnections).toBe(0);
  await expect(rowsAfter('echo done')).rejects.toThrow('leaves the database empty');
});
