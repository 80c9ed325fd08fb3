import { setTimeout } from 'node:timers/promises';
import { Redlock } from '@sesamecare-oss/redlock';
import { Redis } from 'ioredis';
import { owning } from 'lockstep/assert';

const redlock = new Redlock([new Redis('redis://redis').on('error', () => undefined)], { retryCount: 0 });

/** The routine stops as soon as its signal is aborted. */
export const work = (): Promise<void> =>
  redlock.using(['key'], 3000, async (signal, { lock }) => {
    if (lock.expiration < Date.now() + 1000) return;
    const owned = owning('key');
    await setTimeout(Math.random() * 8000, null, { signal }).finally(owned.end);
  });
