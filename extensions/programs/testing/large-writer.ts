import { openSync, statSync, writeFileSync, writeSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { setTimeout } from 'node:timers/promises';

/** The outcome and resulting file size of each multi-block write, made 1.5 s after the start. */
export const seen: Record<string, unknown> = {};

const data = Buffer.alloc(10_000);
const writes: Record<string, (path: string) => unknown> = {
  writeSync: (path) => writeSync(openSync(path, 'w'), data),
  writeFileSync: (path) => writeFileSync(path, data),
  writeFile: (path) => writeFile(path, data),
};

await setTimeout(1500);
for (const [name, write] of Object.entries(writes)) {
  try {
    seen[name] = [await write(name), statSync(name).size];
  } catch (error) {
    seen[name] = [(error as NodeJS.ErrnoException).code, statSync(name).size];
  }
}
