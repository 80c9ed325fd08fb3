// A get during a set of the same key returns a buffer that nobody has stored. Nothing is delayed.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { DiskStore } from 'cache-manager-fs-hash';

const folder = fs.mkdtempSync(join(tmpdir(), 'found-'));
process.on('exit', () => fs.rmSync(folder, { recursive: true }));

const store = new DiskStore({ path: folder });
const values = [Buffer.alloc(2000, 'a'), Buffer.alloc(3000, 'b')];
await store.set('key', values[0]);
let wrong;
for (let round = 1; round <= 500 && wrong === undefined; round += 1) {
  const reads = [];
  let isSet = false;
  void store.set('key', values[round % 2]).then(() => (isSet = true));
  while (!isSet && reads.length < 50) {
    reads.push(store.get('key'));
    await setImmediate();
  }
  wrong = (await Promise.all(reads)).find((found) => !values.some((value) => value.equals(found)));
  while (!isSet) await setImmediate();
}

assert.ok(wrong);
const count = (byte) => wrong.filter((each) => each === byte).length;
console.log(
  `2000 times a and 3000 times b were stored; get returned ${count(97)} a, ${count(98)} b and ${count(0)} zeros`,
);
