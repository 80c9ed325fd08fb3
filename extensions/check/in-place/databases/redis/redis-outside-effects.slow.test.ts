import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { PASSWORD, RedisServer } from '../../../../../runner/campaign/queue/testing/redis-server.ts';
import { ExperimentHub } from '../../testing/experiment-hub.ts';
import { Peer } from '../peer.ts';
import { exchange, parseReply } from './redis-copy.ts';
import { RedisConfinement } from './redis-outside-effects.ts';
import { encodeStrings } from './redis-subscribers.ts';

/** The commands without a key that only read, or act on their own connection or database. */
const LOCAL =
  /^(?:\S+ help|acl (?:cat|dryrun|genpass|getuser|list|users|whoami)|asking|auth|client (?!kill|pause|unpause|unblock)\S+|cluster (?:count\S+|getkeysinslot|info|keyslot|links|my\w+|nodes|replicas|shards|slaves|slots)|command(?: \S+)?|config get|dbsize|discard|echo|exec|flushdb|function (?:dump|list|stats)|hello|info|keys|lastsave|latency (?!reset)\S+|lolwut|memory (?:doctor|malloc-stats|stats)|module list|monitor|multi|pfselftest|ping|pubsub \S+|p?(?:un)?subscribe|quit|randomkey|readonly|readwrite|reset|role|scan|script (?:exists|load)|select|slowlog (?:get|len)|time|unwatch|wait\w*)$/;
/** These have keys, and can reach beyond their database all the same. */
const WITH_KEYS = ['move', 'migrate', 'fcall', 'spublish', 'eval', 'evalsha', 'pfdebug'];

let server: RedisServer;
beforeAll(async () => void (server = await RedisServer.start()));
afterAll(() => server.remove());

async function connect(port: number) {
  const peer = await Peer.connect({ host: '127.0.0.1', port });
  onTestFinished(() => void peer.socket.destroy());
  const run = (...command: string[]) => exchange(peer, command).catch(String);
  await run('auth', PASSWORD);
  return { run, next: async () => (await peer.read(parseReply)).value as string[] };
}

/** The commands of the server that may act outside their database, as it lists them. */
async function outsideCommands(): Promise<string[]> {
  type Command = { 0: string; 8: unknown[]; 9: Command[] };
  const listed = (await (await connect(server.port)).run('command')) as Command[];
  return listed
    .flatMap((command) => (command[9].length > 0 ? command[9] : [command]))
    .map((command) => ({ name: command[0].replace('|', ' '), hasKeys: command[8].length > 0 }))
    .filter(({ name, hasKeys }) => (hasKeys ? WITH_KEYS.includes(name) : !LOCAL.test(name)))
    .map(({ name }) => name);
}

it("replaces each of the server's commands that can act outside its database", async () => {
  const names = await outsideCommands();
  const confinement = new RedisConfinement(new Map(), () => undefined, true);
  const passed = names.filter(
    (name) => confinement.confine(encodeStrings([...name.split(' '), 'publish', '0'])) === null,
  );
  expect(names).toContain('config set');
  expect(passed).toEqual([]);
});

describe.each([false, true])('an experiment (disposable: %s)', (isDisposable) => {
  async function start() {
    const hub = new ExperimentHub('redis', server.port, isDisposable);
    const port = await hub.port();
    const [outsider, subscriber, client] = await Promise.all([server.port, port, port].map(connect));
    await outsider.run('psubscribe', '*');
    await client.run('get', 'key');
    /** Returns the messages that the outsider has got before one that is sent directly. */
    async function leaked(): Promise<unknown[]> {
      await (await connect(server.port)).run('publish', 'end', 'end');
      const messages: string[][] = [];
      for (let next = await outsider.next(); next[3] !== 'end'; next = await outsider.next())
        messages.push(next);
      return messages;
    }
    return { hub, subscriber, client, leaked };
  }

  it("publishes only to the tests' subscribers, and a transaction only when it commits", async () => {
    const { hub, subscriber, client, leaked } = await start();
    await subscriber.run('subscribe', 'ship');
    await subscriber.run('psubscribe', 'b[a-i]l?.*');
    hub.isExperimenting = true;
    expect(await client.run('publish', 'ship', 'one')).toBe(1);
    for (const end of ['discard', 'exec'])
      for (const command of [['multi'], ['publish', 'bill.eu', end], [end]]) await client.run(...command);
    expect(await subscriber.next()).toEqual(['message', 'ship', 'one']);
    expect(await subscriber.next()).toEqual(['pmessage', 'b[a-i]l?.*', 'bill.eu', 'exec']);
    expect(await leaked()).toEqual([]);
    expect(hub.blocked).toEqual([]);
  });

  it.each([
    "redis.call('PUBLISH', 'ship', 'one')",
    "local send = redis.call send('pub' .. 'lish', 'ship', 'one')",
    "redis.pcall(ARGV[1] .. 'lish', 'ship', 'one')",
  ])('runs the script %s without its message, by its text and by its digest', async (line) => {
    const { hub, client, leaked } = await start();
    const script = `${line} return redis.call('incr', KEYS[1])`;
    const digest = (await client.run('script', 'load', script)) as string;
    hub.isExperimenting = true;
    await client.run('del', 'count');
    expect(await client.run('evalsha', digest, '1', 'count', 'pub')).toBe(1);
    expect(await client.run('eval', `#!lua\n${script}`, '1', 'count', 'pub')).toBe(2);
    expect(await leaked()).toEqual([]);
  });

  it('gets an error for each command for the whole server, which the server never runs', async () => {
    const { hub, client } = await start();
    const admin = await connect(server.port);
    const blocked = (await outsideCommands()).filter((name) => !/publish|eval|flushall/.test(name));
    await admin.run('config', 'resetstat');
    hub.isExperimenting = true;
    for (const name of blocked) expect(await client.run(...name.split(' '))).toContain('Lockstep_blocks_');
    const received = [...((await admin.run('info', 'commandstats')) as string).matchAll(/cmdstat_([^:]+)/g)];
    expect(
      received.map(([, name]) => name.replace('|', ' ')).filter((name) => blocked.includes(name)),
    ).toEqual(['config resetstat']);
    expect(hub.blocked).toHaveLength(blocked.length);
  });
});
