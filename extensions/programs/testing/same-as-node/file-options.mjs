// The options and argument forms of the `fs` functions, on both sides of each limit.
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { resultOf } from './outcomes.lib.mjs';
import { ANY, attributesOf, callbackOf, eventOf, noop, printTable } from './tables.lib.mjs';

const top = fs.mkdtempSync(path.join(tmpdir(), 'same-as-node-'));
process.chdir(top);
process.umask(0o22);
const { promises, constants } = fs;
const BOTH = [false, true];
const read = (name) => fs.readFileSync(name, 'latin1');
const bytes = () => Buffer.from('123');
const remove = (name) => fs.rmSync(name, { recursive: true, force: true });
fs.mkdirSync('folder/inner', { recursive: true });
fs.writeFileSync('folder/inner/deep', '');
fs.writeFileSync('file', 'abcde');
for (const [name, target] of Object.entries({
  'folder/link': 'inner',
  'folder/up': '../file',
  dangling: 'none',
  loop: 'loop',
  slash: 'file/',
  absolute: `${top}/folder/`,
}))
  fs.symlinkSync(target, name);

/** Gives `use` a handle at position 1 of a new file, and adds the next byte and the file's content to its result. */
const withHandle =
  (use) =>
  async (...given) => {
    fs.writeFileSync('open', 'abcde', { flag: fs.existsSync('open') ? 'r+' : 'w' });
    fs.truncateSync('open', 5);
    const handle = await promises.open('open', 'r+');
    try {
      fs.readSync(handle.fd, Buffer.alloc(1));
      return [await use(handle, ...given), handle.fd >= 0 && read(handle.fd), read('open')];
    } finally {
      await handle.close();
    }
  };

// Encodings, modes and flags.
const ENCODINGS = [null, '', 'utf8', 'hex', 'buffer', 'none'];
await printTable('readlink', (encoding) => fs.readlinkSync('dangling', { encoding }), ENCODINGS);
await printTable('options', (options) => fs.readFileSync('file', options), [...ANY, 'hex']);
await printTable('signal', (signal) => promises.readFile('file', { signal }), [...ANY, { aborted: false }]);
await printTable('path as bytes', () => read(new TextEncoder().encode('file')));
await printTable(
  'mode',
  (mode) => (fs.chmodSync('folder/inner/deep', mode), fs.statSync('folder/inner/deep').mode),
  ['x7', '7x', -1, 2 ** 32, 0, '644'],
);
await printTable(
  'access',
  (name, mode) => fs.accessSync(name, mode),
  ['file', 'folder'],
  [-1, 0, 6, 7, 8, Infinity],
);
await printTable(
  'owner',
  (name, id) => fs[name]('dangling', id, -1),
  ['chownSync', 'lchownSync'],
  [-2, -1, 2 ** 32 - 1, 2 ** 32],
);
await printTable('descriptor', (fd) => fs.fstatSync(fd), [-1, 2 ** 31 - 1, 2 ** 31]);
await printTable('path or descriptor', (fd) => fs.readFileSync(fd), [1.5, 2 ** 31]);
await printTable('umask', (mask) => [process.umask(mask), process.umask(0o22)], [undefined, '77', 0o1027]);
await printTable(
  'flags',
  async (flags, isThere) => {
    remove('new');
    if (isThere) fs.writeFileSync('new', 'old');
    const fd = fs.openSync('new', flags);
    const results = [];
    for (const use of [
      () => fs.writeSync(fd, 'x'),
      () => fs.readSync(fd, bytes()),
      () => fs.ftruncateSync(fd, 4),
    ])
      results.push(await resultOf(use));
    fs.closeSync(fd);
    return [results, read('new')];
  },
  [
    null,
    'r+',
    'sr',
    'w',
    'w+',
    'xw+',
    'a',
    'a+',
    'ax',
    'axw',
    true,
    ['r'],
    2 ** 31,
    constants.O_EXCL,
    constants.O_DIRECTORY,
  ],
  BOTH,
);
await printTable('open folder', (flags) => fs.closeSync(fs.openSync('folder', constants[flags])), [
  'O_RDONLY',
  'O_RDWR',
  'O_CREAT',
  'O_DIRECTORY',
]);
await printTable(
  'mkdir',
  (options) => (remove('new'), [fs.mkdirSync('new', options), fs.statSync('new').mode]),
  [null, 0o700, '750', { mode: 0o711 }, { recursive: 1 }],
);
await printTable('mkdir recursive', (name) => resultOf(() => fs.mkdirSync(name, { recursive: true })), [
  '',
  'absolute',
]);
await printTable('rm', (options) => fs.rmSync('none', options), [
  undefined,
  [],
  { force: true },
  { force: 1 },
  { retryDelay: -1 },
  { maxRetries: 2 ** 32 },
]);
await printTable(
  'rmdir recursive',
  (name) => {
    fs.mkdirSync('new/inner', { recursive: true });
    return [fs.rmdirSync(name, { recursive: true }), fs.existsSync(name)];
  },
  ['file', 'new'],
);
await printTable('link type', (type) => (remove('new'), fs.symlinkSync('file', 'new', type)), [
  'dir',
  null,
  1,
]);
await printTable('empty target', () => fs.symlinkSync('', 'other'));
await printTable('time', (time) => fs._toUnixTimestamp(time), [0, '-1', 'x', NaN, Infinity, new Date(1500)]);
console.log(Math.abs(fs._toUnixTimestamp(-1) - Date.now() / 1000) < 60);

