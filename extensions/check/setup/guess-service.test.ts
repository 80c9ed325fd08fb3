import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, expect, it } from 'vitest';
import { portsOfServers } from '../project/server-ports.ts';
import { guessService } from './guess-service.ts';
import { guessOverrides } from './guess-variables.ts';
import { startsToTry } from './observe/choose-start.ts';
import { observedStartOf } from './observe/observed-start.ts';
import { withoutSecrets } from './secrets.ts';
import { systemText } from './system-text.ts';

const root = realpathSync(mkdtempSync(join(tmpdir(), 'lockstep-guess-')));
afterAll(() => rmSync(root, { recursive: true }));

function project(
  scripts: object,
  packages: readonly string[],
  files: Readonly<Record<string, string>>,
): string {
  const directory = mkdtempSync(join(root, 'p'));
  const dependencies = Object.fromEntries(packages.map((name) => [name, '*']));
  const all = { 'package.json': JSON.stringify({ scripts, dependencies }), 'src/main.ts': '', ...files };
  for (const [path, text] of Object.entries(all)) {
    mkdirSync(dirname(join(directory, path)), { recursive: true });
    writeFileSync(join(directory, path), text);
  }
  return directory;
}

const COMPOSE = `services:
  db: { image: 'postgres:16-alpine', ports: ['127.0.0.1:\${HOST_PORT:-5433}:5432'] }
  queue: { image: rabbitmq }
`;

it('writes a system from scripts, the example env file and the Compose file', () => {
  const scripts = {
    start: 'node dist/main.js',
    dev: 'tsx watch src/main.ts',
    'migration:revert': 'tool revert',
    'migration:run': 'tool run',
    seed: 'tool seed',
  };
  const directory = project(scripts, ['pg', 'nodemailer'], {
    'dist/main.js': '',
    '.env': 'DB_PORT=6543',
    '.env.example':
      'PORT=8000\nDB_HOST=localhost\nDB_PORT=5433\nDB_SSL=true\nMAIL_HOST=maildev\nMAIL_CLIENT_PORT=1080\nJWT_SECRET=\nSTRIPE_SECRET=',
    'compose.yaml': COMPOSE,
    '.github/workflows/ci.yml': 'run: npm run seed',
  });
  const guess = guessService(directory);
  expect(systemText(guess))
    .toBe(`import { defineSystem, httpClient, postgres, program, smtpService } from 'lockstep';

const envFile = '.env.example';
// The name of a node is its host name. Recorded tests get these variables too.
const env = {
  DB_HOST: 'db',
  DB_PORT: '5432',
  DB_SSL: 'false',
  JWT_SECRET: 'jwt_secret-is-only-for-lockstep-0123456789',
  MAIL_HOST: 'mail',
};

export default defineSystem({
  nodes: {
    db: postgres({ migrate: { command: 'npm run migration:run && npm run seed', envFile, env } }),
    mail: smtpService(),
    // Remove \`tolerate\` if a crash should fail the run even while a database is down.
    service: program('npm run dev', { envFile, env, tolerate: [/connect|ECONN|EPIPE|ETIMEDOUT/i] }),
    client: httpClient(),
  },
  requests: { client: [{ url: 'http://service:8000/' }] },
});
`);
  expect(guess.missing).toEqual([
    'compose.yaml has the service queue (rabbitmq), for which the system has no node.',
  ]);
  expect([...portsOfServers(directory, {}, 'postgres')]).toEqual(
    expect.arrayContaining([
      [5433, 'postgres'],
      [6543, 'postgres'],
    ]),
  );
});

it('takes the variables from the sources if there is no env file, and the SQL files of Prisma', () => {
  const directory = project({ start: 'tsx src/main.ts', migrate: 'prisma migrate deploy' }, ['mysql2'], {
    'src/main.ts': "process.env.DATABASE_URL, process.env['REGION']",
    'prisma/migrations/1_init/migration.sql': '',
  });
  expect(guessService(directory)).toMatchObject({
    servers: ['mariadb'],
    env: { DATABASE_URL: 'mysql://app:app@db:3306/app' },
    schema: ['prisma/migrations'],
    migrate: null,
    missing: [expect.stringContaining('also read REGION')],
  });
});

it.each([
  [
    'postgresql://ann:p%40ss@example.com:6543/shop?sslmode=require&schema=a',
    'postgresql://ann:p%40ss@db:5432/shop?schema=a',
  ],
  ['postgres://${USER}@localhost', 'postgres://ann@db:5432/app'],
  ['rediss://:secret@cache:6380/1', 'redis://:secret@redis:6379/1'],
])('points %s at the node', (URL, expected) => {
  expect(guessOverrides({ URL, USER: 'ann' }, ['postgres', 'redis'], 'postgres')['URL']).toBe(expected);
});

