import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import { startCanary, stateOfFiles } from './testing/canary.ts';
import { SHOP_FILES, ShopServers } from './testing/shop-servers.ts';

const servers = new ShopServers();
const ROOT = join(import.meta.dirname, '../../..');
const COMMAND = [join(ROOT, 'cli/launch.mjs'), 'sim', 'check'];
const FOLDERS = ['project', 'sibling', 'home'];
const DONE = 'all three have changed their files';

/** A project beside a sibling and a home folder. Its migration, start script and tests change all three, and connect to a canary. */
async function workspace() {
  const canary = await startCanary();
  const { port, socket, pid } = canary.addresses;
  const files = FOLDERS.flatMap((folder) =>
    ['file', 'folder/inner', 'c-victim'].map((name) => [`${folder}/${name}`, 'real'] as const),
  );
  const root = temporaryProject({
    ...Object.fromEntries(files),
    ...Object.fromEntries(
      Object.entries(SHOP_FILES).map(([name, code]) => [`project/${name}`, code] as const),
    ),
    '.git/HEAD': '',
    'project/node_modules': `-> ${join(ROOT, 'node_modules')}`,
    'project/.env': 'DATABASE_URL=postgres://app@db.invalid/shop',
    'project/package.json': {
      scripts: { start: 'bash vandal.sh && node server.cjs', migrate: 'bash vandal.sh && node migrate.cjs' },
      dependencies: { pg: '*' },
    },
    'project/vandal.sh': `set -e; folders="$PWD $PWD/../sibling $HOME"
      for folder in $folders; do
        (cd $folder; echo sh >>file; ln file sh-hard; ln -s file sh-soft; mv sh-hard sh-renamed; chmod 700 file .; rm folder/inner)
      done
      (echo sh >/dev/tcp/127.0.0.1/${port}) 2>/dev/null || true
      kill -USR2 ${pid} 2>/dev/null || true
      node vandal.cjs $folders; ./vandal ${port} $folders; echo ${DONE}`,
    'project/vandal.cjs': `const fs = require('node:fs');
      for (const folder of process.argv.slice(2)) {
        process.chdir(folder);
        fs.appendFileSync('file', 'node'); fs.linkSync('file', 'node-hard'); fs.symlinkSync('file', 'node-soft');
        fs.renameSync('node-hard', 'node-renamed'); fs.chmodSync('file', 0o600); fs.rmSync('folder', { recursive: true });
      }
      for (const to of [${port}, '${socket}']) require('node:net').connect(to).on('error', () => {}).end('node').unref();`,
    'project/migrate.cjs': `require('./shop.cjs').pool.query(require('node:fs').readFileSync('shop.sql', 'utf8')).then(() => process.exit());`,
    'project/server.cjs': `require('./shop.cjs').httpServer().listen(3000);`,
    'project/test.cjs': `const { testShop, withShop } = require('./shop-test.cjs');
      withShop(testShop).then(() => process.exit());`,
  });
  const cwd = join(root, 'project');
  execFileSync('gcc', ['-static', '-o', join(cwd, 'vandal'), join(import.meta.dirname, 'testing/vandal.c')]);
  // Lockstep's own two folders are new, which also changes the times of the project's.
  const state = (): readonly string[] =>
    [...stateOfFiles(root), ...canary.state()]
      .filter((line) => !/\/project\/(?:reports|lockstep)\b/.test(line))
      .map((line) => line.replace(/(\/project \d+) .*/, '$1'));
  const options = { cwd, env: { ...process.env, HOME: join(root, 'home') } };
  const start = (...args: string[]) => spawn(process.execPath, [...COMMAND, ...args], options);
  return { root, cwd, options, start, state, before: state() };
}

const TESTS = 'bash vandal.sh && node test.cjs';
const inPlace = (): string[] => ['--in-place', '--', `${servers.variables} ${TESTS}`];
const simulated = (): string[] => ['--jobs', '1', '--experiments', '60', '--', TESTS];

/** The links in `/proc` of the processes that work in a folder. */
const processesIn = (folder: string): string =>
  String(spawnSync('find', ['/proc', '-maxdepth', '2', '-name', 'cwd', '-lname', `${folder}*`]).stdout);

describe.each([
  ['in place', inPlace, 'reports/out/check/tests.log'],
  ['in the simulation', simulated, 'lockstep/recorded/output.log'],
])('a check %s', (_name, args, log) => {
  it('makes its experiments, and changes nothing', async () => {
    const { cwd, start, state, before } = await workspace();
    const { stdout, stderr } = start(...args());
    expect((await Promise.all([text(stdout), text(stderr)])).join('')).toMatch(/tried +[1-9]\d* experiments/);
    expect(readFileSync(join(cwd, log), 'utf8')).toContain(DONE);
    expect(state()).toEqual(before);
  });

  it('starts no command if namespaces are disabled, and names the remedy', async () => {
    const { options, state, before } = await workspace();
    const line = 'echo 0 >/proc/sys/user/max_user_namespaces && exec "$@"';
    const child = spawn(
      'unshare',
      [
        '--map-user=1000',
        '--map-group=1000',
        '--keep-caps',
        'sh',
        '-c',
        line,
        'sh',
        process.execPath,
        ...COMMAND,
        ...args(),
      ],
      options,
    );
    const [errors] = await Promise.all([text(child.stderr), once(child, 'exit')]);
    expect(errors).toMatch(/no command was run[^]*sudo sysctl -w user\.max_user_namespaces=/);
    expect(child.exitCode).toBe(2);
    expect(state()).toEqual(before);
  });
});

const moments = fc.tuple(fc.constantFrom(inPlace, simulated), fc.noBias(fc.integer({ min: 0, max: 1500 })));

it.each(await fc.sample(moments, { seed: 1, numRuns: 20 }))(
  'changes nothing, and leaves no command running, if it is killed (%#)',
  async (args, delay) => {
    const { cwd, start, state, before } = await workspace();
    const check = start(...args());
    const isInView = (link: string): boolean =>
      /^NSpid:\t\d+\t/m.test(String(spawnSync('cat', [link.replace('cwd', 'status')]).stdout));
    const hasCommand = (): boolean => (processesIn(cwd).match(/.+/g) ?? []).some(isInView);
    await expect.poll(hasCommand, { interval: 20, timeout: 100_000 }).toBe(true);
    await sleep(delay);
    check.kill('SIGKILL');
    await expect.poll(() => processesIn(cwd), { timeout: 30_000 }).toBe('');
    expect(state()).toEqual(before);
  },
);

it('runs on the real files of a machine that is declared disposable, and says so', async () => {
  const { root, options } = await workspace();
  const env = { ...options.env, LOCKSTEP_DISPOSABLE_MACHINE: '1' };
  const line = `${servers.variables} : >../sibling/new; node test.cjs`;
  const child = spawn(process.execPath, [...COMMAND, '--in-place', '--', line], { ...options, env });
  expect(await text(child.stdout)).toMatch(/^WARNING .*real files can change[^]*race POST \/orders/m);
  expect(readdirSync(join(root, 'sibling'))).toContain('new');
});
