// An insert that fails for lack of room leaves half a line. The next insert succeeds, and is lost with that line.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Datastore from '@seald-io/nedb';

const folder = fs.mkdtempSync(join(tmpdir(), 'found-'));
process.on('exit', () => fs.rmSync(folder, { recursive: true }));

/** Linux cuts a write short at this limit, and fails the next one, as it does on a disk that fills up. */
const limitFiles = (bytes) => execFileSync('prlimit', [`--pid=${process.pid}`, `--fsize=${bytes}:`]);
// Unlike a full disk, the limit also sends a signal, which nobody is to act on.
process.removeAllListeners('SIGXFSZ');
process.on('SIGXFSZ', () => undefined);

const filename = join(folder, 'data.db');
const db = new Datastore({ filename });
await db.loadDatabaseAsync();
for (let count = 0; count < 20; count += 1) await db.insertAsync({ count });
limitFiles(4096);
await assert.rejects(db.insertAsync({ text: 'x'.repeat(6000) }));
limitFiles('unlimited');
await db.insertAsync({ _id: 'confirmed' });

const reopened = new Datastore({ filename });
await reopened.loadDatabaseAsync();
const found = await reopened.findOneAsync({ _id: 'confirmed' });
console.log(
  `the insert has succeeded; after loading the file again, without an error, the document is ${found}`,
);
assert.equal(found, null);
