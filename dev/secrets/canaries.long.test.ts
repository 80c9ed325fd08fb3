import { rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it, onTestFinished } from 'vitest';
import { ShopServers } from '../../extensions/check/in-place/testing/shop-servers.ts';
import { writeTree } from '../../platform/testing/temporary-project.ts';
import { RedisServer } from '../../runner/campaign/queue/testing/redis-server.ts';
import { CANARIES, filesBelow, leaksIn } from './testing/canaries.ts';
import { LeakyProject } from './testing/leaky-project.ts';
import { PACKAGES } from '../../extensions/programs/commands/try/testing/packages.ts';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const SHOP = ['shop.mjs', 'shop-system.mjs'];
const RUN = '--system shop-system.mjs';
const SCHEMA =
  'create table items (stock int, buyer text); insert into items values (5); create table calls (url text);';
const servers = new ShopServers();

/** Runs commands, each with the exit code that it must have and a text that it must print. */
async function expectCodes(
  project: LeakyProject,
  commands: readonly (readonly [code: number, line: string, text?: string])[],
): Promise<void> {
  for (const [code, line, text = ''] of commands) {
    const result = await project.lockstep(line);
    expect(result.code, `${line}\n${result.output}`).toBe(code);
    expect(result.output).toContain(text);
  }
}

/** The options with which each command that examines a trace is run. */
const examining = (code: number, trace: string): (readonly [number, string])[] => [
  [code, `replay ${trace} --verbose --junit replay.xml`],
  [code, `replay ${trace} --json`],
  ...['', ' --text', ' --story', ' --export shiviz', ' --export perfetto', ' --export mermaid'].map(
    (option) => [0, `show ${trace}${option}`] as const,
  ),
];

const passing = (project: LeakyProject): void => {
  project.environment = { ...project.environment, STOCK: '100000' };
};

it('leaks nothing in a failing run of programs, or in the commands that examine it', async () => {
  const project = new LeakyProject(SHOP);
  await expectCodes(project, [
    [1, `${RUN} --seed 1 --keep --junit run.xml --verbose --jobs 2`],
    [1, `${RUN} --seed 2 --json --no-shrink`],
    ...examining(1, 'reports/out/shop-system-1/shrunk/trace.jsonl'),
    [0, 'why reports/out/shop-system-1/trace.jsonl --for 3s --report'],
  ]);
  expect(project.read('reports/out/shop-system-1/trace.jsonl')).toContain('((secret:API_KEY))');
  expect(project.leaks()).toEqual([]);
});

it('leaks nothing in a passing run, whose many segments cut the secrets at random', async () => {
  const project = new LeakyProject(SHOP);
  passing(project);
  await expectCodes(project, [
    [0, `${RUN} --seed 1 --duration 60s --trace --report --verbose --coverage`],
    ...examining(0, 'reports/out/shop-system-1/trace.jsonl'),
    [0, `explain ${RUN} --seed 2 --for 2s --report`],
    [0, `list properties ${RUN}`],
  ]);
  expect(project.read('reports/out/shop-system-1/trace.jsonl')).toMatch(/"withheld":\{"size":\d+\}/);
  // These are the first bytes of gzip.
  expect(project.read('reports/out/shop-system-1/trace.jsonl')).not.toContain('\\u001f\x8b');
  expect(project.leaks()).toEqual([]);
});

it.each([1, 0])('leaks nothing in campaigns, shards and comparisons that exit with %i', async (code) => {
  const project = new LeakyProject(SHOP);
  if (code === 0) passing(project);
  const campaign = `${RUN} --seeds 1..4 --no-shrink`;
  await expectCodes(project, [
    [code, `${campaign} --jobs 2 --report --junit campaign.xml`],
    [code, `${campaign} --jobs 1 --shard 1/2 --out reports/first`],
    [code, `${campaign} --jobs 1 --shard 2/2 --out reports/second --json`],
  ]);
  const shards = [/first.*shard.*json/, /second.*shard.*json/].map((name) => project.find(name));
  await expectCodes(project, [
    [code, `merge ${shards.join(' ')} --junit merged.xml`],
    [code, `${campaign} --jobs 1 --vary network.latency=1ms,2ms --report`],
  ]);
  expect(project.leaks()).toEqual([]);
});