// Paths.
const PATHS = [
  'file/',
  'folder/',
  'none/',
  'slash',
  'loop',
  'dangling',
  'absolute/up',
  'absolute/link/./deep',
  'x'.repeat(255),
];
await printTable('stat', (name, call) => fs[call](name).mode, PATHS, ['statSync', 'lstatSync']);
await printTable('missing', (throwIfNoEntry) => fs.statSync('none', { throwIfNoEntry }), BOTH);
await printTable(
  'realpath',
  (name) => {
    try {
      return path.relative('.', fs.realpathSync(name === 'url' ? pathToFileURL('absolute') : name));
    } catch (error) {
      return [error.code, error.syscall, path.relative('.', error.path)];
    }
  },
  ['url', 'none', 'dangling', 'folder/none/x', 'absolute/up', 5],
);
await printTable('exists', (name) => callbackOf((done) => fs.exists(name, done)), ['file', 'dangling', {}]);
await printTable('read folder', () => fs.readFileSync('folder'));
console.log(pathToFileURL('/a/').href);
await printTable('readlink of file', () => fs.readlinkSync('file'));
await printTable('rename', (pair) => fs.renameSync(...pair), [
  ['folder/inner/deep', 'folder'],
  ['file/', 'x'],
  ['folder/', 'folder/'],
]);
await printTable('slash', (call) => fs[call]('file', 'none/'), ['linkSync', 'symlinkSync']);
await printTable(
  'resolve',
  (call, pair) => path[call](...pair),
  ['resolve', 'relative'],
  [
    ['/a', 1],
    [1, '/a'],
    ['/a', '/b'],
  ],
);
for (let length = 1; length <= 41; length += 1)
  fs.symlinkSync(length === 1 ? 'file' : `chain${length - 1}`, `chain${length}`);
await printTable('chain of links', read, ['chain20', 'chain41']);
await printTable(
  'readdir',
  (recursive, withFileTypes) =>
    fs
      .readdirSync('folder', { recursive, withFileTypes })
      .map((each) =>
        withFileTypes ? [each.parentPath, each.name, each.isFile(), each.isDirectory()].join() : each,
      )
      .sort(),
  [undefined, null, true, 1],
  BOTH,
);
await printTable(
  'stats',
  withHandle(async (handle, bigint) => {
    await handle.utimes(1.5, 2.25);
    const { size, atimeMs, atimeNs, mtime } = await handle.stat({ bigint });
    return [size, atimeMs, atimeNs, mtime, fs.lstatSync('dangling', { bigint }).size];
  }),
  BOTH,
);

