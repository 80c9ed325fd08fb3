// A function closes the files that it opens, whether it succeeds or fails, and leaves a given descriptor open.
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

const folder = fs.mkdtempSync(join(tmpdir(), 'same-as-node-'));
const file = join(folder, 'file');
await fs.promises.writeFile(file, 'text');
console.log('the output is open');

function lowestFreeDescriptor() {
  const descriptor = fs.openSync(file, 'r');
  fs.closeSync(descriptor);
  return descriptor;
}

async function show(label, call) {
  const before = lowestFreeDescriptor();
  const code = await Promise.resolve()
    .then(call)
    .then(() => 'ok')
    .catch((error) => error.code);
  console.log(label, code, lowestFreeDescriptor() - before);
}

const ARGUMENTS = { readFile: [], writeFile: ['a'], appendFile: ['b'] };
for (const [name, data] of Object.entries(ARGUMENTS)) {
  const styles = { sync: fs[`${name}Sync`], callback: promisify(fs[name]), promise: fs.promises[name] };
  for (const [style, call] of Object.entries(styles)) {
    for (const flag of ['r', 'r+', 'a'])
      await show(`${name} ${style} ${flag}`, () => call(file, ...data, { flag }));
    const handle = await fs.promises.open(file, 'r+');
    await show(`${name} ${style} open`, () => call(style === 'promise' ? handle : handle.fd, ...data));
    await handle.close();
  }
}
fs.rmSync(folder, { recursive: true });
