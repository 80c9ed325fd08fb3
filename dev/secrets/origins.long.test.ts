import { rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { temporaryProject, writeTree } from '../../platform/testing/temporary-project.ts';
import { RedisServer } from '../../runner/campaign/queue/testing/redis-server.ts';
import { CANARIES, filesBelow, leaksIn } from './testing/canaries.ts';
import { LeakyProject } from './testing/leaky-project.ts';

const RUN = '--system desk-system.mjs';
const ORIGINS = ['literals.mjs', 'data/partners.csv'];
const PUBLIC = ['order.created', '16fd2706-8baf-433b-82eb-8c7fada847da'];

const literals = (first: string = CANARIES.password) =>
  `export const first = '${first}';\nexport const second = '${CANARIES.uuid}';\nexport const courier = '${CANARIES.program}';\n`;

/** A project whose credentials are in no variable and no setting. */
function projectWith(sources: readonly string[], files = {}): LeakyProject {
  const project = new LeakyProject(sources, {
    'literals.mjs': literals(),
    'data/partners.csv': `name;code\nacme;${CANARIES.table}\n`,
    ...files,
  });
  project.environment = { OUTSIDE: join(temporaryProject({ partner: CANARIES.outside }), 'partner') };
  return project;
}

async function expectRun(project: LeakyProject, code: number, line: string, text = ''): Promise<string> {
  const { code: seen, output } = await project.lockstep(line);
  expect(seen, `${line}\n${output}`).toBe(code);
  expect(output).toContain(text);
  return output;
}

it('leaks no credential of a source file, a table or a command, and replays after edits', async () => {
  const project = projectWith(['desk.mjs', 'desk-system.mjs']);
  await expectRun(project, 1, `${RUN} --seed 1 --keep --jobs 1 --verbose --junit run.xml`, PUBLIC[0]);
  const replay = 'replay reports/out/desk-system-1/trace.jsonl';
  await expectRun(project, 1, replay, 'every event matches');
  await expectRun(project, 0, 'show reports/out/desk-system-1/trace.jsonl --export perfetto');
  const kept = project.find(/^regressions.*yaml$/);
  for (const text of PUBLIC) expect(project.read(kept)).toContain(text);
  const rerun = `--scenario ${kept} --no-shrink --out kept`;
  writeTree(project.folder, { 'literals.mjs': `const first2 = 'Pear-harbor-cotton';\n${literals()}` });
  await expectRun(project, 1, rerun, 'VIOLATED  the-desk-is-discreet');
  writeTree(project.folder, { 'literals.mjs': literals('rotated-1') });
  await expectRun(project, 2, rerun, 'it needs the secret KEY_');
  expect(project.leaks(...ORIGINS)).toEqual([]);
});

it('leaks none in the record of a campaign, in shards or in the queue', async () => {
  const redis = await RedisServer.start('--aof-use-rdb-preamble', 'no');
  const worker = new AbortController();
  onTestFinished(() => (worker.abort(), redis.remove()));
  const project = projectWith(['desk.mjs', 'desk-system.mjs']);
  const campaign = `${RUN} --seeds 1..2 --no-shrink`;
  await expectRun(project, 1, `${campaign} --jobs 2 --report --junit campaign.xml`);
  for (const shard of [1, 2])
    await expectRun(project, 1, `${campaign} --jobs 1 --shard ${shard}/2 --out reports/part${shard} --json`);
  const shards = [/part1.*shard.*json/, /part2.*shard.*json/].map((name) => project.find(name));
  expect(project.read(shards[0] ?? '')).toContain('@data/partners.csv))');
  await expectRun(project, 1, `merge ${shards.join(' ')} --junit merged.xml`);
  const working = project.lockstep(`worker --queue ${redis.url} --jobs 1`, worker.signal);
  await expectRun(project, 1, `${RUN} --seeds 1..2 --queue ${redis.url}`);
  worker.abort();
  await working;
  expect(redis.appendedCommands()).toContain('H4sI');
  expect([...leaksIn('the queue', redis.appendedCommands()), ...project.leaks(...ORIGINS)]).toEqual([]);
});

it('leaks none in check, whose kept logins run without the recording unless the tests made up the password', async () => {
  const tables = ['users (password_hash', 'sessions (token', 'partners (api_key'];
  const project = projectWith(['club-service.mjs', 'club-test.mjs'], {
    'package.json': {
      type: 'module',
      scripts: { start: 'node club-service.mjs --listen' },
      dependencies: { pg: '*' },
    },
    'schema.sql': [...tables, 'orders (name', 'gifts (name', 'prizes (name']
      .map((table) => `create table ${table} text);`)
      .join('\n'),
    '.env': 'DATABASE_URL=postgres://app@db.invalid/dev',
  });
  const output = await expectRun(project, 1, 'check --keep --jobs 1 --verbose -- node club-test.mjs');
  expect(output.match(/\S+(?= needs a credential)/g)).toEqual([
    project.find(/^lockstep.experiments.race-post-prizes/),
  ]);
  const keys = project.find(/keys-\w+\.vars$/);
  expect(statSync(join(project.folder, keys)).mode & 0o777).toBe(0o600);
  const isPrivate = (path: string): boolean => /^lockstep.recorded.(?:requests|keys)/.test(path);
  const files = filesBelow(project.folder);
  expect(project.leaks(...ORIGINS, ...files.filter(isPrivate))).toEqual([]);
  expect(files.filter((path) => !isPrivate(path) && /m4deUp\w/.test(project.read(path)))).toEqual([]);

  const variables = parseEnv(project.read(keys));
  rmSync(join(project.folder, 'lockstep/recorded'), { recursive: true });
  project.environment = {};
  const kept = (route: string): string =>
    `--system ${project.find(new RegExp(`^lockstep.experiments.race-post-${route}`))} --seed 1 --no-shrink`;
  for (const route of ['orders', 'gifts']) await expectRun(project, 1, kept(route), 'VIOLATED  no-race');
  await expectRun(project, 2, kept('prizes'), 'it needs the secret');
  project.environment = variables;
  await expectRun(project, 1, kept('prizes'), 'VIOLATED  no-race');
});