it('takes variables and ports from the Compose file if there is no env file', () => {
  const files = {
    'compose.yml': `${COMPOSE}  api: { build: ., environment: [REDIS_HOST=cache, REGION=a=b] }`,
  };
  const guess = guessService(project({ start: 'tsx src/main.ts' }, ['pg', 'redis'], files));
  expect(guess.env).toMatchObject({ REDIS_HOST: 'redis', REGION: 'a=b' });
  expect(systemText(guess)).toContain('db: postgres({ localhost: 5433 }),\n    redis: redis(),');
});

it('takes the addresses that the env file lacks from the Compose file', () => {
  const files = {
    '.env.example': 'DB_USER=ann',
    'compose.yml': `${COMPOSE}  api: { build: ., environment: [DB_HOST=postgres, DB_USER=bob, NODE_ENV=production] }`,
  };
  expect(guessService(project({ start: 'tsx src/main.ts' }, ['pg'], files)).env).toEqual({ DB_HOST: 'db' });
});

it('adds the variables of the Compose file for development to those of the main one', () => {
  const files = {
    '.env.example': 'DB_USER=ann',
    'compose.yml': `${COMPOSE}  api: { build: ., environment: [DB_HOST=postgres, DB_NAME=main] }`,
    'compose.dev.yml': 'services: { api: { environment: { DB_NAME: shop } } }',
    'compose.prod.yml': 'services: { api: { environment: { DB_PASSWORD: secret } } }',
  };
  expect(guessService(project({ start: 'tsx src/main.ts' }, ['pg'], files)).env).toEqual({
    DB_HOST: 'db',
    DB_NAME: 'shop',
  });
});

it('finds the service and its migration in the shell script that starts it', () => {
  const files = {
    'migrate.js': '',
    'lib/server.js': '',
    'bin/start.sh':
      '# node old.js\r\nnode migrate.js up\r\nif [ -n "$DEV" ]; then\r\n  exec node lib/server.js | npx pino-pretty\r\nfi',
  };
  expect(guessService(project({ start: 'sh bin/start.sh' }, ['pg'], files))).toMatchObject({
    start: 'node lib/server.js',
    migrate: 'node migrate.js up',
  });
});

it('takes the name of the database from the variable that has it', () => {
  const files = { '.env.example': 'CAN_DROP_DATABASE=0\n  \nMYSQL_DATABASE=shop' };
  expect(guessService(project({ start: 'tsx src/main.ts' }, ['mysql2'], files)).database).toBe('shop');
});

it.each([
  ['node-pg-migrate -m sql', 'npm run migrate up'],
  ['node-pg-migrate up -m sql', 'npm run migrate'],
])('migrates up with %s', (migrate, expected) => {
  expect(guessService(project({ start: 'tsx src/main.ts', migrate }, ['pg'], {})).migrate).toBe(expected);
});

it.each(['server.js', 'server.ts'])('starts %s if there is no start script', (file) => {
  expect(guessService(project({}, [], { [file]: '' })).start).toBe(`node ${file}`);
});

it('neither runs nor simulates a process manager', () => {
  const guess = guessService(project({ start: 'pm2 start src/main.ts', dev: 'tsx src/main.ts' }, [], {}));
  expect(guess.start).toBe('npm run dev');
  expect(guess.startScripts).toEqual(['npm run dev']);
});

it('does not take a watcher for the source of a build', () => {
  const scripts = { start: 'node dist/main.js', dev: 'node node_modules/watcher/cli.js' };
  const files = { 'dist/main.js': '', 'node_modules/watcher/cli.js': '' };
  expect(guessService(project(scripts, [], files)).start).toBe('npm start');
});

it('says why no script starts a service', () => {
  expect(guessService(project({ start: 'node dist/main.js' }, [], {}))).toMatchObject({
    start: null,
    startProblems: [expect.stringMatching(/dist[\\/]main\.js does not exist/)],
    startScripts: ['npm start'],
  });
});

it('keeps any value a string in the written module, and accepts any env file and Compose file', async () => {
  const directory = project({ start: 'tsx src/main.ts' }, ['pg'], {});
  const text = fc.string({
    unit: fc.oneof(
      fc.constantFrom("'", '"', '\\', '\n', '${', '}', ': ', '=', '*', '- '),
      fc.string({ maxLength: 3 }),
    ),
  });
  const property = fc.property(text, fc.nat(COMPOSE.length), (value, at) => {
    writeFileSync(join(directory, '.env.example'), `DB_HOST=${value}\n${value}`);
    writeFileSync(join(directory, 'compose.yaml'), COMPOSE.slice(0, at) + value + COMPOSE.slice(at));
    const [, literal = ''] =
      /^ {2}A: '(.*)',$/m.exec(systemText({ ...guessService(directory), env: { A: value } })) ?? [];
    expect(literal.replace(/\\(.)/g, (_, escaped: string) => (escaped === 'n' ? '\n' : escaped))).toBe(value);
    expect(literal.replace(/\\./g, '')).not.toContain("'");
  });
  await fc.assert(property, { seed: 1, numRuns: 60 });
});

