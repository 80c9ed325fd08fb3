import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { PASSWORD, RedisServer } from '../../../../../runner/campaign/queue/testing/redis-server.ts';
import { describeAdapter } from '../../testing/adapter-conformance.ts';
import { eventually } from '../../testing/eventually.ts';
import { leftOverName } from '../../testing/left-over.ts';
import { OpenHub } from '../../testing/open-hub.ts';
import { Peer } from '../peer.ts';
import { RedisSession, exchange, parseReply } from './redis-copy.ts';
import { MAX_KEYS } from './redis-originals.ts';
import { REGISTRY_KEY } from './redis-registry.ts';

let server: RedisServer;
let admin: RedisSession;
const AUTH = `auth ${PASSWORD}`;

/** `run` takes commands that are separated by semicolons, and returns their replies or errors. */
async function connect(port: number, login = AUTH) {
  const peer = await Peer.connect({ host: '127.0.0.1', port });
  onTestFinished(() => void peer.socket.destroy());
  async function run(commands: string): Promise<unknown[]> {
    const replies = [];
    for (const command of commands.split('; '))
      replies.push(await exchange(peer, command.split(' ')).catch(String));
    return replies;
  }
  await run(login);
  return { peer, run };
}

const setIn = (index: number, key: string, value = '1') =>
  admin.evaluate(`redis.call('select', ${index}) redis.call('set', '${key}', '${value}')`);
const record = (index: number, name: string, ageSeconds = 0) =>
  admin.evaluate(
    `redis.call('select', 1) redis.call('hset', '${REGISTRY_KEY}', ${index}, ARGV[1])`,
    JSON.stringify({ name, seenAt: Math.floor(Date.now() / 1000) - ageSeconds }),
  );
const fill = (keys: number, bytes: number) =>
  admin.evaluate(`for i = 1, ${keys} do redis.call('set', i, string.rep('x', ${bytes})) end`);
const keyspace = async (): Promise<string> =>
  (((await admin.command('info', 'keyspace')) as string).match(/db\d+:keys=\d+/g) ?? []).join(' ');

beforeAll(async () => {
  server = await RedisServer.start();
  admin = new RedisSession({ host: '127.0.0.1', port: server.port }, [PASSWORD]);
  await admin.command('config', 'set', 'appendonly', 'no');
});
beforeEach(async () => {
  await admin.command('config', 'set', 'maxmemory', '0');
  await admin.command('flushall');
  await eventually(async () => !/ db=[1-9]/.test(await admin.command('client', 'list')));
});
afterAll(() => server.remove());

it.each([
  [false, `auth wrong; ${AUTH}; client setname a; select 1; select 99`],
  [false, `hello 2 auth default ${PASSWORD} setname a; hello 2 setname b; select 1`],
  [true, `${AUTH}; select 1`],
])(
  'replies as the server does, and leaves its data as they were (disposable: %s, login: %s)',
  async (isDisposable, login) => {
    const commands = `get b; keys *; scan 0; randomkey; dbsize; incr b; flushdb; randomkey; set c 1;
    select 0; persist a; get a; select x; copy a db; flushall; dbsize; select 1; dbsize; select 2; dbsize`.replace(
      /\s+/g,
      ' ',
    );
    await admin.command('set', 'a', 'kept', 'ex', '5000');
    await setIn(1, 'b');
    if (!isDisposable) await setIn(2, 'c');
    const hub = new OpenHub('redis', server.port, { isDisposable });
    const replies = await (await connect(await hub.port(), login)).run(commands);
    expect(await admin.command('exists', 'a')).toBe(isDisposable ? 0 : 1);
    expect(await hub.finish()).toEqual([]);
    expect(await keyspace()).toBe(`db0:keys=1 db1:keys=1${isDisposable ? '' : ' db2:keys=1'}`);
    expect(replies).toEqual(await (await connect(server.port, login)).run(commands));
  },
);

it("claims only unused databases, removes leftovers, and copies a worker's data from the main workspace", async () => {
  await setIn(15, 'taken');
  await connect(server.port, `${AUTH}; select 14`);
  await record(3, leftOverName());
  await setIn(3, 'left');
  await record(2, 'of another run');
  await setIn(2, 'foreign');
  const hub = new OpenHub('redis', server.port);
  const main = await connect(await hub.port());
  expect(await main.run('select 2; incr a; dbsize; select 12')).toEqual(['OK', 1, 1, 'OK']);
  expect(await hub.main.activeCopies[0].hasLockWait()).toBe(false);
  main.peer.socket.end();
  await eventually(() => hub.main.activeCopies.length === 0);
  expect(await (await connect(await hub.port('worker'))).run('select 2; incr a')).toEqual(['OK', 2]);
  expect(await keyspace()).toBe('db1:keys=1 db2:keys=1 db12:keys=1 db13:keys=1 db15:keys=1');
  expect(await hub.finish()).toEqual([]);
  expect(await keyspace()).toBe('db1:keys=1 db2:keys=1 db15:keys=1');
});

it('removes a copy whose keys a script has deleted, and shows that script none of its own', async () => {
  await setIn(0, 'greeting');
  const hub = new OpenHub('redis', server.port);
  const { peer, run } = await connect(await hub.port());
  const script = "local keys = redis.call('keys', '*') redis.call('del', unpack(keys)) return keys";
  expect(await exchange(peer, ['eval', script, '0'])).toEqual(['greeting']);
  await run('set later 1');
  expect(await hub.finish()).toEqual([]);
  expect(await keyspace()).toBe('db0:keys=1');
});

