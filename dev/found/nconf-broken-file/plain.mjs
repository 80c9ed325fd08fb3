// Two saves at the same time both succeed, and leave a file that cannot be loaded. Nothing is delayed.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import nconf from 'nconf';

const folder = fs.mkdtempSync(join(tmpdir(), 'found-'));
process.on('exit', () => fs.rmSync(folder, { recursive: true }));

const file = join(folder, 'config.json');
nconf.file(file);
const save = promisify(nconf.save.bind(nconf));
const set = (value) => {
  nconf.set('key', value);
  return save();
};
let failure;
for (let round = 0; round < 1000 && failure === undefined; round += 1) {
  await Promise.all([set('a rather long value'), set('short')]);
  try {
    new nconf.Provider().file(file);
  } catch (error) {
    failure = error;
  }
}

console.log(`both saves have succeeded, and the file has ${JSON.stringify(fs.readFileSync(file, 'utf8'))}`);
console.log(`the next start fails: ${failure?.message}`);
assert.match(failure.message, /Error parsing your configuration file/);
