// How the `fs` functions treat unusual paths, options and files.
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inspect, promisify } from 'node:util';

const top = fs.mkdtempSync(join(tmpdir(), 'same-as-node-'));
const later = fs.promises;
const abort = AbortSignal.abort(new Error('no need'));
const open = (flags = 'r+') => fs.openSync('one', flags);
const callbackArgumentsOf = (call) => new Promise((resolve) => call((...given) => resolve(given)));

const cases = {
  // Recursive creation of folders.
  new: () => fs.mkdirSync('folder/new/inner/', { recursive: true }),
  whole: () => fs.mkdirSync(join(process.cwd(), 'new/inner'), { recursive: true }),
  there: () => fs.mkdirSync('folder/inner', { recursive: true }),
  file: () => fs.mkdirSync('one', { recursive: true }),
  belowFile: () => later.mkdir('one/new/inner', { recursive: true }),
  belowNothing: () => fs.mkdirSync('nowhere/inner', { recursive: true }),
  // Removal of files and folders.
  removeFolder: () => fs.rmSync('folder'),
  removeAgain: () => fs.rmdirSync('none', { recursive: true }),
  removeBelowFile: () => fs.rmSync('one/two', { force: true }),
  removeLink: () => fs.rmSync('to-folder', { recursive: true }),
  // Paths with trailing dots and slashes.
  parentOfFile: () => fs.statSync('one/..'),
  parentOfNothing: () => fs.statSync('none/../one'),
  parentOfLink: () => fs.readFileSync('to-inner/../in', 'utf8'),
  linkWithSlash: () => fs.lstatSync('to-folder/').isDirectory(),
  fileToFolder: () => fs.renameSync('one', 'new/'),
  newLikeFolder: () => fs.openSync('new/', 'w'),
  // Dangling symlinks.
  newAtLink: () => fs.openSync('nowhere', 'wx'),
  throughLink: () => [fs.writeFileSync('nowhere', 'found'), fs.readFileSync('target', 'utf8')],
  notThroughLink: () => fs.openSync('to-folder', fs.constants.O_NOFOLLOW),
  // File metadata.
  times: () => [fs.utimesSync('one', 5, 7.5), fs.statSync('one').atimeMs, fs.statSync('one').mtimeMs],
  names: () => ['.', 'folder', 'folder/inner', 'one'].map((path) => fs.statSync(path).nlink),
  mode: () => [fs.chmodSync('one', 0o640), fs.copyFileSync('one', 'two'), fs.statSync('two').mode],
  program: () => fs.accessSync('one', fs.constants.X_OK),
  below: () => fs.readdirSync('.', { recursive: true }).sort(),
  // Buffers.
  noBuffers: () => fs.readvSync(open(), []),
  failedRead: () => callbackArgumentsOf((done) => fs.read(open('a'), Buffer.alloc(2), done)),
  written: () => promisify(fs.writev)(open(), [Buffer.from('X')]),
  halfByte: () => fs.writeSync(open(), 'abc', 0, 'hex'),
  blob: async () => (await fs.openAsBlob('one', { type: 'text/plain' })).text(),
  // Folders that are read entry by entry.
  noFolder: () => fs.opendirSync('one'),
  noFolderLater: () => later.opendir('none'),
  noEntries: () => fs.opendirSync('folder', { bufferSize: 0 }),
  closedFolder: async () => {
    const folder = await later.opendir('folder');
    await folder.close();
    return folder.read();
  },
  // Signals and watchers.
  aborted: () => later.readFile('one', { signal: abort }),
  abortedWrite: () => later.writeFile('one', '', { signal: abort }),
  watchNothing: () => fs.watch('none'),
  largeNumbers: async () => {
    setTimeout(() => fs.writeFileSync('one', 'longer text'), 60);
    const [now] = await callbackArgumentsOf((done) =>
      fs.watchFile('one', { interval: 20, bigint: true }, done),
    );
    fs.unwatchFile('one');
    return now.size;
  },
  // File handles.
  pieces: async () => {
    const handle = await later.open('one');
    let text = '';
    for await (const piece of handle.readableWebStream()) text += Buffer.from(piece);
    await handle.close();
    return [text, handle.fd];
  },
  lines: async () => {
    const handle = await later.open('one', 'w+');
    await handle.writeFile(['a\n', Buffer.from('b')]);
    await handle.appendFile('c');
    await handle.close();
    const lines = [];
    for await (const line of (await later.open('one')).readLines()) lines.push(line);
    return lines;
  },
};

const shown = (value) => {
  if (!(value instanceof Error)) return inspect(value, { depth: 1 });
  const { name, message, cause, code, syscall, path, dest } = value;
  return inspect([name, message, cause?.message, code, syscall, path, dest, Object.keys(value).sort()]);
};
for (const [name, work] of Object.entries(cases)) {
  const folder = join(top, name);
  fs.mkdirSync(folder);
  process.chdir(folder);
  fs.writeFileSync('one', 'text');
  fs.mkdirSync('folder/inner', { recursive: true });
  fs.writeFileSync('folder/in', 'inside');
  for (const [target, link] of [
    ['folder', 'to-folder'],
    ['folder/inner', 'to-inner'],
    ['target', 'nowhere'],
  ])
    fs.symlinkSync(target, link);
  const outcome = await (async () => work())().catch((error) => error);
  console.log(name, shown(outcome).replaceAll(top, ''), fs.readdirSync('.').join(' '));
}
process.chdir('/');
fs.rmSync(top, { recursive: true });
process.exit();
