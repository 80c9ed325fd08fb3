import { setTimeout } from 'node:timers/promises';
import { promisify } from 'node:util';
import lockfile from 'lockfile';
import { owning } from 'lockstep/assert';

export async function work(): Promise<void> {
  await promisify<string, lockfile.Options>(lockfile.lock)('data.lock', { stale: 2000 });
  const owned = owning('data');
  await setTimeout(200);
  // Owners often die, and leave a lock that becomes stale.
  if (Math.random() < 0.8) process.kill(process.pid, 'SIGKILL');
  owned.end();
  lockfile.unlockSync('data.lock');
}
