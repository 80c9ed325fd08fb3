import { setTimeout } from 'node:timers/promises';
import { owning } from 'lockstep/assert';
import { lock } from 'proper-lockfile';

export async function work(): Promise<void> {
  const release = await lock('data', { realpath: false, stale: 2000 });
  const owned = owning('data');
  await setTimeout(200);
  // Owners often die, and leave a lock that becomes stale.
  if (Math.random() < 0.8) process.kill(process.pid, 'SIGKILL');
  owned.end();
  await release();
}
