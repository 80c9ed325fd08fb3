import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import { NO_PROGRESS } from '../../../runner/host/progress.ts';
import { setUpService } from './set-up-service.ts';

const MIGRATION = `
  const [Redis, { Client }] = [require('ioredis'), require('pg')];
  const [queue, db] = [new Redis(process.env.REDIS_URL), new Client(process.env.DATABASE_URL)];
  queue.ping().then(() => db.connect()).then(() => db.query('create table notes (id int)')).then(() => {
    console.log('migrated');
    process.exit();
  });`;

it('takes the start from the process that listens, and lets a migration reach Redis', async () => {
  const directory = temporaryProject({
    'package.json': {
      scripts: { start: 'sh -c "$(cat command.txt)"', migrate: 'node migrate.js' },
      dependencies: { pg: '*', ioredis: '*' },
    },
    node_modules: `-> ${resolve('node_modules')}`,
    '.env': 'DATABASE_URL=postgres://ann:hunter22@localhost/notes\nREDIS_URL=redis://localhost',
    'command.txt': 'REGION=eu SIGNING_KEY=k-12345 node lib/web.js 4100',
    'lib/web.js': `if (process.env.REGION && process.env.SIGNING_KEY) require('http').createServer().listen(process.argv[2]);`,
    'migrate.js': MIGRATION,
  });
  const lines: string[] = [];
  const progress = { ...NO_PROGRESS, status: (line: string) => void lines.push(line) };
  expect(await setUpService({ directory, progress })).toMatchObject({ port: 4100 });
  const read = (file: string): string => readFileSync(join(directory, 'lockstep', file), 'utf8');
  expect(read('system.ts')).toMatch(/REGION: 'eu'[^]*program\('node lib\/web\.js 4100'/);
  expect(read('system.ts')).not.toMatch(/hunter22|k-12345/);
  expect(read('local.env')).toBe("SIGNING_KEY='k-12345'\n");
  expect(read('.gitignore')).toBe('local.env\n');
  expect(lines).toContain('│ migrated');
});

it('shows why the real start has failed, and suggests the form that needs no system', async () => {
  const directory = temporaryProject({
    'package.json': { scripts: { start: 'sh -c "echo no licence; exit 3"' } },
  });
  await expect(setUpService({ directory, progress: NO_PROGRESS })).rejects.toMatchObject({
    message: 'no script of package.json leads to a Node program that can be started',
    notes: expect.arrayContaining(['  no licence', expect.stringContaining('--in-place')]) as unknown,
  });
});

it.each([
  ['missing', {}],
  ['older', { 'dist/web.js': "require('http').createServer().listen(4100); // The last build." }],
])(
  'writes no system if the build of the start script is %s on the disk, and accepts a current one',
  async (_name, files) => {
    const code = "require('http').createServer().listen(4100);";
    const directory = temporaryProject({
      'package.json': { scripts: { start: 'mkdir -p dist && cp web.txt dist/web.js && node dist/web.js' } },
      'web.txt': code,
      ...files,
    });
    const host = { directory, progress: NO_PROGRESS };
    await expect(setUpService(host)).rejects.toThrow('builds dist/web.js, which is missing or different');
    expect(existsSync(join(directory, 'lockstep/system.ts'))).toBe(false);
    const built = temporaryProject({
      'package.json': readFileSync(join(directory, 'package.json'), 'utf8'),
      'web.txt': code,
      'dist/web.js': code,
    });
    expect(await setUpService({ ...host, directory: built })).toMatchObject({ port: 4100 });
  },
);

/** Logs in to the database `tasks` as root, and then listens or prints the server's error. */
const MARIADB_CLIENT = String.raw`
  const login = Buffer.concat([Buffer.of(8, 0x82), Buffer.alloc(30), Buffer.from('root\0\0tasks\0')]);
  const socket = require('net').connect(3306, 'db').once('data', () => {
    socket.write(Buffer.concat([Buffer.of(login.length, 0, 0, 1), login]));
    socket.once('data', (reply) =>
      reply[4] === 0 ? require('http').createServer().listen(4100) : console.error(String(reply.subarray(13))));
  });`;

it('gives MariaDB the name that the service asks for', async () => {
  const directory = temporaryProject({
    'package.json': { dependencies: { mysql2: '*' } },
    'server.js': MARIADB_CLIENT,
  });
  expect(await setUpService({ directory, progress: NO_PROGRESS })).toMatchObject({ port: 4100 });
  expect(readFileSync(join(directory, 'lockstep/system.ts'), 'utf8')).toContain("database: 'tasks'");
});
