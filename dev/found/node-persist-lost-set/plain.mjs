// A setItem that comes while the same key is being written resolves, and is never written.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate, setTimeout } from 'node:timers/promises';
import storage from 'node-persist';

const folder = fs.mkdtempSync(join(tmpdir(), 'found-'));
process.on('exit', () => fs.rmSync(folder, { recursive: true }));

await storage.init({ dir: folder });
const first = storage.setItem('key', 'old');
await setImmediate();
await storage.setItem('key', 'new');
await first;
// Longer than the interval of the package's queue of writes.
await setTimeout(1500);

const found = await storage.getItem('key');
console.log(`setItem('key', 'new') was the last call and has resolved; getItem returns '${found}'`);
assert.equal(found, 'old');
