import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { logsOf } from '../../testing/logs-of.ts';

const FILES = {
  'package.json': { type: 'module', imports: { '#greeting': './greeting.js', '#path': 'path' } },
  'tsconfig.json': { compilerOptions: { allowJs: true, paths: { '@/*': ['./*'] } } },
  'greeting.js': "export const greeting = 'hello';",
  'typed.ts': 'export const typed: number = 1; export type Count = number;',
  'folder/index.js': 'export const inner = 1;',
  'other.js': "export const greeting = 'other';",
  'again.js': "export { greeting } from './greeting.js';",
  'conflict.js': "export * from './greeting.js'; export * from './other.js';",
  'twice.js': "export * from './greeting.js'; export * from './again.js';",
  'shadowed.js': "export * from './conflict.js'; export const greeting = 1;",
  'data.json': { name: 'data' },
  'plain.cjs': 'exports.seen = 1; Object.assign(exports, { hidden: 2 });',
  'passed-on.cjs': "module.exports = require('./plain.cjs');",
  'node_modules/old/package.json': { main: 'lib/main' },
  'node_modules/old/lib/main.js': "exports.part = require('./part').part;",
  'node_modules/old/lib/part.js': 'exports.part = 1;',
  'node_modules/folder-main/package.json': { main: 'lib' },
  'node_modules/folder-main/lib/index.js': 'exports.part = 1;',
  'node_modules/bare/index.js': 'exports.part = 1;',
  'node_modules/new/package.json': { type: 'module', exports: { './*': { import: './lib/*.js' } } },
  'node_modules/new/lib/part.js': 'export const part = 1;',
};

const REQUIRE = "const load = (await import('node:module')).createRequire(import.meta.url);";

/** Modules that Node refuses, each of which a lenient loader accepts. */
const REFUSED = [
  "import './greeting';",
  "await import('./greeting');",
  "import './folder';",
  "import './typed.js';",
  "import '@/greeting.js';",
  "import 'old/lib/part';",
  "import './data.json';",
  "await import('./data.json');",
  "import { name } from './data.json' with { type: 'json' };",
  "import { hidden } from './plain.cjs';",
  "import * as all from './plain.cjs'; all.hidden.toFixed();",
  "(await import('./plain.cjs')).hidden.toFixed();",
  "import { greeting } from './conflict.js';",
  "require('node:fs');",
  'String(__dirname);',
  `${REQUIRE} load('./typed');`,
];

const ACCEPTED = [
  "import { greeting } from './twice.js'; import { greeting as own } from './shadowed.js';",
  "import './greeting.js?again'; import './folder/index.js'; import '#greeting'; import '#path';",
  "import { part } from 'old'; import 'old/lib/part.js'; import 'folder-main'; import 'bare'; import 'new/part';",
  "import data from './data.json' with { type: 'json' }; data.name.trim();",
  "await import('./data.json', { with: { type: 'json' } });",
  "import all, { seen } from './passed-on.cjs'; all.hidden.toFixed(seen);",
  "import * as all from './plain.cjs'; all['module.exports'].hidden.toFixed();",
  "import { readFileSync } from 'fs'; await import(new URL('./greeting.js', import.meta.url));",
  `${REQUIRE} load('./data'); load('old/lib/part'); load('folder-main');`,
  "const __dirname = import.meta.dirname; if (typeof require !== 'undefined') throw new Error();",
  `${REQUIRE} globalThis.require = load; require('old');`,
];

const IMPORTER = (file: string): string =>
  `import('./${file}').then(() => console.log('loaded'), (error) => console.log(error.code ?? error.name));`;

function realLines(cwd: string, args: string): string[] {
  const { stdout } = spawnSync(process.execPath, args.split(' '), { cwd, encoding: 'utf8' });
  return stdout.trim().split('\n');
}

const projectWith = (code: string): string =>
  temporaryProject({ ...FILES, 'tried.js': code, 'app.js': IMPORTER('tried.js') });

