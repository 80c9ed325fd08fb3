import { once } from 'node:events';
import { connect as connectReally, createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { readerOf } from '../../../check/experiments/state/stores.ts';
import { SECOND, always, defineSystem } from '../../../../sim/index.ts';
import { migration } from '../../deployment/migration.ts';
import { connect } from '../../node/net/net.ts';
import { simulate } from '../../script/simulate.ts';
import { inlineProgram } from '../../testing/inline-program.ts';
import { observedRun } from '../../testing/observed-run.ts';
import { refillStatements } from '../shared/contents/refill.ts';
import type { HasTestServer, TestServer } from '../shared/contents/test-server.ts';
import { mariadb } from './mariadb.ts';
import { logIn } from './testing/wire-client.ts';

/** All tests share this node, and so its template. */
const db = mariadb({
  database: 'bank',
  schema: ['./testing/bank.sql', './testing/accounts.sql'],
  migrate: { command: 'node wire-migration.mjs', cwd: './testing' },
  state: 'select balance from accounts where id = 1',
  invariants: { 'no note is bad': "select words from notes where words like 'bad%'" },
});

const open = () => connect({ host: 'db', port: 3306 });
const sessionOf = (user: string) => logIn(open(), user, 'bank');

it('serves sessions on the virtual clock, keeps their commits through crashes, and checks invariants', async () => {
  const run = simulate(
    1,
    async (world) => {
      await world.start('db', db);
      // Only a recovery takes time.
      expect(world.now).toBeLessThan(SECOND / 10);
      const socket = open();
      const [ann, bob, reader, root] = [
        await logIn(socket, 'ann', 'bank'),
        await sessionOf('owner'),
        await sessionOf('reader'),
        await sessionOf('root'),
      ];
      expect(
        await ann(
          "select note, luck < 1e-6 seeded, date(now()) day, @@datadir folder, null nothing, repeat('x', 300) text from transfers",
        ),
      ).toEqual([
        {
          note: 'migrated',
          seeded: 1,
          day: '2026-01-01',
          folder: expect.stringMatching(/^\/+var\/lib\/mysql\/$/) as unknown,
          nothing: null,
          text: 'x'.repeat(300),
        },
      ]);

      // Accounts have their privileges, and only root writes to a read-only server.
      expect(await reader('select * from doubled')).toEqual([{ n: 6 }]);
      expect(await reader('delete from accounts')).toBe('error 1142');
      await root('set global read_only = 1');
      expect(await ann('delete from transfers')).toBe('error 1290');
      expect(await root('delete from transfers')).toBe(1);
      await root('set global read_only = 0');

      // A wait for a lock ends with its timeout, or when the holder disconnects.
      const payIn = 'update accounts set balance = balance + 5 where id = 1';
      await ann('begin');
      await ann('update accounts set balance = 0');
      await bob('set innodb_lock_wait_timeout = 2');
      const before = world.now;
      expect(await bob(payIn)).toBe('error 1205');
      expect(Math.round((world.now - before) / SECOND)).toBe(2);
      expect(world.state('db')).toEqual([{ balance: 100 }]);
      const waiting = bob(payIn);
      await world.sleep(500);
      socket.destroy();
      expect(await waiting).toBe(1);
      expect(world.state('db')).toEqual([{ balance: 105 }]);

      // The state of a locked table stays as it was.
      await bob('lock tables accounts write');
      await bob(payIn);
      expect(world.state('db')).toEqual([{ balance: 105 }]);
      await bob('set wait_timeout = 1');
      await world.sleep('2s');
      expect(world.state('db')).toEqual([{ balance: 110 }]);

      const crashedAt = world.now;
      await world.restart('db');
      expect(world.now - crashedAt).toBeGreaterThan(SECOND / 10);
      expect(await (await sessionOf('ann'))('select max(balance) most from accounts')).toEqual([
        { most: 110 },
      ]);
      await world.inject({ kind: 'diskWipe', node: 'db', for: SECOND });
      await world.sleep('2s');
      expect(world.state('db')).toEqual([{ balance: 100 }]);

      const env = { DATABASE_URL: 'mysql://app@db/bank' };
      await world.start('job', migration('../../deployment/testing/migrations', { env }));
      await world.upgrade('job');
      const late = await sessionOf('ann');
      expect(await late('select * from notes')).toEqual([{ words: 'once', is_read: 0 }]);
      await late("insert into notes (words) values ('bad1'), ('bad2'), ('bad3'), ('bad4')");
    },
    { timeout: '30s' },
  );
  await expect(run).rejects.toThrow(/no note is bad: words 'bad1'; words 'bad2'; words 'bad3'(?!;)/);
});

it('refuses an account that no simulated client can match', async () => {
  const run = simulate(
    1,
    async (world) => {
      await world.start('db', db);
      const root = await sessionOf('root');
      await root("create user far@'10.%'");
      await sessionOf('far');
    },
    { timeout: '5s' },
  );
  await expect(run).rejects.toThrow("does not simulate the host of the account 'far'@'10.%'");
});

it('names a repeated SQL error in the report of a failure', async () => {
  const client = inlineProgram(() => ({
    query: async () => (await sessionOf('ann'))('select * from missing'),
  }));
  const system = defineSystem({
    nodes: { db, client },
    properties: [always('there are few responses', ({ responses }) => responses.length < 3)],
  });
  const requests = [1, 2, 3].map((second) => ({
    at: second * SECOND,
    node: 'client',
    body: { call: 'query' },
  }));
  const { violation } = await observedRun(system, { faults: [], requests });
  expect(violation?.clues).toEqual([
    { label: 'repeats', lines: ["3 × db: Table 'bank.missing' doesn't exist, in select * from missing"] },
  ]);
});

it('has a test server whose snapshots restore every kind of value', async () => {
  await db.load();
  const server = (await (db as typeof db & HasTestServer).testServer()) as TestServer;
  expect(Object.keys((await server.snapshot(readerOf))().tables)).toEqual(['accounts', 'transfers']);
  const gateway = createServer((client) => server.accept(client)).listen(0, '127.0.0.1');
  await once(gateway, 'listening');
  const socket = connectReally((gateway.address() as AddressInfo).port, '127.0.0.1');
  onTestFinished(() => (socket.destroy(), gateway.close(), server.close()));
  const query = await logIn(socket, 'ann', 'bank_test');
  const snapshot = async () => (await server.snapshot(readerOf))();
  await query('delete from transfers');
  await query(
    'create table `it``s` (id bigint, name text, flags bit(9), ratio float, twice int as (flags * 2))',
  );
  await query(
    "insert into `it``s` (id, name, flags, ratio) values (9007199254740993, 'é''', 257, 1234567), (2, null, null, null)",
  );

  const contents = await snapshot();
  expect(JSON.parse(contents.tables['it`s'])).toEqual([
    { id: '9007199254740993', name: "é'", flags: { hex: '0101' }, ratio: '1234567' },
    { id: '2', name: null, flags: null, ratio: null },
  ]);
  expect(contents.schema.match(/(?<=CREATE TABLE )\S+/g)).toEqual(['`accounts`', '`it``s`', '`transfers`']);
  expect(await snapshot()).toEqual(contents);
  expect(server.isInTransaction).toBe(false);
  await query('do 1');
  expect(await snapshot()).toBe(contents);
  await query('delete from `it``s`');
  expect((await snapshot()).tables).toEqual({ ...contents.tables, 'it`s': '[]' });
  for (const statement of refillStatements(contents)) expect(await query(statement)).toBeTypeOf('number');
  expect(await snapshot()).toEqual(contents);
  await query('drop database bank');
  for (let attempt = 0; attempt < 2; attempt += 1)
    await expect(snapshot()).rejects.toThrow('Unknown database');
});

it.each([{}, { database: '' }])('refuses the options %j', (options) => {
  expect(() => mariadb(options)).toThrow('name the database');
});

it.each([
  ['select * from accounts for share', 'FOR SHARE'],
  ["select words->>'$.a' from notes", 'the operator -> or ->>'],
  [
    'insert into accounts (id) values (1) as new on duplicate key update id = new.id',
    'a row alias in INSERT',
  ],
  ["select 'a' collate utf8mb4_0900_ai_ci", 'utf8mb4_0900_ai_ci'],
])('refuses %s, which works only on MySQL', async (statement, feature) => {
  const run = simulate(1, async (world) => {
    await world.start('db', db);
    await (
      await sessionOf('root')
    )(statement);
  });
  await expect(run).rejects.toThrow(`uses ${feature} of MySQL, which is not simulated`);
});

it('passes any other syntax error to its client', async () => {
  await simulate(1, async (world) => {
    await world.start('db', db);
    expect(await (await sessionOf('root'))('select * from accounts for shares')).toBe('error 1064');
  });
});
