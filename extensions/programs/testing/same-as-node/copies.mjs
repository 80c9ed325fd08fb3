// Copies of files and folders, by all three forms of fs.cp.
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

const top = fs.mkdtempSync(join(tmpdir(), 'same-as-node-'));
const recursive = true;
const cases = [
  ['folder', 'new'],
  ['folder', 'new/inner', { recursive }],
  ['folder', 'folder/new', { recursive }],
  ['folder', 'file', { recursive }],
  ['file', 'folder'],
  ['file', 'new/file'],
  ['file', 'file'],
  ['none', 'new'],
  ['file', 'folder/in'],
  ['file', 'folder/in', { force: false }],
  ['file', 'folder/in', { force: false, errorOnExist: true }],
  ['folder', 'new', { recursive, filter: (from) => !from.endsWith('in') }],
  ['link', 'new'],
  ['link', 'new', { verbatimSymlinks: true }],
  ['file', 'new', { preserveTimestamps: true }],
  ['folder', 'new', { dereference: true, verbatimSymlinks: true }],
  ['folder', 'new', { recursive: 'yes' }],
  ['folder', 'new', { recursive, filter: 'in' }],
  ['folder', 5],
];
const forms = {
  cpSync: async (...given) => fs.cpSync(...given),
  cp: promisify(fs.cp),
  promise: fs.promises.cp,
};

function describePath(path) {
  const found = fs.lstatSync(path);
  const kind = found.isSymbolicLink()
    ? fs.readlinkSync(path)
    : found.isFile() && fs.readFileSync(path, 'utf8');
  return `${path} ${found.mode.toString(8)} ${kind} ${found.mtimeMs === 2000}`;
}

for (const [form, copy] of Object.entries(forms))
  for (const [at, given] of cases.entries()) {
    const folder = join(top, `${form}-${at}`);
    fs.mkdirSync(join(folder, 'folder'), { recursive });
    process.chdir(folder);
    fs.writeFileSync('file', 'text', { mode: 0o600 });
    fs.utimesSync('file', 1, 2);
    fs.writeFileSync('folder/in', 'inside');
    fs.writeFileSync('folder/other', 'other');
    fs.symlinkSync('file', 'link');
    // The error messages of the synchronous form differ between versions of Node.
    const outcome = await copy(...given).catch(({ code, message }) => [code, form === 'cpSync' || message]);
    const left = fs.readdirSync('.', { recursive }).sort().map(describePath).join(', ');
    console.log(form, at, outcome, left.replaceAll(folder, ''));
  }
process.chdir('/');
fs.rmSync(top, { recursive });
