import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';

console.log(typeof fs.glob, typeof fs.globSync, typeof fs.promises.glob);
const cwd = fs.mkdtempSync(join(tmpdir(), 'globs-'));
for (const path of [
  'a.js',
  'b.ts',
  '.hidden.js',
  'src/c.js',
  'src/deep/d.js',
  'src/deep/e.txt',
  'lib/f.js',
]) {
  fs.mkdirSync(join(cwd, path, '..'), { recursive: true });
  fs.writeFileSync(join(cwd, path), '');
}
fs.symlinkSync('src', join(cwd, 'link'));

const SEARCHES = [
  ['*.js'],
  ['**/*.js'],
  ['**'],
  ['{src,lib}/*'],
  [['*.ts', 'src/**/!(*.js)']],
  ['link/*.js'],
  ['src/../lib/?.js'],
  ['missing/**'],
  ['**/*.js', { exclude: (path) => path.endsWith('deep') }],
  ['**/*.js', { exclude: ['src/**'] }],
  ['src/*', { withFileTypes: true }],
  ['src', { withFileTypes: true }],
  ['*.ts', { cwd: pathToFileURL(cwd) }],
  [5],
];
const show = (found) =>
  found
    .map((each) => (each.name ? `${relative(cwd, each.parentPath)} ${each.name} ${each.isFile()}` : each))
    .sort()
    .join();
const FORMS = [
  fs.globSync,
  fs.glob && promisify(fs.glob),
  fs.glob && ((...given) => Array.fromAsync(fs.promises.glob(...given))),
];

for (const form of FORMS.filter(Boolean))
  for (const [pattern, options] of SEARCHES)
    try {
      console.log(String(pattern), show(await form(pattern, { cwd, ...options })));
    } catch (error) {
      console.log(error.code, error.message);
    }
fs.rmSync(cwd, { recursive: true });
