import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { printResults } from './outcomes.lib.mjs';

// Root may do anything.
if (process.getuid() === 0) process.setuid(65_534);
const top = fs.mkdtempSync(`${tmpdir()}/permissions-`);
process.chdir(top);

const CALLS = {
  read: () => fs.readFileSync('folder/file', 'utf8'),
  write: () => fs.writeFileSync('folder/file', 'new'),
  append: () => fs.appendFileSync('folder/file', 'new'),
  update: () => fs.closeSync(fs.openSync('folder/file', 'r+')),
  exclusive: () => fs.closeSync(fs.openSync('folder/file', 'wx')),
  truncate: () => fs.truncateSync('folder/file'),
  create: () => fs.writeFileSync('folder/new', 'text', { mode: 0o400 }),
  stat: () => fs.statSync('folder/file').size,
  exists: () => fs.existsSync('folder/file'),
  mayRead: () => fs.accessSync('folder/file', fs.constants.R_OK),
  mayWrite: () => fs.accessSync('folder/file', fs.constants.W_OK),
  mayExecute: () => fs.accessSync('folder/file', fs.constants.X_OK),
  list: () => fs.readdirSync('folder'),
  enter: () => (process.chdir('folder'), process.chdir(top)),
  mkdir: () => fs.mkdirSync('folder/new'),
  mkdirs: () => fs.mkdirSync('folder/inner', { recursive: true }),
  rmdir: () => fs.rmdirSync('folder/inner'),
  unlink: () => fs.unlinkSync('folder/file'),
  symlink: () => fs.symlinkSync('file', 'folder/new'),
  renameOut: () => fs.renameSync('folder/file', 'other/file'),
  replace: () => (fs.writeFileSync('other/file', ''), fs.renameSync('other/file', 'folder/file')),
  moveFolder: () => (fs.renameSync('folder', 'other/folder'), fs.renameSync('other/folder', 'folder')),
  copyFrom: () => fs.copyFileSync('folder/file', 'other/file'),
  copyTo: () => (fs.writeFileSync('other/file', ''), fs.copyFileSync('other/file', 'folder/file')),
  giveAway: () => fs.chownSync('folder/file', 0, -1),
  keepOwner: () => fs.chownSync('folder/file', process.getuid(), -1),
};

function withModes(folderMode, fileMode, call) {
  fs.mkdirSync('folder/inner', { recursive: true });
  fs.mkdirSync('other');
  fs.writeFileSync('folder/file', 'old');
  fs.chmodSync('folder/file', fileMode);
  fs.chmodSync('folder', folderMode);
  try {
    return call();
  } finally {
    fs.chmodSync('folder', 0o700);
    for (const name of ['folder', 'other']) fs.rmSync(name, { recursive: true });
  }
}

const MODES = [0o7, 0o6, 0o5, 0o4, 0o3, 0o2, 0o1, 0].map((bits) => bits << 6);
for (const [folder, file] of MODES.flatMap((mode) => [
  [mode, 0o600],
  [0o700, mode],
]))
  await printResults(
    Object.fromEntries(
      Object.entries(CALLS).map(([name, call]) => [
        `${folder.toString(8)} ${file.toString(8)} ${name}`,
        () => withModes(folder, file, call),
      ]),
    ),
  );
fs.rmdirSync(top);
