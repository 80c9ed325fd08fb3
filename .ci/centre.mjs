import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

/*
 * `node .ci/centre.mjs` checks that the centre works alone. In a copy without extensions/, it edits only the list of
 * extensions and exports/. The types must pass, seed 42 must give the README's hash, and the quick tests must pass.
 */
const CENTRE = ['core', 'sim', 'scenarios', 'reports', 'platform', 'runner', 'cli', 'gates', 'exports'];

const copy = realpathSync(mkdtempSync(join(tmpdir(), 'lockstep-centre-')));
try {
  const files = execFileSync('git', ['ls-files', '--cached', '--others', '--exclude-standard'], {
    encoding: 'utf8',
  })
    .trim()
    .split('\n')
    .filter((file) => !file.startsWith('extensions/'));
  for (const file of files) cpSync(file, join(copy, file), { verbatimSymlinks: true });
  symlinkSync(resolve('node_modules'), join(copy, 'node_modules'));
  removeExtensions();

  run('npx', 'tsc', '--build', 'dev/tsconfig/command.json', 'gates');
  const [hash] = /hash [\da-f]{16}/.exec(readFileSync('README.md', 'utf8')) ?? [];
  const report = execFileSync('npm', ['run', '-s', 'sim', '--', '--seed', '42'], {
    cwd: copy,
    encoding: 'utf8',
  });
  if (hash === undefined || !report.includes(hash))
    throw new Error(`seed 42 lacks the README's ${hash}:\n${report}`);
  run('npx', 'vitest', 'run', '--project', 'quick', ...CENTRE.map((folder) => join(copy, folder, '/')));
} finally {
  rmSync(copy, { recursive: true, force: true });
}

function removeExtensions() {
  edit(
    'cli/extension-list.ts',
    /^const PROGRAMS[^]*/m,
    'export const EXTENSIONS: readonly Extension[] = [];\n',
  );
  edit('exports/program-support.ts', /^import \{ PROGRAMS \}.*/m, 'const PROGRAMS = null;');
  for (const file of ['exports/index.ts', 'exports/raft.ts'])
    edit(file, /^export (?:type )?\{[^}]*\} from '\.\.\/extensions\/.*/gm, '');
  edit('exports/tsconfig.json', /^.*"\.\.\/extensions\/.*/gm, '');
}

/**
 * @param {string} file
 * @param {RegExp} pattern
 * @param {string} replacement
 */
function edit(file, pattern, replacement) {
  writeFileSync(join(copy, file), readFileSync(file, 'utf8').replace(pattern, replacement));
}

/**
 * @param {string} command
 * @param {string[]} args
 */
function run(command, ...args) {
  execFileSync(command, args, { cwd: copy, stdio: 'inherit' });
}
