import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { done } from 'lockstep/assert';

/**
 * A test program with a job queue in a folder. Its argument selects whether a job is removed `before` or
 * `after` it is done.
 */
const [, , removes] = process.argv;
mkdirSync('jobs', { recursive: true });

export function enqueue(job: string): void {
  writeFileSync(`jobs/${job}`, '');
}

async function work(): Promise<void> {
  for (;;) {
    for (const job of readdirSync('jobs')) {
      if (removes === 'before') rmSync(`jobs/${job}`);
      await setTimeout(50);
      done(job);
      await setTimeout(50);
      if (removes === 'after') rmSync(`jobs/${job}`);
    }
    await setTimeout(1000);
  }
}

void work();
