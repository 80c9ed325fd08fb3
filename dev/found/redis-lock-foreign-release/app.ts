import { setTimeout } from 'node:timers/promises';
import { owning } from 'lockstep/assert';
import { createClient } from 'redis';
import redisLock from 'redis-lock';

const client = createClient({ url: 'redis://redis' }).on('error', () => undefined);
const lock = redisLock(await client.connect(), 300);

// It works only while the lock cannot have expired, however late the answer has come.
for (;;) {
  const asked = Date.now();
  const release = await lock('key', 2000);
  if (Date.now() < asked + 1000) await setTimeout(900).then(owning('key').end);
  await release().catch(() => undefined);
  await setTimeout(Math.random() * 2000);
}