it.each(REFUSED)('the command node refuses, as Node does: %s', async (code) => {
  const cwd = projectWith(code);
  const real = realLines(cwd, 'app.js');
  expect(real).not.toEqual(['loaded']);
  expect(await logsOf('node app.js', { cwd })).toEqual(real);
});

it.each(['nodemon app.js', 'nodemon -q', 'serve --port 80', 'npx serve'])(
  '%s loads modules as Node does',
  async (command) => {
    const cwd = temporaryProject({
      ...FILES,
      'package.json': { type: 'module', main: 'app.js', dependencies: { serve: '1' } },
      'node_modules/serve/package.json': { name: 'serve', bin: 'cli.js' },
      'node_modules/serve/cli.js': "import('../../app.js');",
      'tried.js': "import './greeting';",
      'tried-whole.js': "import './greeting.js';",
      'app.js': `await ${IMPORTER('tried.js')} ${IMPORTER('tried-whole.js')}`,
    });
    expect(await logsOf(command, { cwd })).toEqual(realLines(cwd, 'app.js'));
  },
);

it('loads a file that the program has written as Node does', async () => {
  const cwd = projectWith(
    `(await import('node:fs')).writeFileSync('written.js', "import './greeting';"); await import('./written.js');`,
  );
  expect(await logsOf('node app.js', { cwd })).toEqual(['ERR_MODULE_NOT_FOUND']);
});

it.each(ACCEPTED)('the command node loads, as Node does: %s', async (code) => {
  const cwd = projectWith(code);
  expect(realLines(cwd, 'app.js')).toEqual(['loaded']);
  expect(await logsOf('node app.js', { cwd })).toEqual(['loaded']);
});

it('stays lenient with the replacement of a package', async () => {
  const cwd = projectWith("import { hidden } from 'old';");
  expect(await logsOf('node app.js', { cwd, replace: { old: `${cwd}/plain.cjs` } })).toEqual(['loaded']);
});

it.each(['tsx app.js', 'node --import tsx app.js', 'node registers.js'])(
  '%s stays lenient',
  async (command) => {
    const registers = "import 'tsx'; await import('./app.js');";
    const code = "import './greeting'; import './folder'; import './typed.js'; import './data.json';";
    const cwd = temporaryProject({
      ...FILES,
      'tried.js': code,
      'app.js': IMPORTER('tried.js'),
      'registers.js': registers,
    });
    expect(await logsOf(command, { cwd })).toEqual(['loaded']);
  },
);

const ENUM = 'enum Status { Open }';

it.each([
  ENUM,
  'class Shop { constructor(readonly name: string) {} }',
  'namespace Shop { export const name = 1; }',
  'const name = <string>"a";',
  "import path = require('node:path');",
  'const logged = () => {}; @logged class Shop {}',
  'declare enum Status { Open } namespace Shop { export type Name = string; }',
  "import './typed';",
  "import { Count } from './typed.ts';",
  "import { typed, type Count } from './typed.ts';",
])('the command node treats TypeScript as Node does: %s', async (code) => {
  const cwd = temporaryProject({ ...FILES, 'tried.ts': code, 'app.ts': IMPORTER('tried.ts') });
  expect(await logsOf('node app.ts', { cwd })).toEqual(realLines(cwd, 'app.ts'));
});

it('the command node refuses an enum that JavaScript requires, as Node does', async () => {
  const app = "try { require('./status.ts'); } catch ({ code }) { console.log(code); }";
  const cwd = temporaryProject({ 'package.json': {}, 'status.ts': ENUM, 'app.js': app });
  expect(await logsOf('node app.js', { cwd })).toEqual(realLines(cwd, 'app.js'));
});

