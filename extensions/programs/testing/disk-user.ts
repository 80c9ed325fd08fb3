import { readFileSync, writeFileSync } from 'node:fs';
import { open } from 'node:fs/promises';

/** The file content that the program found at its start, and the outcomes of its writes. */
export const seen: Record<string, string> = { found: readFileSync('config', 'utf8') };

writeFileSync('config', 'y'.repeat(100), { flush: true });
const folder = await open('/');
await folder.sync();

setInterval(() => {
  try {
    writeFileSync('more', 'text');
    seen['last'] = 'written';
  } catch (error) {
    seen['last'] = (error as NodeJS.ErrnoException).code ?? '';
    seen[seen['last']] = 'seen';
  }
}, 100);