it('keeps the keys that somebody has put into the copy of a killed run', async () => {
  await record(3, leftOverName(), 60);
  await setIn(3, 'new');
  const hub = new OpenHub('redis', server.port);
  await (await connect(await hub.port())).run('get a');
  expect(await hub.finish()).toEqual([
    expect.stringContaining('Redis database 3 held the copy of a killed run'),
  ]);
  expect(await keyspace()).toBe('db3:keys=1');
});

it.each([
  ['copy', 3],
  ['registry', 1],
])(
  "takes the database of a %s for the user's once the record of another machine's run is stale",
  async (_what, index) => {
    await record(3, 'of another machine', 3600);
    await setIn(index, 'real');
    const hub = new OpenHub('redis', server.port);
    const seen = await (await connect(await hub.port())).run(`select ${index}; exists real`);
    await setIn(index, 'added');
    expect(seen).toEqual(['OK', 1]);
    expect(await hub.finish()).toEqual([expect.stringContaining('(added)')]);
  },
);

it('never claims database 0', async () => {
  for (let index = 1; index < 16; index += 1) await setIn(index, 'taken');
  const hub = new OpenHub('redis', server.port);
  await (await connect(await hub.port())).run('select 1; get a');
  expect(await hub.finish()).toEqual([expect.stringContaining('no empty database')]);
});

it('makes no copy for a client that has not logged in, and refuses inline commands', async () => {
  const hub = new OpenHub('redis', server.port);
  expect(await (await connect(await hub.port(), 'ping')).run('get info; ping')).toEqual([
    expect.stringContaining('NOAUTH'),
    'Error: the connection was closed',
  ]);
  expect(hub.messages).toEqual([]);
  expect(hub.hub.hasSeenDatabase).toBe(false);
  const { peer } = await connect(await hub.port());
  peer.write('flushall\r\n');
  await expect(peer.read(parseReply)).rejects.toThrow('closed');
  expect(await hub.finish()).toEqual([expect.stringContaining('inline commands')]);
});

it('sends keyspace notifications with the number of the original', async () => {
  const hub = new OpenHub('redis', server.port);
  const [client, events] = [await connect(await hub.port()), await connect(await hub.port())];
  const [channel, pattern] = ['__keyevent@0__:set', '__key*@0__:*'];
  expect(await events.run(`subscribe ${channel}; unsubscribe ${channel}; psubscribe ${pattern}`)).toEqual([
    ['subscribe', channel, 1],
    ['unsubscribe', channel, 0],
    ['psubscribe', pattern, 1],
  ]);
  expect(
    await client.run('config set notify-keyspace-events E$; set info __keyevent@15__; get info'),
  ).toEqual(['OK', 'OK', '__keyevent@15__']);
  expect((await events.peer.read(parseReply)).value).toEqual(['pmessage', pattern, channel, 'info']);
  expect(await hub.finish()).toEqual([expect.stringMatching(/: CONFIG SET$/)]);
});

it("warns of a job in an original queue, but not of its idle worker's keys", async () => {
  const hub = new OpenHub('redis', server.port);
  await (await connect(await hub.port())).run('get a');
  await (
    await connect(server.port)
  ).run('set bull:mail:stalled-check 1; hset bull:mail:meta version 5; lpush bull:mail:wait 1');
  expect(await hub.finish()).toEqual([expect.stringContaining('(bull:mail:wait)')]);
});

it('warns of changed keys of the original, but not of one that has expired on time', async () => {
  const direct = await connect(server.port);
  await direct.run('set brief 1 ex 1000; set long 1 ex 9000; mset deleted 1 changed 1 same 1');
  const hub = new OpenHub('redis', server.port);
  await (await connect(await hub.port())).run('get a');
  await direct.run('del brief long deleted; mset changed 2 added 1');
  const later = vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 2_000_000);
  onTestFinished(() => later.mockRestore());
  expect(await hub.finish()).toEqual([expect.stringContaining('(added, changed, deleted, long)')]);
});

it.each([
  [MAX_KEYS, MAX_KEYS, []],
  [MAX_KEYS + 1, 0, [expect.stringContaining('its copy started empty')]],
])('starts the copy of %i keys with %i', async (keys, copied, notes) => {
  await fill(keys, 1);
  const hub = new OpenHub('redis', server.port);
  expect(await (await connect(await hub.port())).run('dbsize')).toEqual([copied]);
  expect(await hub.finish()).toEqual(notes);
});

it.each([
  { keys: 1, writes: 1, policy: 'allkeys-lru', isRefused: false },
  { keys: 20, writes: 0, policy: 'allkeys-lru', isRefused: true },
  { keys: 1, writes: 20, policy: 'allkeys-lru', isRefused: true },
  { keys: 0, writes: 20, policy: 'allkeys-lru', isRefused: false },
  { keys: 20, writes: 0, policy: 'noeviction', isRefused: false },
])('keeps its distance from maxmemory: %j', async ({ keys, writes, policy, isRefused }) => {
  await admin.command('config', 'set', 'maxmemory', '12mb');
  await admin.command('config', 'set', 'maxmemory-policy', policy);
  await fill(keys, 100_000);
  const hub = new OpenHub('redis', server.port);
  const client = await connect(await hub.port(), `${AUTH}; dbsize`);
  for (let key = 0; key < writes; key += 1) await client.run(`set new${key} ${'x'.repeat(100_000)}`);
  expect(await hub.finish()).toEqual(isRefused ? [expect.stringMatching(/^the copy would bring Redis/)] : []);
});

describeAdapter({
  kind: 'redis',
  reset: () => Promise.resolve(server.port),
  connect(port) {
    const session = new RedisSession({ host: '127.0.0.1', port }, [PASSWORD]);
    return Promise.resolve({
      add: () => session.command('rpush', 'items', 'lamp'),
      count: async () => Number(await session.command('llen', 'items')),
      close: () => session.close(),
    });
  },
  inventory: keyspace,
});
