import { beforeAll, expect, it } from 'vitest';
import { CAPABILITY, encodeLogin, encodePacket } from '../../../../programs/databases/mariadb/protocol.ts';
import { describeAdapter } from '../../testing/adapter-conformance.ts';
import { eventually } from '../../testing/eventually.ts';
import { leftOverName } from '../../testing/left-over.ts';
import { IS_MYSQL, TestMariadb } from '../../testing/mariadb-server.ts';
import { OpenHub } from '../../testing/open-hub.ts';
import { throughHub } from '../../testing/through-hub.ts';
import { Peer } from '../peer.ts';
import { parsePacket } from './mariadb-login.ts';
import { MariadbSession } from './mariadb-session.ts';

const server = new TestMariadb();
const AUTHENTICATION_SWITCH = 0xfe;

async function logIn(url: string, user = 'admin'): Promise<MariadbSession> {
  const peer = await Peer.connect({ host: '127.0.0.1', port: Number(new URL(url).port) });
  await peer.read(parsePacket);
  peer.write(encodeLogin(user, CAPABILITY.namedMethod | CAPABILITY.multiResults));
  for (
    let next = await peer.read(parsePacket);
    next.body[0] === AUTHENTICATION_SWITCH;
    next = await peer.read(parsePacket)
  )
    peer.write(encodePacket({ sequence: next.sequence + 1, body: Buffer.alloc(0) }));
  return new MariadbSession(peer);
}

/** Runs statements as a user without a password, and returns the values of all their rows. A semicolon before a comment ends none. */
async function run(url: string, statements: string, user = 'admin'): Promise<string> {
  const session = await logIn(url, user);
  const values: string[] = [];
  try {
    for (const statement of statements.split(/;(?! *\/\*)/))
      values.push(...(await session.texts(statement)).flat());
  } finally {
    session.close();
  }
  return values.join(' ');
}

const recreate = (database: string): string =>
  `drop database if exists ${database}; create database ${database}`;

/** The statements that run the SQL that an expression computes. */
const computed = (expression: string): string =>
  IS_MYSQL ? `set @s = ${expression}; prepare s from @s; execute s` : `execute immediate ${expression}`;

/** The same, as the body of a procedure. */
const computingBody = (expression: string): string =>
  IS_MYSQL ? `begin ${computed(expression)}; end`.replaceAll(';', '; /**/') : computed(expression);

/** Gives every account a privilege while `work` runs. */
async function withPublic<T>(privilege: string, work: () => Promise<T>): Promise<T> {
  const [grant, revoke] = IS_MYSQL
    ? [
        `create role everyone; grant ${privilege} to everyone; set global mandatory_roles = 'everyone'`,
        "set global mandatory_roles = ''; drop role everyone",
      ]
    : [`grant ${privilege} to public`, `revoke ${privilege} from public`];
  await run(server.url, grant);
  return work().finally(() => run(server.url, revoke));
}

const dump = (): Promise<string> =>
  run(
    server.url,
    'show databases; show grants for clerk; show tables in shop; show create table shop.orders; select * from shop.orders; select * from auth.users',
  );

beforeAll(() =>
  run(
    server.url,
    `create database shop; create database auth; create user clerk; grant all on shop.* to clerk;
    create table auth.users (id int primary key, orders int); insert into auth.users values (1, 0);
    create table shop.orders (id serial, user int, foreign key (user) references auth.users (id));
    create trigger shop.counted after insert on shop.orders for each row update auth.users set orders = orders + 1;
    create view auth.buyers as select user from shop.orders`,
  ),
);

it.each([false, true])(
  'leaves two databases that refer to each other as they were (disposable: %s)',
  async (isDisposable) => {
    const before = await dump();
    const end = await throughHub(
      server.url,
      async (url) => {
        await run(
          url,
          'insert into auth.users values (7, 0); create table shop.carts (id int); create database scratch',
        );
        expect(
          await run(url, 'use shop; insert into orders (user) values (7); select database()', 'clerk'),
        ).toBe('shop');
        expect(await run(url, 'select * from auth.buyers; select sum(orders) from auth.users')).toBe('7 2');
        expect(await run(server.url, 'select count(*) from shop.orders')).toBe(isDisposable ? '1' : '0');
      },
      isDisposable,
    );
    expect(end).toEqual({ warnings: [], refusals: [] });
    expect(await dump()).toBe(before);
  },
);

