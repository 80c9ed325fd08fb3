import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, expect, it } from 'vitest';
import { relativePath } from '../../../../reports/paths.ts';
import { simulate } from '../../script/simulate.ts';
import { ProgramError } from '../../../../platform/programs/program-error.ts';
import { program } from '../program.ts';
import { resolveStart } from './start-command.ts';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { programCode } from './program-code.ts';

const root = realpathSync(mkdtempSync(join(tmpdir(), 'lockstep-start-')));
afterAll(() => rmSync(root, { recursive: true }));

const scripts = {
  start: 'npm run build && node dist/main',
  dev: 'cross-env MODE=dev PORT=1 tsx watch --env-file=.env -r ./first.cjs --import ./second.mjs src/main.ts --fast | pino-pretty',
  nested: 'yarn dev',
  loop: 'npm run loop',
  premissing: 'tsc',
  missing: 'node out/main.js',
};
const FILES = {
  'package.json': JSON.stringify({
    name: 'shop',
    version: '1.2.3',
    main: 'dist/main',
    scripts,
    dependencies: { '@web/cli': '1' },
  }),
  'nest-cli.json': JSON.stringify({ projects: { worker: { sourceRoot: 'apps/worker', entryFile: 'run' } } }),
  '.env': 'SECRET=file\nMODE=file',
  'first.cjs': "globalThis.order = ['first'];",
  'second.mjs': "order.push('second');",
  'src/main.ts': `import image from 'sharp';
    export const report = () => ({ order, image, env: { ...process.env }, argv: process.argv.slice(1), cwd: process.cwd() });`,
  'mock.mjs': "import real from 'sharp'; export default `mock of ${real}`;",
  'dist/main.js': '',
  'apps/worker/run.ts': '',
  'run.sh': '#!/bin/sh',
  'node_modules/sharp/index.js': "module.exports = 'sharp';",
  'node_modules/@web/cli/package.json': JSON.stringify({ bin: { web: 'bin/web' } }),
  'node_modules/@web/cli/bin/web': '#!/usr/bin/env node',
};
for (const [name, text] of Object.entries(FILES)) {
  mkdirSync(dirname(join(root, name)), { recursive: true });
  writeFileSync(join(root, name), text);
}

it.each([
  ['npm start', 'dist/main.js'],
  ['npm start --silent -- --port 80', 'dist/main.js --port 80'],
  ['pnpm run nested "a b"', 'src/main.ts --fast a b'],
  ['node --max-old-space-size=512 --enable-source-maps . 2>&1 > log', 'dist/main.js'],
  ['cd dist; exec node main.js ${PORT:-3000} $HOST', 'dist/main.js 3000 api'],
  ['export A=1 && export B=${A}2; A=3 node . $A $B', 'dist/main.js 1 12'],
  ['export OUT=dist; cd $OUT && node main', 'dist/main.js'],
  ['env-cmd -f .env -- ts-node -r tsconfig-paths/register -P tsconfig.json src/main', 'src/main.ts'],
  ['nodemon --watch src --exec "node --loader ts-node/esm" src/main.ts', 'src/main.ts'],
  ['nest start -b swc --watch', 'src/main.ts'],
  ['nest start worker -- --once', 'apps/worker/run.ts --once'],
  ['npx web start -p 80', 'node_modules/@web/cli/bin/web start -p 80'],
  ['node node_modules/.bin/web start', 'node_modules/@web/cli/bin/web start'],
])('resolves the start command %s to its entry file', (command, expected) => {
  const { file, args, preloads } = resolveStart(command, root, { HOST: 'api' });
  expect([relativePath(root, file), ...args].join(' ')).toBe(expected);
  expect(preloads).toHaveLength(command.includes('nested') ? 2 : 0);
});

it('orders preloads and env files as Node does', () => {
  const command =
    'NODE_OPTIONS="-r a" dotenv -e .one -- node --import=b --env-file .two --env-file-if-exists=.three dist/main';
  const { preloads, envFiles } = resolveStart(command, root);
  expect(preloads.map(({ kind, specifier }) => `${kind} ${specifier}`)).toEqual(['require a', 'import b']);
  expect(envFiles.map(({ path }) => path)).toEqual(['.one', '.three', '.two']);
});

it.each([
  ['npm run serve', "has no script 'serve'. Its scripts: start, dev"],
  ['npm run loop', "the script 'loop' runs itself"],
  [
    'npm run missing',
    `${join('out', 'main.js')} does not exist. Lockstep runs no build step: run 'npm run premissing' first`,
  ],
  ['npm start -w api', "'-w' is not supported"],
  ['node dist/main & node dist/main', "'&' is not supported"],
  ['node $(which web)', 'command substitution'],
  ['node -C development dist/main', 'the option -C of node is not supported'],
  ['./run.sh now', "'./run.sh' is neither a Node program"],
  ['python app.py', "'python' is neither a Node program"],
])('rejects the start command %s', (command, message) => {
  expect(() => resolveStart(command, root)).toThrow(message);
});

