// How each form of the `fs` functions treats invalid, unusual or missing arguments.
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const folder = fs.mkdtempSync(join(tmpdir(), 'same-as-node-'));
process.chdir(folder);
fs.writeFileSync('one', 'hello');
fs.mkdirSync('folder');
fs.symlinkSync('one', 'link');
const open = fs.openSync('one', 'r+');

const formatError = (error) => {
  const { name, code, syscall, path, dest, message } = error;
  return [name, code, syscall, path, dest, message].join(' ').replaceAll(folder, '');
};
const shown = (value) => (value instanceof Error ? formatError(value) : typeof value);

/** Calls an `fs` function in its synchronous, callback and promise forms. */
async function printAllForms(name, ...given) {
  const call = (work) => {
    try {
      return work();
    } catch (error) {
      return error;
    }
  };
  const said = [shown(call(() => fs[`${name}Sync`](...given)))];
  said.push(
    await new Promise((resolve) => {
      const thrown = call(() => fs[name](...given, (error) => resolve(`later ${shown(error)}`)));
      if (thrown instanceof Error) resolve(`at once ${shown(thrown)}`);
    }),
  );
  if (name in fs.promises) said.push(shown(await fs.promises[name](...given).catch((error) => error)));
  console.log(name, given.length, said);
}

// Invalid arguments: which one Node reports first, and with what error.
const wrong = [undefined, null, 1.5, 'a\0b', {}, true];
const paths = {
  access: [0],
  chmod: [0o644],
  lstat: [{}],
  readdir: [{}],
  rm: [{}],
  unlink: [],
};
for (const [name, others] of Object.entries(paths))
  for (const path of [...wrong, '', 'x'.repeat(256), 'one/', 'one/two', new URL('file:///a%00b')])
    await printAllForms(name, path, ...others);
const second = {
  access: 'one',
  chmod: 'one',
  readFile: 'one',
  readdir: 'folder',
  rmdir: 'none',
  truncate: 'one',
};
for (const [name, first] of Object.entries(second))
  for (const value of wrong) await printAllForms(name, first, value);
for (const value of wrong) {
  await printAllForms('copyFile', 'one', 'two', value);
  await printAllForms('symlink', 'one', value);
  await printAllForms('utimes', 'one', value, 1);
  await printAllForms('writeFile', 'one', value, value);
  await printAllForms('writev', open, value);
}

// Operations that fail; the error names both paths where there are two.
for (const name of ['copyFile', 'link', 'rename'])
  for (const [from, to] of [
    ['none', 'two'],
    ['', 'two'],
    ['one', ''],
    ['one', 'none/two'],
    ['one', 'folder'],
  ])
    await printAllForms(name, from, to);
await printAllForms('link', 'folder', 'other');
await printAllForms('symlink', 'one', 'third', 'nonsense');
await printAllForms('realpath', 'none/inner');

// Missing callbacks.
for (const name of ['chmod', 'chown', 'link', 'mkdir', 'readFile', 'stat', 'unlink', 'writeFile'])
  for (const given of [[], ['one'], ['one', {}], ['one', 7]]) {
    let said = 'nothing';
    try {
      fs[name](...given);
    } catch (error) {
      said = formatError(error);
    }
    console.log(name, given.length, said);
  }

// A file handle closes only after its pending operations have completed.
const handle = await fs.promises.open('one', 'r');
const order = [];
const reading = handle.read(Buffer.alloc(4), 0, 4, 0).then(({ bytesRead }) => order.push(bytesRead));
const closing = [handle.close(), handle.close()];
await Promise.all([reading, ...closing.map((each) => each.then(() => order.push('closed')))]);
console.log(order, handle.fd);
for (const name of ['appendFile', 'chmod', 'datasync', 'read', 'stat', 'sync', 'truncate', 'utimes'])
  console.log(name, formatError(await handle[name]().catch((error) => error)));

fs.closeSync(open);
process.chdir('/');
fs.rmSync(folder, { recursive: true });