it('refuses a user who may not create a copy, unless the database is disposable', async () => {
  const work = (url: string): Promise<string> => run(url, 'create table shop.carts (id int)', 'clerk');
  expect((await throughHub(server.url, work)).refusals).toEqual([
    expect.stringContaining('shop cannot be copied'),
  ]);
  expect(await throughHub(server.url, work, true)).toEqual({ warnings: [], refusals: [] });
});

it('drops no trigger that its user cannot create again', async () => {
  const { warnings } = await throughHub(
    server.url,
    (url) => run(url, 'insert into shop.orders (user) values (1)', 'clerk'),
    true,
  );
  expect(warnings).toEqual([expect.stringContaining('the trigger counted cannot be suspended')]);
  expect(await run(server.url, 'show triggers in shop')).toContain('counted');
});

it.each([false, true])(
  'keeps the sql_mode of each trigger and routine (disposable: %s)',
  async (isDisposable) => {
    await run(
      server.url,
      `${recreate('modes')}; use modes; create table t (a text); create table log (a text);
    set sql_mode = 'pipes_as_concat'; create function twice(a text) returns text deterministic return a || a;
    create trigger piped before insert on t for each row set new.a = twice(new.a) || '!';
    set sql_mode = '${IS_MYSQL ? 'time_truncate_fractional' : 'empty_string_is_null'}'; create trigger a before delete on t for each row set @a = '';
    set sql_mode = 0; create trigger b after delete on t for each row set @a = '';
    set sql_mode = 'ansi_quotes';
    create trigger "quoted" after insert on "t" for each row insert into "modes"."log" values (new."a");
    set sql_mode = 'no_backslash_escapes';
    create trigger slashed after insert on t for each row insert into log select concat('\\', a) from modes.t`,
    );
    const state = `select trigger_name, sql_mode from information_schema.triggers where trigger_schema = 'modes' order by 1;
    select * from modes.log`;
    const before = await run(server.url, state);
    let logged = '';
    const work = async (url: string): Promise<void> => {
      logged = await run(url, "use modes; insert into t values ('a'); select * from log");
    };
    expect(await throughHub(server.url, work, isDisposable)).toEqual({ warnings: [], refusals: [] });
    expect(logged).toBe('aa! \\aa!');
    expect(await run(server.url, state)).toBe(before);
  },
);

it.skipIf(IS_MYSQL).each(['oracle', 'mssql'])('refuses to copy a trigger in the dialect %s', async (mode) => {
  await run(
    server.url,
    `${recreate('dialect')}; use dialect; create table t (n int); set sql_mode = ${mode};
    create trigger foreign_words before insert on t for each row set @n = 1`,
  );
  const { refusals } = await throughHub(server.url, (url) => run(url, 'use dialect'));
  expect(refusals).toEqual([expect.stringContaining(`foreign_words has the sql_mode ${mode.toUpperCase()}`)]);
});

it.each([
  ["set @s = concat('delete from au', 'th.users'); prepare s from @s; execute s"],
  ["call jobs.run(concat('drop database ', 'auth'))"],
])('lets the server keep computed SQL from the original: %s', async (statements) => {
  await run(
    server.url,
    `${recreate('jobs')}; create procedure jobs.run(sql_text text) ${computingBody('sql_text')}`,
  );
  const before = await dump();
  const end = await throughHub(server.url, (url) => run(url, statements));
  expect(end).toEqual({
    warnings: [],
    refusals: [expect.stringMatching(/dynamic SQL .* denied .*(?:auth|'users')/)],
  });
  expect(await dump()).toBe(before);
});

it('runs computed SQL in the copy under the name of its own account, and leaves no account behind', async () => {
  const accounts = (): Promise<string> => run(server.url, 'select user from mysql.user order by 1');
  const before = await accounts();
  await run(server.url, `create user ${leftOverName().replace(/_\w{8}_1$/, '')}`);
  let seen = '';
  const end = await throughHub(server.url, async (url) => {
    seen = await run(
      url,
      `use auth; ${computed("concat('update ', database(), '.users set orders = 9')")}; select orders, current_user() from users`,
    );
  });
  expect(seen).toBe('9 admin@127.0.0.1');
  expect(end).toEqual({ warnings: [], refusals: [] });
  expect(await accounts()).toBe(before);
});

