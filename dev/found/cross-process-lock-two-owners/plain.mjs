// Two processes see that there is no lock file. Both write it, and both have the lock.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { lock } from 'cross-process-lock';

const script = fileURLToPath(import.meta.url);
const [role, folder = fs.mkdtempSync(join(tmpdir(), 'found-'))] = process.argv.slice(2);
if (role === undefined) process.on('exit', () => fs.rmSync(folder, { recursive: true }));

const file = join(folder, 'data');

if (role === 'bob') {
  await lock(file);
  console.log('granted');
  // Bob holds the lock until Ann closes his input.
  process.stdin.resume();
} else {
  fs.writeFileSync(file, '');
  const { writeFile } = fs;
  const owners = [];
  let bob;
  // Ann is held up before she writes the lock file, for as long as Bob needs to take the lock.
  fs.writeFile = async (...given) => {
    bob = spawn(process.execPath, [script, 'bob', folder]);
    await once(bob.stdout, 'data');
    owners.push('bob');
    writeFile(...given);
  };
  await lock(file);
  owners.push('ann');
  console.log(`the lock was granted to ${owners.join(' and ')}, and nobody has released it`);
  assert.deepEqual(owners, ['bob', 'ann']);
  bob.stdin.end();
}