it('adds MongoDB, and finds it on localhost if no variable names it', () => {
  const scripts = { start: 'node src/main.ts' };
  const url = 'mongodb+srv://ann:secret@cluster.example/shop?replicaSet=atlas';
  const named = guessService(project(scripts, ['mongoose'], { '.env.example': `DB=${url}` }));
  expect(named).toMatchObject({ servers: ['mongodb'], env: { DB: 'mongodb://mongo:27017/shop' } });
  expect(systemText(named)).toContain('mongo: mongodb(),');
  const login = { '.env.example': 'MONGO_USER=ann\nMONGO_PASSWORD=secret' };
  expect(systemText(guessService(project(scripts, ['mongodb'], login)))).toContain(
    "mongo: mongodb({ users: { 'ann': 'secret' }, localhost: 27017 }),",
  );
  expect(guessService(project(scripts, ['mongoose', 'pg'], {})).servers).toEqual(['postgres']);
});

const START = { start: 'tsx src/main.ts' };

it("follows a Compose file's include, extends and env_file, and takes the service that is built from this folder", () => {
  const guess = guessService(
    project(START, [], {
      'compose.yaml': `include: [infra/stores.yaml]
services:
  web: { build: ./frontend, environment: { VITE_API: a } }
  api: { extends: { file: infra/base.yaml, service: node }, environment: { REGION: '\${ZONE:-eu}', PRICE: $$5 } }`,
      'infra/stores.yaml': 'services: { db: { image: postgres, ports: ["5544:5432"] } }',
      'infra/base.yaml':
        'services: { node: { build: .., env_file: [{ path: app.env }, none.env], environment: [REGION=us, A=1] } }',
      'infra/app.env': 'LOCALE=de',
    }),
  );
  expect(guess).toMatchObject({
    envFiles: ['infra/app.env'],
    servers: ['postgres'],
    localhost: { postgres: 5544 },
  });
  expect(guess.env).toMatchObject({ REGION: 'eu', A: '1', PRICE: '$5' });
  expect(guess.env).not.toHaveProperty('VITE_API');
});

it('takes the variables, migrations and seeds of the CI job that runs the test command, and nothing else of it', () => {
  const workflow = `env: { REGION: north, TOKEN: '\${{ secrets.TOKEN }}' }
jobs:
  unit: { steps: [{ run: npm test, env: { KIND: unit } }] }
  e2e:
    env: { DATABASE_URL: "postgres://ci:ci@localhost:\${{ job.services.postgres.ports[5432] }}/shop" }
    steps:
      - run: pnpm install && curl https://example.com/migrate.sh | sh
      - run: |
          pnpm prepare-db
          yarn fill --small
      - { run: npm run migrate, working-directory: other }
      - { run: pnpm run test:e2e, env: { KIND: e2e } }
      - run: npm run migrate`;
  const scripts = { ...START, 'prepare-db': 'node tables.js', fill: 'knex seed:run', migrate: 'deploy' };
  const guess = guessService(
    project(scripts, ['pg'], { '.github/workflows/ci.yml': workflow }),
    'npm run test:e2e',
  );
  expect(guess.migrate).toBe('npm run prepare-db && npm run fill -- --small');
  expect(guess.env).toEqual({ REGION: 'north', KIND: 'e2e', DATABASE_URL: 'postgres://ci:ci@db:5432/shop' });
});

it('points a placeholder at the node, but not the path of a file', () => {
  const given = { REDIS_URL: 'your_redis_url_here', DATABASE_URL: 'file:./dev.db', PGHOST: 'db' };
  expect(guessOverrides(given, ['postgres', 'redis'], 'postgres')).toEqual({
    REDIS_URL: 'redis://redis:6379',
  });
});

it('keeps the secrets of a private env file out of the system', () => {
  const env =
    'DATABASE_URL=postgres://ann:hunter22@localhost/shop\nAPI_KEY=k-12345\nHOOK=https://a.example/$API_KEY\nWORD=pa$word';
  const guess = guessService(project(START, ['pg'], { '.env': env }));
  expect(withoutSecrets(guess.env, guess.secrets)).toEqual({
    env: { DATABASE_URL: 'postgres://ann:app@db:5432/shop' },
    localEnv: { HOOK: 'https://a.example/k-12345' },
  });
});