// Reads and writes.
const RANGES = [
  [],
  [null],
  [{ offset: 1 }],
  [null, 2, 0],
  [1, 2],
  [1, 2, 0],
  [1, 3, 0],
  [4, 0, 0],
  [0, -1, 0],
  [0, 1, -1],
  [0, 1, 3],
  [3, 0, 'x'],
];
await printTable(
  'ranges',
  withHandle(({ fd }, call, range) => {
    const buffer = bytes();
    return [fs[call](fd, buffer, ...range), buffer];
  }),
  ['readSync', 'writeSync'],
  RANGES,
);
await printTable(
  'handle ranges',
  withHandle((handle, call, range) => handle[call](bytes(), ...range)),
  ['read', 'write'],
  RANGES,
);
await printTable(
  'read',
  withHandle(({ fd }, given) => fs.readSync(fd, ...given)),
  [
    ['text'],
    [bytes(), 1],
    [bytes(), []],
    [Buffer.alloc(0)],
    [Buffer.alloc(0), 0, 1, 0],
    [bytes(), 0, undefined, 0],
  ],
);
await printTable(
  'position',
  withHandle(({ fd }, at) => fs.readSync(fd, bytes(), 0, 1, at)),
  [-1n, 0n, -(2n ** 63n), -(2n ** 63n) - 1n, 2n ** 63n, 1.5, true],
);
await printTable(
  'read with callback',
  withHandle(async ({ fd }, given) => {
    const [error, count, buffer] = await callbackOf((done) => fs.read(fd, ...given, done));
    return [error, count, buffer.length];
  }),
  [
    [],
    [null],
    [{ length: 2 }],
    [{ buffer: bytes(), position: 3 }],
    [bytes()],
    [bytes(), { length: 1 }],
    ['text', 0, 1, 0],
  ],
);
await printTable(
  'read without buffer',
  withHandle(async (handle, options) => (await handle.read(options)).buffer.length),
  [undefined, null, {}],
);
await printTable(
  'promisified read',
  withHandle(({ fd }) => promisify(fs.read)(fd, bytes(), 0, 2, 0)),
);
await printTable(
  'write text',
  withHandle(({ fd }, at, encoding) => fs.writeSync(fd, '4142', at, encoding)),
  [0, 7, 1.5, '2'],
  ['HEX', 'none', 1],
);
await printTable(
  'write nothing',
  withHandle(({ fd }) => fs.writeSync(fd, '', 9)),
);
await printTable(
  'vectors',
  withHandle((handle, call, at) => handle[call]([bytes(), bytes()], at)),
  ['readv', 'writev'],
  [null, 0, 2],
);
await printTable(
  'mixed vector',
  withHandle(({ fd }) => fs.writevSync(fd, [bytes(), 'text'])),
);
await printTable(
  'truncate',
  withHandle(({ fd }, size, isOpen) => resultOf(() => fs.truncateSync(isOpen ? fd : 'open', size))),
  [-1, 2, 7],
  BOTH,
);
await printTable(
  'whole file',
  withHandle((handle, call, kind) => promises[call](kind === 'handle' ? handle : kind, 'hex')),
  ['readFile', 'writeFile', 'appendFile'],
  ['handle', 'open', 99],
);
await printTable(
  'whole descriptor',
  withHandle(({ fd }, call) => callbackOf((done) => fs[call](fd, 'hex', done))),
  ['readFile', 'writeFile', 'appendFile'],
);
await printTable(
  'whole synchronous',
  withHandle(({ fd }, flush) => fs.writeFileSync(fd, '41', { encoding: 'hex', flush })),
  [null, true, 1],
);
await printTable(
  'data',
  withHandle((handle, data, isOpen) => promises.writeFile(isOpen ? handle : 'open', data)),
  [null, {}, ['x', 'y'], new Uint16Array([0x4142])],
  BOTH,
);
await printTable(
  'streamed data',
  withHandle(() => promises.appendFile('open', fs.createReadStream('file'), { flag: 'w' })),
);
await printTable(
  'write stream',
  withHandle((handle) =>
    callbackOf((done) => {
      const stream = handle.createWriteStream().on('close', done);
      for (const part of 'xy') stream.write(part);
      stream.end('z');
    }),
  ),
);
await printTable(
  'read stream',
  withHandle((handle) => text(fs.createReadStream('', { fd: handle.fd, end: 1, autoClose: false }))),
);
await printTable(
  'web stream',
  withHandle(async (handle, state) => {
    if (state === 'closed') await handle.close();
    else void Promise.all([handle.stat(), handle.close()]);
    handle.readableWebStream();
  }),
  ['closed', 'closing'],
);
await printTable('blob', async (given) => (await fs.openAsBlob(...given)).type, [
  ['file'],
  ['file', { type: 1 }],
  ['none'],
]);
await printTable('callback position', (given) => fs.access(...given), [
  [noop],
  [noop, noop],
  ['file', 0, 0, noop],
]);
await printTable('first invalid argument', (call) => fs[call](null, null, null, null), [
  'access',
  'chmod',
  'fchown',
  'open',
  'rename',
  'truncate',
]);
await printTable('callback results', (call) => callbackOf((done) => fs[call]('file', 'copy', done)), [
  'appendFile',
  'copyFile',
]);
await printTable('callback arguments', (call) => callbackOf((done) => fs[call]('file', done)), [
  'access',
  'readlink',
]);

