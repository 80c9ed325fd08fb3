import { setTimeout } from 'node:timers/promises';
import AsyncLock from 'async-lock';
import { owning } from 'lockstep/assert';

const lock = new AsyncLock({ maxExecutionTime: 1000 });

/** Each task uses the key within its time. Some then take too long to return. */
export const work = (): Promise<void> =>
  lock.acquire('key', async () => {
    const owned = owning('key');
    await setTimeout(Math.random() * 900);
    owned.end();
    if (Math.random() < 0.1) await setTimeout(1500);
  });
