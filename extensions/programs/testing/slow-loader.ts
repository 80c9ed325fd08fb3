import { readFile } from 'node:fs/promises';
import { setTimeout as wait } from 'node:timers/promises';

async function load(): Promise<string> {
  await wait(10);
  return await readFile('settings', 'utf8');
}

await wait(10);

/** An export that is initialized only after a delay. */
export const loaded = ['module'];

await load();
