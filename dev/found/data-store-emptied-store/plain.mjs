// A set that fails for lack of room destroys the file, which the next process takes for an empty store.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Store } from 'data-store';

const folder = fs.mkdtempSync(join(tmpdir(), 'found-'));
process.on('exit', () => fs.rmSync(folder, { recursive: true }));

/** Linux cuts a write short at this limit, and fails the next one, as it does on a disk that fills up. */
const limitFiles = (bytes) => execFileSync('prlimit', [`--pid=${process.pid}`, `--fsize=${bytes}:`]);
// Unlike a full disk, the limit also sends a signal, which nobody is to act on.
process.removeAllListeners('SIGXFSZ');
process.on('SIGXFSZ', () => undefined);

const path = join(folder, 'store.json');
const store = new Store({ path });
store.set('a', 1);
limitFiles(0);
assert.throws(() => store.set('b', 2));
limitFiles('unlimited');

const found = new Store({ path }).get('a');
console.log(`a = 1 was saved before another set failed; a new store has a = ${found}, and reports no error`);
assert.equal(found, undefined);
