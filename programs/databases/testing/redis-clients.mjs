import { Redis } from 'ioredis';

/** The reply to one command on a new connection, or the message of its error. */
export async function command(host, ...words) {
  const client = new Redis(host, { retryStrategy: null, enableReadyCheck: false }).on('error', () => {});
  const reply = await client.call(...words).catch(({ message }) => message);
  client.disconnect();
  return reply;
}

let counter;

/** The next number, from the primary that the Sentinels name. */
export function next() {
  const sentinels = ['s1', 's2', 's3'].map((host) => ({ host, port: 26_379 }));
  counter ??= new Redis({ sentinels, name: 'mymaster', commandTimeout: 2000, failoverDetector: true }).on(
    'error',
    () => {},
  );
  return counter.incr('counter');
}
