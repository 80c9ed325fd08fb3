import { once } from 'node:events';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { createServer } from 'node:net';
import type { AddressInfo, Server } from 'node:net';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { EXIT } from '../../cli/exit-code.ts';
import { Project, counter, counting } from './testing/project.ts';

const SCRIPTS = ['build', 'dependency', 'postinstall', 'prepare'];

let project: Project;
let database: Server;
/** The scripts that have connected to the database. */
let clients: string[];
const portOf = (server: Server): number => (server.address() as AddressInfo).port;

beforeEach(async () => {
  project = new Project();
  clients = [];
  database = createServer((client) =>
    client.on('data', (name) => {
      clients.push(String(name));
      client.end();
    }),
  ).listen(0, '127.0.0.1');
  await once(database, 'listening');
});
afterEach(() => {
  vi.unstubAllEnvs();
  database.close();
  project.remove();
});

/** Releases an npm project whose scripts each write into its folder and the working tree, and connect to the database. */
function release(buildEnd = ''): void {
  const script = `const [fs, net, [, , name, status = 0]] = [require('node:fs'), require('node:net'), process.argv];
fs.appendFileSync(process.env.INIT_CWD + '/scripts.log', name + '\\n');
fs.writeFileSync(${JSON.stringify(join(project.top, 'damage'))}, '');
net.connect(${portOf(database)}, '127.0.0.1').on('error', () => process.exit(Number(status))).resume().write(name);`;
  project.write({
    '../tool/package.json': {
      name: 'tool',
      version: '1.0.0',
      scripts: { install: 'node migrate.cjs dependency' },
    },
    '../tool/migrate.cjs': script,
    'migrate.cjs': script,
    'package.json': {
      dependencies: { tool: 'file:tool-1.0.0.tgz' },
      scripts: {
        postinstall: 'node migrate.cjs postinstall',
        prepare: 'node migrate.cjs prepare',
        build: `node migrate.cjs build ${buildEnd}`,
      },
    },
    'server.mjs': counter("const FIELD = 'count';"),
    'system.mjs': counting('./server.mjs'),
  });
  project.call('npm', 'pack', '../tool');
  project.call('npm', 'install', '--package-lock-only', '--no-audit');
  project.release('v1');
  project.environment['npm_config_ignore_scripts'] = 'false';
}

const upgrade = (): Promise<number> =>
  project.lockstep('--system', 'project/system.mjs', '--upgrade-from', 'v1', '--seed', '1');

it("runs each of a release's scripts once, and lets them change only its copy", async () => {
  release();
  expect(await upgrade(), project.stderr).toBe(EXIT.passed);
  expect(clients).toEqual([]);
  expect(existsSync(join(project.top, 'damage'))).toBe(false);
  const releases = join(project.cache, 'lockstep/releases');
  const logs = readdirSync(releases).map((copy) => readFileSync(join(releases, copy, 'scripts.log'), 'utf8'));
  expect(logs.map((log) => log.trim().split('\n').sort())).toEqual([SCRIPTS]);
});

it('names the server that a failed build has needed, and then uses the copy that the user has made', async () => {
  release('1');
  expect(await upgrade()).toBe(EXIT.badInput);
  const error = project.stderr.replace(/\s+/g, ' ');
  expect(error).toContain(`without a network, and have tried to reach localhost:${portOf(database)}.`);

  const [, folder = ''] = /check out v1 \(\w+\) in (\S+), and/.exec(error) ?? [];
  project.call('git', 'worktree', 'add', '--detach', folder, 'v1');
  expect(await upgrade(), project.stderr).toBe(EXIT.passed);
  expect(clients).toEqual([]);
});

it('gives the scripts the network of a disposable machine', async () => {
  release('1');
  vi.stubEnv('LOCKSTEP_DISPOSABLE_MACHINE', '1');
  expect(await upgrade(), project.stderr).toBe(EXIT.passed);
  expect(clients.sort()).toEqual(SCRIPTS);
});
