// Two sets of one key at the same time both succeed, and leave a file that no get can read. Nothing is delayed.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { FileSystemCache } from 'file-system-cache';

const folder = fs.mkdtempSync(join(tmpdir(), 'found-'));
process.on('exit', () => fs.rmSync(folder, { recursive: true }));

const cache = new FileSystemCache({ basePath: folder });
let failure;
for (let round = 0; round < 1000 && failure === undefined; round += 1) {
  await Promise.all([cache.set('key', 'a rather long value'), cache.set('key', 'short')]);
  await cache.get('key').catch((error) => (failure = error));
}

console.log(`both sets have succeeded, and the file has ${fs.readFileSync(cache.path('key'), 'utf8')}`);
console.log(`get fails: ${failure?.message}`);
await assert.rejects(cache.get('key'), /Failed to read cache value/);
