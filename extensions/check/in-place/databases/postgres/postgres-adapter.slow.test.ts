import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { Actor } from '../../../experiments/lab/actor.ts';
import { PostgresServer } from '../../../../../runner/campaign/queue/testing/postgres-server.ts';
import { WatchedData } from '../../experiments/watched-data.ts';
import { describeAdapter } from '../../testing/adapter-conformance.ts';
import { eventually } from '../../testing/eventually.ts';
import { leftOverName } from '../../testing/left-over.ts';
import { OpenHub } from '../../testing/open-hub.ts';
import { PostgresCopy } from './postgres-copy.ts';
import { PostgresSession } from './postgres-session.ts';

interface PgClient {
  on(event: 'error', listener: () => void): PgClient;
  connect(): Promise<void>;
  query(query: object): Promise<{ rows: unknown[][] }>;
  end(): Promise<void>;
}
const pg = createRequire(import.meta.url)('pg') as { Client: new (options: object) => PgClient };

const SCHEMA = `create table items (name text primary key, stock int);
  create table orders (id serial primary key, item text references items);
  create table notes (text text);
  create function shout() returns trigger language plpgsql as $$ begin new.text = new.text || '!'; return new; end $$;
  create trigger shouted before insert on notes for each row execute function shout();
  insert into items values ('lamp', 7), ('desk', 7); insert into orders (item) values ('lamp'); insert into notes values ('a');
  grant all on items, orders, notes, orders_id_seq to clerk`;
const ROWS =
  'select * from items order by 1; table orders; table notes; select last_value from orders_id_seq';
const DATABASES = 'select datname from pg_database order by 1';
const SELL =
  "update items set stock = stock - 1 where name = 'lamp'; insert into orders (item) values ('lamp')";

let server: PostgresServer;
let port: number;

/** `run` returns the values of all rows. */
async function connect(to: number, login: object = {}) {
  const client = new pg.Client({
    host: '127.0.0.1',
    port: to,
    user: 'lockstep',
    password: 'secret',
    database: 'shop',
    ...login,
  });
  await client.on('error', () => undefined).connect();
  const run = async (text: string, values?: unknown[]): Promise<string> =>
    [await client.query({ text, values, rowMode: 'array' })]
      .flat()
      .flatMap(({ rows }) => rows.flat().map(String))
      .join(' ');
  return { run, end: () => client.end() };
}

async function run(to: number, text: string, login?: object): Promise<string> {
  const client = await connect(to, login);
  return client.run(text).finally(client.end);
}

const dump = (): Promise<string> =>
  run(
    port,
    `${ROWS}; ${DATABASES}; select relname from pg_class where relnamespace = 'public'::regnamespace order by 1`,
  );

beforeAll(async () => {
  server = await PostgresServer.start();
  port = Number(new URL(server.url).port);
  await eventually(() => run(port, 'select 1', { database: 'postgres' }).catch(() => false));
  const admin = await connect(port, { database: 'postgres' });
  await admin.run(`create user app createdb password 'secret'; set password_encryption = md5;
    create user clerk password 'secret'; create user root superuser password 'se:cret'`);
  writeFileSync(
    await admin.run('show hba_file'),
    ['app all scram-sha-256', 'clerk all md5', 'root all password', 'all all trust']
      .map((rule) => `host all ${rule}\n`)
      .join(''),
  );
  await admin.run('select pg_reload_conf()');
  await admin.run('create database shop owner app');
  await admin.run(`revoke temp on database shop from public; alter database shop set search_path = public, "a b";
    alter role clerk in database shop set work_mem = '9MB'`);
  await admin.end();
  await run(port, SCHEMA, { user: 'app' });
});
afterAll(() => server.remove());