it('resolves any command to a file, or rejects it with a clear error', async () => {
  const words =
    'npm run start dev node tsx nest nodemon --exec -r -- && | > cd . A=1 $A ${ " dist/main constructor'.split(
      ' ',
    );
  await fc.assert(
    fc.property(
      fc.array(fc.oneof({ arbitrary: fc.constantFrom(...words), weight: 5 }, fc.string())),
      (command) => {
        try {
          expect(Object.keys(FILES)).toContain(
            relativePath(root, resolveStart(command.join(' '), root).file),
          );
        } catch (error) {
          expect(error).toBeInstanceOf(ProgramError);
        }
      },
    ),
    { seed: 1, numRuns: 300 },
  );
});

it('starts a script with its preloads, variables and arguments, and replaces a package', () =>
  simulate(1, async (world) => {
    const options = {
      cwd: root,
      args: ['last'],
      env: { PORT: '8080' },
      replace: { sharp: join(root, 'mock.mjs') },
    };
    await world.start('app', program('npm run dev', options));
    expect(await world.call('app', 'report')).toMatchObject({
      order: ['first', 'second'],
      image: 'mock of sharp',
      env: { MODE: 'dev', PORT: '8080', SECRET: 'file', npm_package_version: '1.2.3' },
      argv: ['/app/src/main.ts', '--fast', 'last'],
      cwd: '/app',
    });
  }));

/** A project with configuration files, and a dependency whose only command has its name. */
const configuredProject = (): string =>
  temporaryProject({
    'package.json': `\uFEFF${JSON.stringify({ scripts: { go: 'node a' }, nodemonConfig: { exec: 'node a manifest' }, devDependencies: { '@x/tool': '1' } })}`,
    'other.json': { exec: 'node a file', sourceRoot: 'lib', entryFile: 'index' },
    'node_modules/@x/tool/package.json': { bin: '../../../a.js' },
    'lib/package.json': {},
    'broken/package.json': '{',
    'a.js.sh': 'echo "#! node"',
    'a.js': '',
    'lib/index.js': '',
    'lib/tool.js': '',
    'src/main.ts': '',
  });

it('passes on the arguments, variables and env files of each wrapper', () => {
  const cwd = configuredProject();
  const expected = {
    'export A=1 B=2=3; env C= node a --d=4': 'a.js --d=4 A=1 B=2=3 C=',
    'npm run-script go -s x': 'a.js x',
    'npm run go -- -w': 'a.js -w',
    'npm run go my-w --directory': 'a.js my-w',
    'yarn go -w': 'a.js -w',
    'npm exec -- tool x': 'a.js x',
    'yarn tool x': 'a.js x',
    './node_modules/.bin/tsx a': 'a.js',
    './a.js *.txt # comment': 'a.js *.txt',
    'tsc > log; node lib/tool 2> log;': 'lib/tool.js',
    'node a x2>log': 'a.js x2',
    'node a ${constructor-x} ${HOST:-y}': 'a.js x api',
    'dotenvx run --quiet -- node a': 'a.js .env?',
    'node --env-file-if-exists=x --env-file=y=z -- a': 'a.js y=z! x?',
    nodemon: 'a.js manifest',
    'nodemon -q --ignore x --config other.json': 'a.js file',
    'cd lib; nodemon --env-file x': 'lib/index.js x!',
    'cd lib; nodemon tool': 'lib/tool.js',
    'nest start --watch api --env-file x': 'src/main.ts x!',
    'nest start -c other.json': 'lib/index.js',
    'nest start --sourceRoot lib --entryFile tool -- --env-file x': 'lib/tool.js --env-file x',
  };
  const outcomes = Object.keys(expected).map((command) => {
    const { file, args, env, envFiles } = resolveStart(command, cwd, { HOST: 'api' });
    const variables = Object.entries(env).flatMap(([name, value]) =>
      name.startsWith('npm') ? [] : `${name}=${value}`,
    );
    const files = envFiles.map(({ path, isOptional }) => path + (isOptional ? '?' : '!'));
    return [command, [relativePath(cwd, file), ...args, ...variables, ...files].join(' ')];
  });
  expect(Object.fromEntries(outcomes)).toEqual(expected);
});

it('explains why a command starts nothing', () => {
  const cwd = configuredProject();
  for (const [command, message] of Object.entries({
    'npm run tool': "no script 'tool'",
    'cd lib; yarn none': 'Its scripts: none',
    'cd broken; npm start': /^(?!cannot start).*JSON/,
    'A=1': 'it has no command',
    'node --watch': 'it names no file',
    'node --loader my-tsconfig-paths a': 'the option --loader my-tsconfig-paths of node',
    'nest build': "'nest build' starts no service",
    './a.js.sh': 'is neither',
    './none.js': 'is neither',
    'node none': 'build the project first',
    'tsc -b && node none': "run 'tsc -b' first",
  }))
    expect(() => resolveStart(command, cwd)).toThrow(message);
});

it('drops an optional env file only if neither the project nor the option `files` has it', async () => {
  const code = await programCode(
    'dotenv -e none -e .env -e given node --env-file needed .',
    { files: { given: '' } },
    root,
  );
  expect(code.command?.envFiles).toEqual(['.env', 'given', 'needed']);
});