// Directory handles.
const operations = {
  readSync: (dir) => dir.readSync()?.name,
  read: (dir) => dir.read().then((entry) => entry?.name),
  closeSync: (dir) => dir.closeSync(),
  close: (dir) => dir.close(),
  readCallback: async (dir) => (await callbackOf((done) => dir.read(done))).map((each) => each?.name ?? each),
  closeCallback: (dir) => callbackOf((done) => dir.close(done)),
  async iterate(dir) {
    const names = [];
    for await (const { name } of dir) names.push(name);
    return names;
  },
};
await printTable(
  'dir',
  async (first, second) => {
    const dir = fs.opendirSync('folder/inner');
    return [await operations[first](dir), await resultOf(() => operations[second](dir))];
  },
  Object.keys(operations),
  Object.keys(operations),
);
await printTable(
  'busy dir',
  (second) => {
    const dir = fs.opendirSync('folder/inner');
    return Promise.all([operations.read(dir), operations[second](dir)]);
  },
  ['readSync', 'closeSync', 'read', 'close'],
);
await printTable(
  'dir entries',
  async (recursive) => (await operations.iterate(fs.opendirSync('folder', { recursive }))).sort(),
  [undefined, true],
);
await printTable('dir buffer', () => fs.opendirSync('folder', { bufferSize: 2 ** 32 }));
await printTable('new Dir', () => new fs.Dir());

// Copies onto existing links and folders.
await printTable(
  'copy link',
  async (from, to) => {
    for (const [name, target] of Object.entries({ from, to })) {
      remove(name);
      fs.symlinkSync(target, name);
    }
    return [await resultOf(() => fs.cpSync('from', 'to')), fs.readlinkSync('to').replace(top, '')];
  },
  ['folder', 'folder/inner', 'file'],
  ['folder', 'folder/inner', 'open'],
);
await printTable(
  'copy',
  (dereference, isThere) => {
    remove('new');
    if (isThere) fs.mkdirSync('new', 0o700);
    fs.utimesSync('folder/inner/deep', 1, 2);
    fs.cpSync('folder', 'new', { recursive: true, force: false, dereference, preserveTimestamps: true });
    return [fs.statSync('new').mode, fs.lstatSync('new/link').mode, fs.statSync('new/inner/deep').mtimeMs];
  },
  BOTH,
  BOTH,
);
await printTable('copy options', (options) => fs.cpSync('file', 'copy', options), [
  1,
  { filter: async () => true },
]);
await promises.rm('folder').catch((error) => console.log(attributesOf(error, 'name'), error.info));

// Watchers that end before any change.
console.log(await eventOf(fs.watch('file', { signal: AbortSignal.abort() }), 'close'));
await printTable('aborted watch', () => promises.watch('file', { signal: AbortSignal.abort() }).next());
process.chdir('/');
remove(top);