describe('a copy', () => {
  it('looks like its original, which stays unchanged, and is passed on to a worker', async () => {
    const before = await dump();
    const clerk = { user: 'clerk' };
    const looks = `${ROWS}; show search_path; show work_mem; select current_database(), null, '', 'in ' || current_database(),
      has_database_privilege('shop', 'temp'), pg_get_userbyid(datdba) from pg_database where datname = 'shop'`;
    const hub = new OpenHub('postgres', port, {
      environment: { LOCKSTEP_POSTGRES_SUPERUSER: 'root:se:cret' },
    });
    const client = await connect(await hub.port(), clerk);
    expect(await client.run(looks)).toBe(await run(port, looks, clerk));
    expect(
      await client.run(
        'select $1::text, $2::text, current_database() = $3, current_database() = $4, length($5)',
        [null, '', 'shop', null, 'shop'],
      ),
    ).toBe('null  true null 4');
    await expect(client.run('select current_database()::text::int')).rejects.toThrow('"shop"');
    expect(await client.run(`${SELL}; show deadlock_timeout`)).toBe('100ms');
    await client.end();
    await eventually(() => hub.main.activeCopies.length === 0);
    const count = 'select count(*) from orders';
    expect(await run(await hub.port('worker'), `${SELL}; ${count}`)).toBe('3');
    const [{ name }] = [...hub.main.copies.keys()] as [PostgresCopy];
    expect(await run(await hub.port(), count, { database: name })).toBe('2');
    expect(hub.main.logins).toBe(0);
    expect(hub.hub.hasSeenDatabase).toBe(true);
    expect(await hub.finish()).toEqual([]);
    expect(await dump()).toEqual(before);
  });

  it('can be created by a role that owns neither the database postgres nor the server', async () => {
    const before = await dump();
    await run(port, `create database ${leftOverName()} owner app`);
    const hub = new OpenHub('postgres', port);
    const [to, login] = [await hub.port(), { user: 'app', database: 'fresh' }];
    await expect(connect(to, { ...login, password: 'wrong' })).rejects.toThrow(
      'password authentication failed',
    );
    await expect(connect(to, login)).rejects.toThrow('database "fresh" does not exist');
    await run(to, 'create database fresh', { ...login, database: 'postgres' });
    expect(await run(to, 'select current_database()', login)).toBe('fresh');
    expect(await run(port, DATABASES)).not.toContain('fresh');
    expect(await hub.finish()).toEqual([]);
    expect(await dump()).toEqual(before);
  });

  it('passes a guard with a pattern for its name, and names the cause if another guard fails', async () => {
    const hub = new OpenHub('postgres', port);
    const client = await connect(await hub.port());
    await client.run("do $$ begin assert current_database() like '%op'; end $$");
    await expect(
      client.run("do $$ begin assert right(current_database(), 2) = 'op'; end $$"),
    ).rejects.toThrow('assertion');
    expect(await hub.finish()).toEqual([expect.stringMatching(/current_database.*--disposable/)]);
  });

  it('protects other sessions and owners, and warns of what outlasts the run', async () => {
    const hub = new OpenHub('postgres', port);
    const client = await connect(await hub.port());
    const outsider = await connect(port);
    expect(
      await client.run(`select pg_terminate_backend(${await outsider.run('select pg_backend_pid()')})`),
    ).toBe('null');
    await outsider.run(SELL).finally(outsider.end);
    await client.run('create role guest; reassign owned by clerk to guest; drop owned by app');
    await expect(client.run('reassign owned by app to guest')).rejects.toThrow('terminated');
    expect(await hub.finish()).toEqual([
      expect.stringContaining('REASSIGN OWNED for a role that owns'),
      expect.stringContaining('shop has changed during the check (items, orders, orders_id_seq)'),
      expect.stringMatching(/the check: CREATE ROLE$/),
    ]);
  });

  it('changes only the roles that the tests have created, and drops those at the end', async () => {
    const hub = new OpenHub('postgres', port);
    const client = await connect(await hub.port());
    await client.run('create role fresh');
    await client.run("alter role fresh login; alter role lockstep set work_mem = '7MB'");
    const later = await connect(await hub.port());
    expect(await later.run('show work_mem')).toBe('7MB');
    await expect(later.run("alter role app password 'other'")).rejects.toThrow('terminated');
    expect(await hub.finish()).toContainEqual(
      expect.stringContaining('ALTER ROLE for the existing role app'),
    );
    expect(await run(port, 'show work_mem')).not.toBe('7MB');
    expect(await run(port, "select count(*) from pg_roles where rolname = 'fresh'")).toBe('0');
  });

  it('runs a block that creates a trigger, unless that gets a statement on the original', async () => {
    const hub = new OpenHub('postgres', port);
    const client = await connect(await hub.port());
    const withTrigger = (last: string): string => `do $$ begin
      create or replace function run() returns trigger language plpgsql as $f$ begin execute new.text; return new; end $f$;
      create or replace trigger runs after insert on notes for each row execute function run(); ${last}; end $$`;
    await client.run(withTrigger("comment on table notes is 'in database order'"));
    const changesOriginal = "insert into notes values ('alter database shop connection limit 77 --')";
    await client.run(withTrigger(changesOriginal)).catch(() => undefined);
    const messages = await hub.finish();
    expect(await run(port, "select datconnlimit from pg_database where datname = 'shop'")).toBe('-1');
    expect(messages).toEqual([expect.stringContaining('a string that contains ALTER DATABASE')]);
  });

  it('is named if only its original keeps a role from being dropped', async () => {
    const hub = new OpenHub('postgres', port);
    const client = await connect(await hub.port(), { database: 'postgres' });
    await client.run('drop database shop');
    await expect(client.run('drop role clerk')).rejects.toThrow('terminated');
    expect(await hub.finish()).toContainEqual(
      expect.stringMatching(/^DROP ROLE clerk cannot succeed.* original database shop/),
    );
  });

  it.each([
    [undefined, /shop cannot be copied: permission denied.*must own it.*--disposable/],
    ['root', /^the role in LOCKSTEP_POSTGRES_SUPERUSER cannot log in/],
  ])('is refused without privileges (superuser: %s)', async (superuser, refusal) => {
    const hub = new OpenHub('postgres', port, { environment: { LOCKSTEP_POSTGRES_SUPERUSER: superuser } });
    await expect(connect(await hub.port(), { user: 'clerk' })).rejects.toThrow('terminated');
    expect(await hub.finish()).toEqual([expect.stringMatching(refusal)]);
  });

  it('is refused for a foreign table', async () => {
    await run(
      port,
      'create foreign data wrapper w; create server s foreign data wrapper w; create foreign table far () server s',
    );
    onTestFinished(() => run(port, 'drop foreign data wrapper w cascade'));
    const hub = new OpenHub('postgres', port);
    await expect(connect(await hub.port())).rejects.toThrow('terminated');
    expect(await hub.finish()).toEqual([expect.stringContaining('foreign table far')]);
  });
});

