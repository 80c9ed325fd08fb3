// A slow taker of a stale lock moves the fresh lock of another away, and back. Meanwhile a third one gets it.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import lockfile from '@bybrave/proper-lockfile2';

const folder = fs.mkdtempSync(join(tmpdir(), 'found-'));
process.on('exit', () => fs.rmSync(folder, { recursive: true }));

const file = join(folder, 'data');
fs.writeFileSync(file, '');
// What an owner leaves that was killed a minute ago.
const then = new Date(Date.now() - 60_000);
fs.mkdirSync(`${file}.lock`);
fs.utimesSync(`${file}.lock`, then, then);

const owners = [];
const take = (name) => lockfile.lock(file).then(() => owners.push(name));
// Ann's first rename is slow: Bob comes before it, and Eve after it.
const rename = async (from, to, done) => {
  if (owners.length > 0) return fs.rename(from, to, done);
  await take('bob');
  fs.renameSync(from, to);
  await take('eve');
  done();
};
await assert.rejects(lockfile.lock(file, { fs: { ...fs, rename } }), { code: 'ELOCKED' });

console.log(`the lock was granted to ${owners.join(' and ')}, and nobody has released it`);
assert.deepEqual(owners, ['bob', 'eve']);