it.each([1, 0])('puts no secret into the queue of a campaign that exits with %i', async (code) => {
  const redis = await RedisServer.start('--aof-use-rdb-preamble', 'no');
  const worker = new AbortController();
  onTestFinished(() => (worker.abort(), redis.remove()));
  const project = new LeakyProject(SHOP);
  if (code === 0) passing(project);
  const working = project.lockstep(`worker --queue ${redis.url} --jobs 1`, worker.signal);
  await expectCodes(project, [[code, `${RUN} --seeds 1..6 --queue ${redis.url}`]]);
  worker.abort();
  await working;
  // The append-only file has every command, including those of jobs that have been removed.
  const commands = redis.appendedCommands();
  expect(commands).toContain('H4sI');
  expect([...leaksIn('the queue', commands), ...project.leaks()]).toEqual([]);
});

it('replays a trace and a kept scenario after a rotation, and names a variable that is missing', async () => {
  const project = new LeakyProject(SHOP);
  await expectCodes(project, [[1, `${RUN} --seed 1 --keep --jobs 1`]]);
  const commands = [
    `--scenario ${project.find(/^regressions.*yaml$/)} --no-shrink --out kept`,
    'replay reports/out/shop-system-1/trace.jsonl',
  ];
  expect((await project.lockstep(commands[1] ?? '')).output).toContain('Reproduced: every event matches');
  project.rotate();
  for (const line of commands) await expectCodes(project, [[1, line, 'VIOLATED  the-stock-is-not-negative']]);
  project.environment = {};
  for (const line of commands) await expectCodes(project, [[2, line, 'it needs the secret SHOP_TOKEN']]);
  expect(project.leaks()).toEqual([]);
});

it('leaks nothing in a search of pure processes, or in a search for their known bugs', async () => {
  const patches = [{ file: 'protocol.mjs', find: 'process.env.STOCK === undefined', replace: 'true' }];
  const bug = { id: 'second-login', summary: 'Keeps all logins.', property: 'there-is-one-login', patches };
  const project = new LeakyProject(['protocol.mjs'], { 'bugs/second-login.json': bug });
  await expectCodes(project, [
    [1, 'explore --system protocol.mjs --jobs 1 --verbose'],
    [1, '--system protocol.mjs --seed 1 --keep --jobs 1'],
  ]);
  passing(project);
  await expectCodes(project, [
    [0, 'explore --system protocol.mjs --jobs 1'],
    [0, 'mutants --system protocol.mjs --seeds 1..3 --jobs 1 --shrink --junit mutants.xml --verbose'],
  ]);
  expect(project.leaks()).toEqual([]);
});

it('leaks nothing in gates and scripts that a test runner runs', async () => {
  const alias = { 'lockstep/vitest': join(ROOT, 'gates/index.ts'), lockstep: join(ROOT, 'exports/index.ts') };
  const project = new LeakyProject([...SHOP, 'protocol.mjs'], {
    'vitest.config.mjs': `export default ${JSON.stringify({ resolve: { alias }, test: { testTimeout: 200_000, reporters: ['default', 'junit'], outputFile: 'tests.xml' } })};`,
    'shop.test.mjs': `import { gate, explore } from 'lockstep/vitest';
      import { program, simulate } from 'lockstep';
      import { test } from 'vitest';
      import protocol from './protocol.mjs';
      gate('the protocol', protocol, { runs: 2 });
      test('the search', () => explore(protocol));
      test('the script', () => simulate(1, async (world) => {
        await world.start('shop', program('./shop.mjs', { envFile: ['.env', 'settings.conf'], env: { STOCK: '0' } }));
        throw new Error(JSON.stringify(await (await world.fetch('http://shop:8080/orders')).json()));
      }));`,
  });
  const { output } = await project.node([join(ROOT, 'node_modules/vitest/vitest.mjs'), 'run']);
  expect(output).toContain('3 failed');
  expect(output).toContain('((secret:API_KEY))');
  expect(project.leaks()).toEqual([]);
});