describe('a disposable database', () => {
  it.each([
    [
      'app',
      [
        `${SELL}; delete from notes; create table carts (id serial primary key)`,
        'create database fresh',
        'reassign owned by app to app',
      ],
    ],
    ['clerk', ['update items set stock = 0']],
  ])('is restored with the privileges of %s', async (user, statements) => {
    const before = await dump();
    const hub = new OpenHub('postgres', port, { isDisposable: true });
    const client = await connect(await hub.port(), { user });
    for (const statement of statements) await client.run(statement);
    expect(await dump()).not.toBe(before);
    expect(await hub.finish()).toEqual([]);
    expect(await dump()).toEqual(before);
  });

  it('is not restored if that would fire a trigger', async () => {
    const hub = new OpenHub('postgres', port, { isDisposable: true });
    await run(await hub.port(), "update notes set text = 'b'", { user: 'clerk' });
    expect(await hub.finish()).toEqual([
      expect.stringContaining('only its owner can restore the table notes'),
    ]);
  });
});

it.each(['lockstep', 'app'])(
  "reads and restores the data inside a test's transaction as %s",
  async (user) => {
    const hub = new OpenHub('postgres', port, { isDisposable: true });
    const client = await connect(await hub.port(), { user });
    const { main } = hub;
    await client.run("begin; insert into notes values ('of the test')");
    const data = new WatchedData(main.connections);
    await data.addCopy(main.activeCopies[0]);
    main.observer = data;
    main.actors.set(1, new Actor('A', main.now));
    await client.run(SELL);
    expect(await data.changedTables()).toEqual(['items', 'orders']);
    expect(data.obstacleOf(main.traffic.calls)).toBeNull();
    const state = `${ROWS}; show session_replication_role; show row_security; show lock_timeout`;
    const checkpoint = await client.run(state);
    expect(checkpoint).toMatch(/ origin on 0$/);
    await data.saveCheckpoint();

    await data.stores.restore(data.before);
    expect(await data.changedTables()).toEqual([]);
    expect(await data.shared.isAborted()).toBe(false);
    expect(await client.run(`${SELL}; insert into notes values ('c') returning text`)).toBe('c!');
    await expect(client.run('select 1 / 0 from items')).rejects.toThrow('zero');
    expect(await data.shared.isAborted()).toBe(true);
    expect(data.obstacleOf(main.traffic.calls)).toEqual(expect.stringContaining('one failed statement'));

    expect(await data.restoreCheckpoint()).toEqual([]);
    expect(await client.run(state)).toEqual(checkpoint);
    await client.run('rollback');
  },
);