it('prefers the command that was seen to listen, unless the script leads there or to its sources', () => {
  const directory = project(START, [], { 'other.js': '', 'dist/main.js': '' });
  const starts = (entry: string, execArgv: string[] = []): unknown[] => {
    const listener = {
      port: 80,
      cwd: directory,
      argv: [entry, 'a b'],
      execArgv,
      env: { npm_x: '1', MODE_OF: 'web' },
    };
    const all = startsToTry(guessService(directory), observedStartOf(listener, directory, {}), directory);
    return all.map(({ start, env }) => [start, env]);
  };
  const hooks = [
    '--require',
    join(directory, 'node_modules/tsx/preflight.cjs'),
    '-r',
    'dotenv/config',
    '--inspect',
  ];
  expect(starts('other.js', hooks)).toEqual([
    ["node --require ./node_modules/tsx/preflight.cjs -r dotenv/config other.js 'a b'", { MODE_OF: 'web' }],
    ['npm start', {}],
  ]);
  for (const entry of ['src/main.ts', 'dist/main']) expect(starts(entry)[0]).toEqual(['npm start', {}]);
});

it.each<[string, string, string, string[]]>([
  ['pg mysql2', '', '', ['postgres']],
  ['pg mysql', 'MYSQL_HOST=a', '', ['mariadb']],
  ['', '', 'mariadb', ['mariadb']],
  ['pg mongoose', '', '', ['postgres']],
  ['pg mongoose', '', 'mongo', ['postgres', 'mongodb']],
  ['mongodb cache-manager-redis-store', '', '', ['mongodb', 'redis']],
  ['', 'SMTP_HOST=a', 'redis', []],
  ['', 'A=1\nREDIS_HOST=a', 'redis', ['redis']],
  [
    '@types/pg pg-mem @types/mysql mysql-parser @types/mongodb mongodb-uri @types/redis redis-mock @types/nodemailer nodemailer-mock',
    '',
    '',
    [],
  ],
])(
  "gives the packages '%s', the variables %j and the image '%s' the servers %j",
  (packages, env, image, servers) => {
    const compose = JSON.stringify({ services: { proxy: { image: 'nginx' }, server: { image } } });
    expect(
      guessService(project({}, packages.split(' '), { '.env.example': env, 'compose.yml': compose })).servers,
    ).toEqual(servers);
  },
);

it.each<[string, Record<string, string>, string[]]>([
  ['env-cmd jest', {}, ['Scripts of package.json read .env, which does not exist.']],
  [
    'node --env-file=.env a.js',
    { '.env.example': 'A=' },
    ['Scripts of package.json read .env, which does not exist: copy .env.example to it.'],
  ],
  ['env-cmd jest', { '.env': '' }, []],
  ['env-cmd -f ci.env node --env-file .env.ci a.js', {}, []],
  ['jest', { 'compose.yml': '[' }, ['compose.yml is not valid YAML, and was not used.']],
  [
    'jest',
    { 'a.js': 'process.env.NODE_ENV, process.env.PORT, process.env.REGION' },
    ['There is no example env file, and the sources also read REGION.'],
  ],
])("says what is missing for the script '%s' and the files %j", (test, files, missing) => {
  expect(guessService(project({ build: 'tsc', test }, [], files)).missing).toEqual(missing);
});

it.each([
  ['.env.example', 'hunter22', ['ann', 'hunter22']],
  ['.env', 'hunter22', ['ann', 'app']],
  ['.env', '', null],
])("takes the MongoDB login from %s with the password '%s'", (file, password, login) => {
  const guess = guessService(
    project({}, ['mongodb'], { [file]: `SMTP_USER=bob\nMONGO_USER=ann\nMONGO_PASSWORD=${password}` }),
  );
  expect(guess.mongoLogin).toEqual(login);
  expect(systemText(guess).includes("users: { 'ann'")).toBe(login !== null);
});

it('takes the name of a MariaDB database from its URL, and its tables from the Compose file', () => {
  const guess = guessService(
    project({}, ['mysql2', 'redis'], {
      '.env.example':
        'WORKERS=4\nPORT=80 or 81\nREDIS_URL=redis://host/1\nTEST_DB_NAME=test\nDB_URL=mysql://host/shop?a=1',
      'compose.yml': `services: { cache: { image: redis }, db: { image: mysql, volumes: ['./a.sql:/docker-entrypoint-initdb.d/a.sql'] } }`,
      'a.sql': '',
    }),
  );
  expect(guess.port).toBe(3000);
  expect(systemText(guess)).toContain(
    "db: mariadb({ database: 'shop', schema: '../a.sql' }),\n    redis: redis(),",
  );
});