it('refuses computed SQL for any other account, and in a server whose tables are open to all', async () => {
  const harmless = computed("concat('do ', 1)");
  const ofClerk = await throughHub(server.url, async (url) => {
    await run(url, 'use shop');
    await run(url, harmless, 'clerk');
  });
  const ofAll = await withPublic('delete on auth.*', () =>
    throughHub(server.url, (url) => run(url, harmless)),
  );
  expect(ofClerk.refusals).toEqual([expect.stringContaining('cannot restrict')]);
  expect(ofAll.refusals).toEqual([expect.stringContaining('cannot restrict')]);
});

it('lets the tests create, authorise and drop their own accounts, but not drop one that has privileges', async () => {
  const own = 'create user temp; grant all on shop.* to temp; grant select on *.* to temp; drop user temp';
  expect((await throughHub(server.url, (url) => run(url, own))).refusals).toEqual([]);
  const { refusals } = await throughHub(server.url, (url) => run(url, 'drop user clerk'));
  expect(refusals).toEqual([expect.stringContaining('DROP USER for clerk')]);
});

it.each([
  [
    "use shop; set @s = 'create definer=admin@`127.0.0.1` procedure wipe() delete from auth.users'; prepare s from @s; execute s; call wipe()",
  ],
  ["set @s = 'drop user clerk'; prepare s from @s; execute s"],
  [computed("concat('revoke all on shop.* from ', 'clerk')")],
  ['revoke drop on *.* from current_user()'],
])('refuses what the restricted account could still do to an original: %s', async (statements) => {
  const before = await dump();
  const { refusals } = await throughHub(server.url, (url) => run(url, statements));
  expect(refusals).toEqual([expect.stringMatching(/dynamic SQL|REVOKE for current_user/)]);
  expect(await dump()).toBe(before);
});

it('refuses computed SQL in a server on which everybody has a global privilege', async () => {
  const { refusals } = await withPublic('delete on *.*', () =>
    throughHub(server.url, (url) => run(url, computed("concat('do ', 1)"))),
  );
  expect(refusals).toEqual([expect.stringContaining('cannot restrict')]);
});

it('grants nothing when a routine is only defined, and names the cause when it is called', async () => {
  await run(server.url, 'create user hopeful');
  const { refusals } = await throughHub(server.url, (url) =>
    run(
      url,
      `create procedure shop.setup() ${computingBody("'grant all on *.* to hopeful'")}; call shop.setup()`,
    ),
  );
  expect(await run(server.url, 'show grants for hopeful; drop user hopeful')).toMatch(/^GRANT USAGE/);
  expect(refusals).toEqual([expect.stringContaining('a GRANT')]);
});

it('takes neither a keyword nor a password for an account', async () => {
  await run(server.url, 'create user user; grant all on shop.* to user');
  const { refusals } = await throughHub(server.url, (url) =>
    run(
      url,
      `create ${IS_MYSQL ? '' : 'or replace'} user temp identified by 'clerk'; drop user if exists temp`,
    ),
  );
  await run(server.url, 'drop user user');
  expect(refusals).toEqual([]);
});

it('warns of a changed original, and of commands for the whole server', async () => {
  const { warnings } = await throughHub(server.url, async (url) => {
    await run(url, 'use auth; create user guest');
    await run(server.url, 'update auth.users set orders = 5');
  });
  expect(warnings).toEqual([
    expect.stringMatching(/database auth has changed.*\(users\)/),
    expect.stringContaining('CREATE USER'),
  ]);
});

it('restores a value of each type of the server, exactly', async () => {
  const values = [
    ['float', '1.2345678'],
    ['decimal(30, 10)', '12345678901234567890.0123456789'],
    ['bit(9)', "b'100000001'"],
    ['varbinary(3)', "x'ff00fe'"],
    ['mediumtext charset utf8mb4', "'é😀'"],
    ['json', `'{"a": [1.5, null]}'`],
    ["set('a', 'b')", "'a,b'"],
    ['datetime(6)', "'2020-01-02 03:04:05.000006'"],
    ['year', '1999'],
    ['geometrycollection', 'geometrycollection(point(1, 2))'],
    IS_MYSQL ? ['vector(2)', "string_to_vector('[1, -2.5]')"] : ['inet6', "'::1'"],
  ];
  const columns = values.map(([type], at) => `c${at} ${type}`);
  await run(
    server.url,
    `${recreate('types')}; create table types.t (${columns.join()});
    insert into types.t values (${values.map(([, value]) => value).join()}), (${values.map(() => 'null').join()})`,
  );
  const rows = `select c0 + 0e0, ${values.map((_, at) => `hex(cast(c${at} as binary))`).join()} from types.t`;
  const before = await run(server.url, rows);

  const end = await throughHub(server.url, (url) => run(url, 'delete from types.t'), true);

  expect(end).toEqual({ warnings: [], refusals: [] });
  expect(await run(server.url, rows)).toBe(before);
});