const address = () => ({ host: '127.0.0.1', port });
const SUPERUSER = { user: 'lockstep', password: () => Promise.resolve('') };

it('restores rows beside one that is locked, and sees a statement that waits for it', async () => {
  const copy = new PostgresCopy({ address: address(), role: SUPERUSER, isSuperuser: true }, 'shop');
  const [holder, client] = [await connect(port), await connect(port)];
  const [before, rows] = [await copy.store.read(), await client.run(ROWS)];
  const lock = "select from items where name = 'desk' for update";
  await holder.run(`begin; ${lock}`);
  await client.run("update items set stock = 0 where name = 'lamp'");
  await copy.store.write(before, ['items']);
  expect(await client.run(ROWS)).toEqual(rows);
  expect(await copy.hasLockWait()).toBe(false);
  const waiting = client.run(lock).finally(client.end);
  await eventually(() => copy.hasLockWait());
  await Promise.all([holder.end(), waiting]);
  copy.disconnect();
});

it.each([
  [undefined, '1s client'],
  [true, '1s session'],
])('has a session with its own settings (may be pooled: %s)', async (mayBePooled, expected) => {
  const session = new PostgresSession(address(), SUPERUSER, 'shop', { lock_timeout: '1s' }, mayBePooled);
  onTestFinished(() => session.close());
  const queries = [
    "select current_setting(name) || ' ' || source from pg_settings where name = 'lock_timeout'",
    "select ''",
    'select null',
    'values (1, 2), (3, 4)',
    'commit; show lock_timeout',
  ];
  expect(await Promise.all(queries.map((query) => session.query(query)))).toEqual([
    expected,
    '',
    null,
    '1',
    mayBePooled ? '0' : '1s',
  ]);
});

describeAdapter({
  kind: 'postgres',
  async reset() {
    await run(port, 'drop database if exists stock with (force)', { database: 'postgres' });
    await run(port, 'create database stock', { database: 'postgres' });
    await run(port, 'create table items (id serial)', { database: 'stock' });
    return port;
  },
  async connect(to) {
    const client = await connect(to, { database: 'stock' });
    return {
      add: () => client.run('insert into items default values'),
      count: async () => Number(await client.run('select count(*) from items')),
      close: client.end,
    };
  },
  inventory: () => run(port, DATABASES, { database: 'postgres' }),
});
