import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import fc from 'fast-check';
import { afterAll, expect, it } from 'vitest';
import { simulate } from '../../script/simulate.ts';
import { ProgramError } from '../program-error.ts';
import { program } from '../program.ts';
import { resolveStart } from './start-command.ts';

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
  ['env-cmd -f .env -- ts-node -r tsconfig-paths/register -P tsconfig.json src/main', 'src/main.ts'],
  ['nodemon --watch src --exec "node --loader ts-node/esm" src/main.ts', 'src/main.ts'],
  ['nest start -b swc --watch', 'src/main.ts'],
  ['nest start worker -- --once', 'apps/worker/run.ts --once'],
  ['npx web start -p 80', 'node_modules/@web/cli/bin/web start -p 80'],
  ['node node_modules/.bin/web start', 'node_modules/@web/cli/bin/web start'],
])('resolves the start command %s to its entry file', (command, expected) => {
  const { file, args, preloads } = resolveStart(command, root, { HOST: 'api' });
  expect([relative(root, file), ...args].join(' ')).toBe(expected);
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
    "out/main.js does not exist. Lockstep runs no build step: run 'npm run premissing' first",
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

it('resolves any command to a file, or rejects it with a clear error', () => {
  const words =
    'npm run start dev node tsx nest nodemon --exec -r -- && | > cd . A=1 $A ${ " dist/main constructor'.split(
      ' ',
    );
  fc.assert(
    fc.property(
      fc.array(fc.oneof({ arbitrary: fc.constantFrom(...words), weight: 5 }, fc.string())),
      (command) => {
        try {
          expect(Object.keys(FILES)).toContain(relative(root, resolveStart(command.join(' '), root).file));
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