it.each([
  ['tsx app.ts', "await import('./status.ts');"],
  ['node --import tsx app.ts', "await import('./status.ts');"],
  ['node app.ts', "import 'tsx'; await import('./status.ts');"],
  ['node app.ts', "import { fork } from 'child_process'; fork('status.ts', { execArgv: ['--import=tsx'] });"],
  [
    'node app.ts',
    "import { Worker } from 'worker_threads'; new Worker('./status.ts', { execArgv: ['--import', 'tsx'] });",
  ],
])('accepts an enum with a loader: %s, %s', async (command, code) => {
  const cwd = temporaryProject({ ...FILES, 'status.ts': `${ENUM} console.log(Status[0]);`, 'app.ts': code });
  expect(await logsOf(command, { cwd })).toEqual(['Open']);
});

/** A module that exports `answer`, a global of 42, and `next`, which it imports from `./next.js`. */
const WASM = Buffer.from(
  '0061736d01000000' +
    '01060160017f017f' +
    '021201092e2f6e6578742e6a73046e6578740000' +
    '0606017f00412a0b' +
    '07110206616e737765720300046e6578740000',
  'hex',
);

it('imports a WebAssembly module as Node does', async () => {
  const cwd = temporaryProject({
    ...FILES,
    'next.js': 'export const next = (value) => value + 1;',
    'app.js': "import { answer, next } from './answer.wasm'; console.log(next(answer));",
  });
  writeFileSync(`${cwd}/answer.wasm`, WASM);
  expect(realLines(cwd, 'app.js')).toEqual(['43']);
  expect(await logsOf('node app.js', { cwd })).toEqual(['43']);
});

it.each(["import source compiled from './answer.wasm';", "await import.source('./answer.wasm');"])(
  'does not blame the program for %s',
  async (code) => {
    const cwd = projectWith(code);
    writeFileSync(`${cwd}/answer.wasm`, WASM);
    await expect(logsOf('node app.js', { cwd })).rejects.toThrow('import source, which is not simulated');
  },
);

const REJECTS = `
  process.on('uncaughtException', () => console.log('exception')).on('exit', (code) => console.log(code));
  if (process.argv[2]) process.on('unhandledRejection', () => console.log('rejection'));
  process.removeAllListeners('warning');
  Promise.reject(new Error('no'));`;

it.each(
  ['throw', 'strict', 'warn', 'none', 'warn-with-error-code'].flatMap((mode) => [
    `--unhandled-rejections=${mode} app.js`,
    `--unhandled-rejections=${mode} app.js handled`,
  ]),
)('simulates node %s', async (args) => {
  const cwd = temporaryProject({ 'package.json': {}, 'app.js': REJECTS });
  // In one mode, the rejection makes the program exit with the code 1, which it logs.
  const logs = await logsOf(`node ${args}`, { cwd, tolerate: [/^1$/] });
  expect(logs.filter((line) => !line.includes('Warning'))).toEqual(realLines(cwd, args));
});

const LARGE_HEADERS = `
  const http = require('http');
  const server = http.createServer((request, response) => response.setHeader('large', request.headers.large).end());
  server.listen(0, () => {
    const options = { port: server.address().port, agent: false, headers: { large: 'x'.repeat(20_000) } };
    http.get(options, ({ statusCode }) => (console.log(statusCode, typeof gc), process.exit()));
  });`;

it.each(['app.js', '--max-http-header-size=32768 --expose-gc app.js'])('simulates node %s', async (args) => {
  const cwd = temporaryProject({ 'package.json': {}, 'app.js': LARGE_HEADERS });
  expect(await logsOf(`node ${args}`, { cwd })).toEqual(realLines(cwd, args));
});

it.each(['--env-file=.env app.js', '--run start -- given', '--run=start'])(
  'simulates node %s',
  async (args) => {
    const cwd = temporaryProject({
      'package.json': { scripts: { prestart: 'exit 1', start: 'node app.js' } },
      '.env': 'A: 5\nB=6\nNODE_OPTIONS="-r ./preload.js"\n',
      'preload.js': "console.log('preloaded');",
      'app.js':
        'const { A, B, NODE_RUN_SCRIPT_NAME } = process.env; console.log(A, B, NODE_RUN_SCRIPT_NAME, ...process.argv.slice(2));',
    });
    expect(await logsOf(`node ${args}`, { cwd })).toEqual(realLines(cwd, args));
  },
);
