// A set that comes while the file is being written resolves with that write, which does not have its value.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate, setTimeout } from 'node:timers/promises';
import { KeyvFile } from 'keyv-file';

const folder = fs.mkdtempSync(join(tmpdir(), 'found-'));
process.on('exit', () => fs.rmSync(folder, { recursive: true }));

const filename = join(folder, 'store.json');
const store = new KeyvFile({ filename });
const first = store.set('a', 1);
// The file appears when the first write has begun; 5 MB keep that write busy for many turns of the event loop.
void store.set('padding', 'x'.repeat(5e6));
while (!fs.existsSync(filename)) await setImmediate();
await store.set('b', 2);
await first;
await setTimeout(1000);

const found = await new KeyvFile({ filename }).get('b');
console.log(`set('b', 2) resolved a second ago; a new store on the same file has b = ${found}`);
assert.equal(found, undefined);
