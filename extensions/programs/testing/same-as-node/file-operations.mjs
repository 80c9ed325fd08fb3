// Every operation of a list on every kind of path, each in the same small tree, and ranges of reads and writes.
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { printResults, resultOf } from './outcomes.lib.mjs';

const top = fs.mkdtempSync(join(tmpdir(), 'same-as-node-'));
process.chdir(top);
process.umask(0o22);

function describe(path) {
  const stats = fs.lstatSync(path);
  if (stats.isSymbolicLink()) return 'link';
  if (stats.isFile()) return `${fs.readFileSync(path)}/${stats.nlink}/${stats.mode.toString(8)}`;
  return `{${fs.readdirSync(path).map((name) => `${name}:${describe(join(path, name))}`)}}`;
}

function createTree() {
  fs.rmSync('t', { recursive: true, force: true });
  for (const folder of ['t/empty', 't/full']) fs.mkdirSync(folder, { recursive: true });
  fs.writeFileSync('t/file', 'abc', { mode: '750' });
  fs.writeFileSync('t/full/in', 'd');
  fs.symlinkSync('full', 't/link');
  fs.symlinkSync('none', 't/dangling');
}

const withFile = (path, flags, use) => {
  const descriptor = fs.openSync(path, flags);
  try {
    return use(descriptor);
  } finally {
    fs.closeSync(descriptor);
  }
};

const operations = {
  access: (path) => fs.accessSync(path, fs.constants.X_OK),
  stat: (path) => fs.statSync(path, { bigint: true }).isDirectory(),
  list: (path) => fs.readdirSync(path, { recursive: true }).sort(),
  mkdir: (path) => fs.mkdirSync(path),
  rmdir: (path) => fs.rmdirSync(path),
  unlink: (path) => fs.unlinkSync(path),
  truncate: (path) => fs.truncateSync(path, 1),
  append: (path) => fs.appendFileSync(path, 'e'),
  create: (path) => fs.writeFileSync(path, 'e', { flag: 'xw' }),
  noFollow: (path) => withFile(path, fs.constants.O_NOFOLLOW, (file) => fs.readSync(file, Buffer.alloc(9))),
  copy: (path) => fs.copyFileSync('t/file', path, fs.constants.COPYFILE_EXCL),
  linkFrom: (path) => fs.linkSync(path, 't/new'),
  linkTo: (path) => fs.linkSync('t/file', path),
  symlink: (path) => fs.symlinkSync('file', path),
  moveFile: (path) => fs.renameSync('t/file', path),
  moveFolder: (path) => fs.renameSync('t/full', path),
  replaceFolder: (path) => fs.renameSync(path, 't/full'),
};

createTree();
const original = describe('t');
for (const [name, operation] of Object.entries(operations))
  for (const path of ['file', 'file/x', 'empty', 'full', 'link', 'link/in', 'dangling', 'none', 'none/x']) {
    const result = await resultOf(() => operation(`t/${path}`));
    const tree = describe('t');
    console.log(name, path, result, tree === original || tree);
    if (tree !== original) createTree();
  }

for (const offset of [undefined, 1, 3, 4])
  for (const length of [undefined, -1, 0, 2, 3])
    for (const position of [null, 0, 2]) {
      const [range, buffer] = [{ offset, length, position }, Buffer.from('123')];
      fs.writeFileSync('range', 'abcde');
      const file = fs.openSync('range', 'r+');
      fs.readSync(file, Buffer.alloc(1));
      const read = await resultOf(() => fs.readSync(file, buffer, range));
      const written = await resultOf(() => fs.writeSync(file, buffer, range));
      console.log(offset, length, position, read, written, String(buffer), describe('range'));
      fs.closeSync(file);
    }

const handle = await fs.promises.open('handle', 'w+');
const times = ({ atimeMs, mtimeMs }) => [atimeMs, mtimeMs];
await printResults({
  writev: () => handle.writev([Buffer.from('ab'), Buffer.from('cd')], 0),
  hex: () => handle.write('6566', 4, 'hex'),
  oddHex: () => handle.write('6', 0, 'hex'),
  readv: () => handle.readv([Buffer.alloc(2), Buffer.alloc(4), Buffer.alloc(1)], 1),
  readNamed: () => handle.read({ buffer: Buffer.alloc(3), offset: 1, position: 2 }),
  readOptions: () => handle.read(Buffer.alloc(3), { length: 1, position: 2 }),
  readNumber: () => handle.read(5),
  ...Object.fromEntries(
    [1n, 2n ** 63n, '1', -2].map((at) => [
      `at ${typeof at} ${at}`,
      () => fs.readSync(handle.fd, Buffer.alloc(9), 0, 9, at),
    ]),
  ),
  ...Object.fromEntries(
    [-1, 8, NaN, '1', null].map((mode) => [`access ${mode}`, () => fs.accessSync('handle', mode)]),
  ),
  times: async () => (await handle.utimes('10', new Date(20_000)), times(await handle.stat())),
  linkTimes: () => (fs.lutimesSync('t/link', 0, 2), times(fs.lstatSync('t/link'))),
  badTime: () => handle.utimes('x', 1),
  badMode: () => handle.chmod('78'),
  owner: () => handle.chown(-1, -1),
  kinds: () =>
    ['isFIFO', 'isSocket', 'isBlockDevice', 'isCharacterDevice'].map((name) => fs.statSync('t')[name]()),
  statfs: () => [false, true].map((bigint) => typeof fs.statfsSync('t', { bigint }).bsize),
  webStream: () => text(handle.readableWebStream({ type: 'bytes' })),
  locked: () => handle.readableWebStream(),
  closeWhileBusy: () => Promise.all([handle.appendFile('g'), handle.close(), handle.close()]),
  closed: () => handle.stat(),
  content: () => describe('handle'),
  chdirToFile: () => process.chdir('handle'),
  chdirToNothing: () => process.chdir('none'),
});

// A watcher sees only the entries of its own folder.
const seen = [];
await new Promise((resolve) => {
  const stop = new AbortController();
  fs.watch('t', { signal: stop.signal }, (event, name) =>
    name === 'last' ? stop.abort() : seen.push(`${event} ${name}`),
  ).on('close', resolve);
  for (const path of ['t/full/in', 'tt', 't/file']) fs.appendFileSync(path, 'x');
  fs.renameSync('t/file', 't/moved');
  for (const path of ['t/last', 't/late']) fs.mkdirSync(path);
});
console.log(seen.join());
fs.rmSync(top, { recursive: true });
