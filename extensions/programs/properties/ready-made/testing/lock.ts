import { existsSync, mkdirSync, rmdirSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { owning } from 'lockstep/assert';

/** A test program that works under a lock. Its argument names the lock's bug, if any. */
const [, , bug] = process.argv;
const waiting: (() => void)[] = [];
let isHeld = false;

async function acquire(): Promise<void> {
  // The lock folder of a killed process is never removed.
  if (bug?.startsWith('stale')) mkdirSync('lock');
  else if (isHeld) await new Promise<void>((resolve) => waiting.push(resolve));
  if (bug === 'late-claim') await setTimeout(1);
  isHeld = true;
}

function release(): void {
  if (bug?.startsWith('stale')) rmdirSync('lock');
  const next = waiting.shift();
  if (bug === 'lost-wakeup') waiting.length = 0;
  isHeld = next !== undefined;
  next?.();
}

export async function work(): Promise<boolean> {
  if (bug === 'stale-and-polite' && existsSync('lock')) return false;
  await acquire();
  const owned = owning();
  await setTimeout(200);
  owned.end();
  release();
  return true;
}
