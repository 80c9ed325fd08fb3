// Two callers find the same stale lock. The second one loses its option `stale`, and takes the fresh lock of the first.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { promisify } from 'node:util';
import lockfile from 'lockfile';

const folder = fs.mkdtempSync(join(tmpdir(), 'found-'));
process.on('exit', () => fs.rmSync(folder, { recursive: true }));

const file = join(folder, 'lock');
// What an owner leaves that was killed.
fs.writeFileSync(file, '');
await setTimeout(2100);

const owners = [];
const take = (name) => promisify(lockfile.lock)(file, { stale: 2000 }).then(() => owners.push(name));
const { stat, unlink } = fs;
let bob;
// Ann is held up in her takeover until Bob has found lock.STALE, and Bob's look at that file until she is done.
fs.unlink = (...unlinking) => {
  fs.unlink = unlink;
  fs.stat = (path, done) => {
    if (!path.endsWith('.STALE')) return stat(path, done);
    unlink(...unlinking);
    void ann.then(() => setTimeout(10)).then(() => stat(path, done));
  };
  bob = take('bob');
};
const ann = take('ann');
await ann;
await bob;

console.log(
  `the lock was granted to ${owners.join(' and ')} within milliseconds, and nobody has released it`,
);
assert.deepEqual(owners, ['ann', 'bob']);