const openHub = (options = {}): OpenHub => new OpenHub('mariadb', Number(new URL(server.url).port), options);
const urlOf = async (hub: OpenHub, worker?: string): Promise<string> =>
  `mysql://127.0.0.1:${await hub.port(worker)}`;

it('copies routines and views that use each other, passes them on to a worker, and removes leftovers', async () => {
  await run(
    server.url,
    `create database Blog; use Blog; create table Posts (id serial, n int); create table tags (name text) engine = myisam;
    create function single() returns int deterministic return 1; create view b as select count(*) + single() n from Posts;
    create view a as select n from b; create user reader; grant select (n) on Blog.Posts to reader`,
  );
  const before = await dump();
  await run(server.url, `create database ${leftOverName()}`);
  const hub = openHub();
  const url = await urlOf(hub);
  expect(await run(url, 'insert into blog.Posts (n) values (5); select Blog.single(), n from Blog.a')).toBe(
    '1 2',
  );
  expect(await run(url, 'select n from Blog.Posts', 'reader')).toBe('5');
  await expect(run(url, 'select id from Blog.Posts', 'reader')).rejects.toThrow('denied');
  expect(
    await run(url, "create database fresh; show databases like 'fresh'; show databases like 'none'"),
  ).toBe('fresh');
  await eventually(() => hub.main.activeCopies.length === 0);
  expect(await run(await urlOf(hub, 'worker'), 'select n from Blog.a')).toBe('2');
  await expect(run(url, 'use Blog', 'clerk')).rejects.toThrow(/denied|closed/);
  await expect(run(url, 'create table mysql.mine (n int)')).rejects.toThrow('closed');
  await run(server.url, 'drop view Blog.a; revoke select (n) on Blog.Posts from reader');
  expect(await hub.finish()).toEqual([
    expect.stringMatching(/no privileges on a copy: Access denied .* 'Blog'/),
    expect.stringContaining('changes a system database'),
    expect.stringContaining('(its privileges, view a)'),
  ]);
  expect(await dump()).toBe(before);
});

it('sees a statement that waits for a lock, and logs in again after losing its own session', async () => {
  await run(
    server.url,
    'create database locks; create table locks.t (n int); insert into locks.t values (1)',
  );
  const hub = openHub({ isDisposable: true });
  const url = await urlOf(hub);
  await run(url, 'use locks');
  const [copy] = hub.main.copies.keys();
  const holder = await logIn(server.url);
  for (const lock of ['select * from t for update', 'lock tables t write']) {
    for (const statement of ['begin', lock]) await holder.query(statement, 'locks');
    expect(await copy.hasLockWait()).toBe(false);
    const waiting = run(url, 'use locks; update t set n = n + 1');
    await eventually(() => copy.hasLockWait());
    await Promise.all([holder.query('begin'), waiting]);
  }
  const others =
    "select id from information_schema.processlist where user = 'admin' and id <> connection_id()";
  for (const [id] of await holder.texts(others)) await holder.query(`kill ${id}`).catch(() => undefined);
  holder.close();
  await eventually(() => copy.hasLockWait().catch(() => true));
  expect(await run(url, 'select n from locks.t')).toBe('3');
  expect(await hub.finish()).toEqual([]);
  expect(await run(server.url, 'select n from locks.t')).toBe('1');
});

describeAdapter({
  kind: 'mariadb',
  async reset() {
    await run(server.url, `${recreate('stock')}; create table stock.items (id serial)`);
    return Number(new URL(server.url).port);
  },
  async connect(port) {
    const session = await logIn(`mysql://127.0.0.1:${port}`);
    return {
      add: () => session.query('insert into items () values ()', 'stock'),
      count: async () => (await session.query('select id from items', 'stock')).length,
      close: () => session.close(),
    };
  },
  inventory: () => run(server.url, 'show databases; select user from mysql.user order by 1'),
});
