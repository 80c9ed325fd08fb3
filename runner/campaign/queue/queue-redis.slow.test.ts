import { describe, expect, it } from 'vitest';
import { resultOf } from '../../../cli/testing/fake-backend.ts';
import { QueueMachine } from './testing/machine.ts';
import { queueTests } from './testing/queue-tests.ts';
import { PASSWORD, RedisServer } from './testing/redis-server.ts';

describe('a queued campaign on Redis', () => {
  let redis: RedisServer;
  const machine = queueTests(async () => {
    redis = await RedisServer.start();
    return redis;
  });

  it('loses no seed if the server loses its data', async () => {
    const [worker, starter, alone] = [machine(), machine(), machine()];
    let lost: Promise<void> | null = null;
    worker.backend.outcome = (seed) => {
      if (seed === 100) lost ??= redis.forget();
      return resultOf(seed, seed === 7);
    };
    worker.begin();
    expect(await starter.start('--seeds', '1..200', '--json')).toBe(1);
    expect(lost).not.toBeNull();
    expect(await alone.run(alone.backend, '--seeds', '1..200', '--json')).toBe(1);
    expect(starter.document).toEqual(alone.document);
  });

  it('reports an unusable server without showing the password', async () => {
    const stopped = await RedisServer.start();
    await stopped.remove();
    for (const [url, reason] of [
      [redis.url.replace(PASSWORD, `wrong-${PASSWORD}`), 'WRONGPASS'],
      [stopped.url, 'ECONNREFUSED'],
    ] as const) {
      const lost = new QueueMachine(url);
      expect(await lost.start('--seeds', '1..9')).toBe(2);
      expect(lost.stderr).toMatch(
        new RegExp(`^error: --queue: cannot use redis://127.0.0.1:\\d+: .*${reason}`),
      );
      expect(lost.stderr).not.toContain(PASSWORD);
      lost.remove();
    }
  });
});
