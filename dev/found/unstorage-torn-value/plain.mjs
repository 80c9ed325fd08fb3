// Two setItem of one key at the same time both succeed, and leave a mixture of their values. Nothing is delayed.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createStorage } from 'unstorage';
import fsDriver from 'unstorage/drivers/fs';

const folder = fs.mkdtempSync(join(tmpdir(), 'found-'));
process.on('exit', () => fs.rmSync(folder, { recursive: true }));

const storage = createStorage({ driver: fsDriver({ base: folder }) });
const values = ['a rather long value', 'SHORT'];
let found = values[0];
for (let round = 0; round < 1000 && values.includes(found); round += 1) {
  await Promise.all(values.map((value) => storage.setItem('key', value)));
  found = await storage.getItem('key');
}

console.log(`'${values.join("' and '")}' were set; getItem returns '${found}'`);
assert.equal(found, 'SHORTher long value');
