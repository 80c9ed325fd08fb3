// When there is room for only a part of the data, that part replaces the file, and the call succeeds.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { writeFile } from 'atomically';

const folder = fs.mkdtempSync(join(tmpdir(), 'found-'));
process.on('exit', () => fs.rmSync(folder, { recursive: true }));

/** Linux cuts a write short at this limit, and fails the next one, as it does on a disk that fills up. */
const limitFiles = (bytes) => execFileSync('prlimit', [`--pid=${process.pid}`, `--fsize=${bytes}:`]);
// Unlike a full disk, the limit also sends a signal, which nobody is to act on.
process.removeAllListeners('SIGXFSZ');
process.on('SIGXFSZ', () => undefined);

const file = join(folder, 'data');
await writeFile(file, 'a'.repeat(6000));
limitFiles(4096);
await writeFile(file, 'b'.repeat(6000));
limitFiles('unlimited');

const found = fs.readFileSync(file, 'utf8');
console.log(`a write of 6000 bytes has succeeded; the file has ${found.length}, and its old content is gone`);
assert.equal(found, 'b'.repeat(4096));
