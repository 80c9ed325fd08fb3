import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';

/** A test program that exercises a Redis server's clock and random numbers. */

async function open(): Promise<Redis> {
  const client = new Redis({ host: 'cache' });
  await client.ping();
  return client;
}

/**
 * Returns the result of the work and its duration, rounded down to whole seconds because the network also
 * takes time.
 */
async function timed<T>(work: Promise<T>): Promise<readonly [T, number]> {
  const since = Date.now();
  return [await work, Math.floor((Date.now() - since) / 1000)];
}

/** Reads the values that differ between runs on a real server: the time, random members and scan order. */
export async function readNumbers(): Promise<unknown> {
  const client = await open();
  const members = Array.from({ length: 600 }, (_member, at) => `member ${at}`);
  await client.sadd('members', ...members);
  const [seconds] = await client.time();
  return {
    time: new Date(Number(seconds) * 1000).toISOString().slice(0, 16),
    random: await client.srandmember('members', 5),
    scanned: await client.sscan('members', 0),
  };
}

/**
 * Returns, for several URLs, whether the connection is encrypted, its user, and the reply to AUTH with only a
 * password.
 */
export async function connections(): Promise<unknown> {
  const seen = [];
  for (const url of ['redis://cache', 'rediss://:secret@cache', 'rediss://shop:secret@cache']) {
    const client = new Redis(url);
    const answers = [await client.call('ACL', 'WHOAMI'), await client.call('AUTH', 'secret')];
    seen.push(['encrypted' in client.stream, ...answers]);
  }
  return seen;
}

/** Writes twice. Returns the outcomes and the seconds taken. */
export async function writeTwice(): Promise<unknown> {
  const client = await open();
  client.on('error', () => {});
  const write = (): Promise<string> => client.set('a', 1).catch(({ message }: Error) => message);
  return timed((async () => [await write(), await write()])());
}

/** Records when keys expire, including keys that no client accesses. */
export async function expiry(): Promise<unknown> {
  const [client, listener] = [await open(), await open()];
  await client.config('SET', 'notify-keyspace-events', 'Ex');
  const events: unknown[] = [];
  let since = 0;
  listener.on('message', (_channel, key) => {
    events.push([key, Math.round((Date.now() - since) / 1000)]);
  });
  await listener.subscribe('__keyevent@0__:expired');
  await client.set('short', 'x', 'EX', 2);
  since = Date.now();
  await client.set('long', 'x', 'EX', 60);
  await sleep(10_000);
  return { events, isLeft: (await client.ttl('long')) < 51, keys: await client.keys('*') };
}

/** Runs blocking commands that time out, and one that another client unblocks. */
export async function blocking(): Promise<unknown> {
  const [client, other] = [await open(), await open()];
  const inVain = await timed(client.blpop('jobs', 3));
  const served = timed(client.brpoplpush('jobs', 'taken', 0));
  await sleep(5000);
  await other.rpush('jobs', 'first');
  await other.xadd('stream', '*', 'field', 'value');
  const read = await timed(client.xread('BLOCK', 2000, 'STREAMS', 'stream', '$'));
  return { inVain, served: await served, read };
}

/** Runs a transaction that aborts because a watched key has changed, and one that succeeds. */
export async function transactions(): Promise<unknown> {
  const [client, other] = [await open(), await open()];
  await client.watch('stock');
  await other.set('stock', 1);
  const givenUp = await client.multi().set('stock', 5).exec();
  const done = await client.multi().incr('stock').get('stock').exec();
  return { givenUp, done };
}

/** Writes increasing numbers ten times a second, and returns the last acknowledged one. */
export async function count(to: number): Promise<unknown> {
  const client = await open();
  for (let number = 1; number <= to; number += 1) {
    await client.rpush('numbers', number);
    if (number < to) await sleep(100);
  }
  return to;
}

/** Returns the last stored number. */
export async function lastNumber(): Promise<unknown> {
  return Number(await (await open()).lindex('numbers', -1));
}

/** Sends BGSAVE, which is not simulated. */
export async function save(): Promise<void> {
  await (await open()).bgsave();
}

/** Returns the server's INFO, data directory and client list. */
export async function askForItself(): Promise<unknown> {
  const client = await open();
  const transaction = await client.multi().info().config('GET', 'dir').exec();
  return [transaction, await client.client('LIST')];
}
