import { beforeAll, expect, it } from 'vitest';
import { CAPABILITY, encodeLogin, encodePacket } from '../../../../programs/databases/mariadb/protocol.ts';
import { TestMariadb } from '../../testing/mariadb-server.ts';
import { throughHub } from '../../testing/through-hub.ts';
import { Peer } from '../peer.ts';
import { parsePacket } from './mariadb-login.ts';
import { MariadbSession } from './mariadb-session.ts';

const server = new TestMariadb();
const AUTHENTICATION_SWITCH = 0xfe;

/** Runs statements as a user without a password, and returns the values of all their rows. */
async function run(url: string, statements: string, user = 'admin'): Promise<string> {
  const peer = await Peer.connect({ host: '127.0.0.1', port: Number(new URL(url).port) });
  await peer.read(parsePacket);
  peer.write(encodeLogin(user, CAPABILITY.namedMethod));
  for (
    let next = await peer.read(parsePacket);
    next.body[0] === AUTHENTICATION_SWITCH;
    next = await peer.read(parsePacket)
  )
    peer.write(encodePacket({ sequence: next.sequence + 1, body: Buffer.alloc(0) }));
  const session = new MariadbSession(peer);
  const values: string[] = [];
  for (const statement of statements.split(';')) values.push(...(await session.texts(statement)).flat());
  session.close();
  return values.join(' ');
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
