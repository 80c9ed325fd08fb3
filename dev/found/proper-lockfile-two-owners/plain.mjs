// Two callers find the same stale lock. The slower one removes the fresh lock of the other, and both have it.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import lockfile from 'proper-lockfile';

const folder = fs.mkdtempSync(join(tmpdir(), 'found-'));
process.on('exit', () => fs.rmSync(folder, { recursive: true }));

const file = join(folder, 'data');
fs.writeFileSync(file, '');
// What an owner leaves that was killed a minute ago.
const then = new Date(Date.now() - 60_000);
fs.mkdirSync(`${file}.lock`);
fs.utimesSync(`${file}.lock`, then, then);

const owners = [];
let bob;
// Ann is held up before her rmdir for as long as Bob needs to take the lock.
const rmdir = (path, done) => {
  bob = lockfile.lock(file).then(() => owners.push('bob'));
  void bob.then(() => fs.rmdir(path, done));
};
await lockfile.lock(file, { fs: { ...fs, rmdir } });
owners.push('ann');

console.log(`the lock was granted to ${owners.join(' and ')}, and nobody has released it`);
assert.deepEqual(owners, ['bob', 'ann']);
