import { writeFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { lock } from 'cross-process-lock';
import { owning } from 'lockstep/assert';

writeFileSync('data', '');
let isBusy = false;

/** The lock belongs to a process, so each asks for it once at a time. */
export async function work(): Promise<void> {
  if (isBusy) return;
  isBusy = true;
  const unlock = await lock('data', { waitTimeout: 60_000 });
  const owned = owning('data');
  await setTimeout(50);
  owned.end();
  await unlock();
  isBusy = false;
}
