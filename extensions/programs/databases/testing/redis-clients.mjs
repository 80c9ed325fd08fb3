import { Redis } from 'ioredis';

/** Sends one command on a new connection, and returns its reply or error message. */
export async function command(host, ...words) {
  const client = new Redis(host, { retryStrategy: null, enableReadyCheck: false }).on('error', () => {});
  const reply = await client.call(...words).catch(({ message }) => message);
  client.disconnect();
  return reply;
}

let counter;

/** Increments a counter on the primary that the Sentinels report, and returns it. */
export function next() {
  const sentinels = ['s1', 's2', 's3'].map((host) => ({ host, port: 26_379 }));
  counter ??= new Redis({ sentinels, name: 'mymaster', commandTimeout: 2000, failoverDetector: true }).on(
    'error',
    () => {},
  );
  return counter.incr('counter');
}