function serviceProject(): LeakyProject {
  const project = new LeakyProject(['service.mjs', 'service-test.mjs'], {
    'package.json': {
      type: 'module',
      scripts: { start: 'node service.mjs --listen' },
      dependencies: { pg: '*' },
    },
    'schema.sql': SCHEMA,
  });
  writeTree(project.folder, {
    '.env': `${project.read('.env')}\nPORT=3000\nDATABASE_URL=postgres://app:${CANARIES.unused}@db.invalid/dev`,
  });
  return project;
}

const modeOf = ({ folder }: LeakyProject, path: string): number => statSync(join(folder, path)).mode & 0o777;

it('leaks nothing in check, whose kept experiment survives a rotation', async () => {
  const project = serviceProject();
  const recording = 'lockstep/recorded/requests.jsonl';
  await expectCodes(project, [
    [0, 'init service'],
    [1, 'check --keep --jobs 2 --verbose --junit check.xml -- node service-test.mjs --fail'],
    [1, 'check --last --verbose'],
    [1, 'check --last --json'],
  ]);
  // The next check replaces the stored result, which has the findings.
  expect(project.leaks(recording)).toEqual([]);
  await expectCodes(project, [
    [0, 'check --accept --jobs 1 --json'],
    [0, 'check --jobs 1'],
  ]);
  const kept = `--system ${project.find(/^lockstep.experiments.race/)} --seed 1 --no-shrink`;
  expect(project.leaks(recording)).toEqual([]);
  expect(modeOf(project, recording)).toBe(0o600);
  project.rotate();
  await expectCodes(project, [[1, kept, 'VIOLATED  no-race']]);
  // Of the variables that the tests have loaded, the experiment needs only those that the service reads.
  const file = project.find(/^lockstep.experiments.race/);
  const text = project.read(file);
  for (const [name, expected] of [
    ['UNUSED_KEY', 'VIOLATED  no-race'],
    ['API_KEY', 'it needs the secret UNSET_KEY'],
  ] as const) {
    const changed = text.replace(/\}\);\n$/, `, variables: { ${name}: '((secret:UNSET_KEY))' } });`);
    writeTree(project.folder, { [file]: changed });
    await expectCodes(project, [[1, kept, expected]]);
  }
  project.environment = {};
  await expectCodes(project, [[2, kept, 'it needs the secret SHOP_TOKEN']]);
});

it('leaks nothing of a configuration file or a session, and still replays a login and an idempotency key', async () => {
  const settings = (password: string) => ({ 'config/local.json': { admin: { password } } });
  const project = new LeakyProject(['login-service.mjs', 'login-test.mjs'], {
    'package.json': {
      type: 'module',
      scripts: { start: 'node login-service.mjs --listen' },
      dependencies: { pg: '*' },
    },
    'schema.sql': 'create table sessions (token text); create table orders (key text);',
    '.env': 'DATABASE_URL=postgres://app@db.invalid/dev',
    'signing.pem': '',
    // Only the tests read this file, and no name in it or of it suggests a secret.
    'test data/partners.json': { acme: 'x9Acme4k7Qz2Lm8Rt5Wb' },
    ...settings(CANARIES.used),
  });
  const { code, output } = await project.lockstep('check --keep --jobs 1 --verbose -- node login-test.mjs');
  expect(code, output).toBe(1);
  const trace = project.find(/^reports.*race-post-orders.*trace\.jsonl$/);
  const shown = [output, project.read('lockstep/recorded/output.log')].join();
  expect(shown).not.toMatch(/p4rtn3r\w|Bearer s3ss10n/);
  const events = project.read(trace).replace(/.*\n/, '');
  expect(events).not.toMatch(/p4rtn3r\w|Bearer s3ss10n/);
  expect(events).toContain('0rd3r1a2b3c4d5e6f7a8b9');
  await expectCodes(project, [[1, `replay ${trace}`, 'every event matches']]);
  expect(project.leaks('lockstep/recorded/requests.jsonl', 'config/local.json')).toEqual([]);
  expect(
    filesBelow(project.folder)
      .filter((path) => project.read(path).includes('x9Acme'))
      .toSorted(),
  ).toEqual(['lockstep/recorded/requests.jsonl', 'test data/partners.json']);
  writeTree(project.folder, settings(`${CANARIES.used}-2`));
  const kept = `--system ${project.find(/^lockstep.experiments.race-post-orders/)} --seed 1 --no-shrink`;
  await expectCodes(project, [[1, kept, 'VIOLATED  no-race']]);
});

it('leaks nothing in check --in-place', async () => {
  servers.sql('create database careless', 'postgres');
  servers.sql(SCHEMA, 'careless');
  const project = serviceProject();
  project.environment = { ...project.environment, DATABASE_URL: servers.url('careless') };
  await expectCodes(project, [
    [1, 'check --in-place --verbose --junit check.xml --out reports/failed -- node service-test.mjs --fail'],
    [1, 'check --last --verbose --out reports/failed'],
    [0, 'check --in-place --accept --json -- node service-test.mjs'],
    [0, 'check --in-place -- node service-test.mjs'],
  ]);
  expect(project.leaks()).toEqual([]);
  expect(modeOf(project, project.find(/\.log$/))).toBe(0o600);
});

it('leaks nothing in try, with a package that logs its settings', async () => {
  const logging = `require('node:fs').existsSync('.env') && process.loadEnvFile(); console.log({ ...process.env });`;
  const packages = ['hasty-store', 'memory-store'].flatMap((name) =>
    Object.entries({ ...PACKAGES[name], 'package.json': JSON.stringify({ name, version: '1.2.3' }) }).map(
      ([file, text]) =>
        [`node_modules/${name}/${file}`, file === 'index.js' ? logging + text : text] as const,
    ),
  );
  const project = new LeakyProject([]);
  // The link leads to this repository's packages.
  rmSync(join(project.folder, 'node_modules'));
  writeTree(project.folder, Object.fromEntries(packages));
  await expectCodes(project, [
    [1, 'try hasty-store --property confirmedIsKept --call keep,find --jobs 1 --no-shrink --verbose'],
    [0, 'try memory-store --seeds 1..3 --jobs 1 --json'],
  ]);
  expect(project.leaks()).toEqual([]);
  expect(project.read(project.find(/trace\.jsonl$/))).toContain('((secret:API_KEY))');
});

it('leaks nothing in check-history', async () => {
  const history = (read: string): string =>
    [
      { type: 'invoke', f: 'write', value: CANARIES.used },
      { type: 'ok', f: 'write', value: CANARIES.used },
      { type: 'invoke', f: 'read', value: null },
      { type: 'ok', f: 'read', value: read },
    ]
      .map((event) => `${JSON.stringify({ process: 1, ...event })}\n`)
      .join('');
  const files = { 'right.jsonl': history(CANARIES.used), 'wrong.jsonl': history(CANARIES.shell) };
  const project = new LeakyProject([], files);
  await expectCodes(project, [
    [0, 'check-history right.jsonl --model register --verbose'],
    [1, 'check-history wrong.jsonl --model register --verbose'],
    [1, 'check-history wrong.jsonl --model register --json'],
  ]);
  expect(project.leaks(...Object.keys(files))).toEqual([]);
});

it('leaks nothing when any command quotes a wrong argument or a wrong file', async () => {
  const project = new LeakyProject([], { 'wrong.yaml': `${CANARIES.used}: [${CANARIES.shell}` });
  const { output } = await project.lockstep('--help');
  const commands = Array.from(
    output.matchAll(/^ {2}([a-z][a-z-]+(?: test)?) {2,}/gm),
    ([, name = '']) => name,
  );
  expect(commands).toEqual(expect.arrayContaining(['init', 'go test', 'try', 'check-history', 'ctl']));
  for (const command of commands) {
    await expectCodes(project, [[2, `${command} --${CANARIES.used}`]]);
    if (/^(?:check-|replay|controller|merge|show|why)/.test(command))
      await expectCodes(project, [[2, `${command} wrong.yaml`]]);
  }
  expect(project.leaks('wrong.yaml')).toEqual([]);
});
