import { execFileSync } from 'node:child_process';
import { copyFileSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { lockstep } from '../../extensions/check/testing/projects.ts';
import { inRepository } from '../../extensions/live/testing/repository.ts';
import { freePort } from '../../runner/campaign/queue/testing/ports.ts';
import { PostgresServer } from '../../runner/campaign/queue/testing/postgres-server.ts';
import { missingOutput } from './testing/missing-output.ts';
import { releasedProject, unpacked } from './testing/released-project.ts';

const FINDING = 'race POST /orders (items)';
const NAME = 'race-post-orders-items-84fd';

const sandbox = releasedProject();
const service = join(sandbox.directory, 'service');
symlinkSync(inRepository('node_modules'), join(service, 'node_modules'));
afterAll(() => {
  sandbox.remove();
});

it('the trace of a finding is replayed to its violation', async () => {
  const trace = unpacked(sandbox, `service/reports/out/check/${NAME}/trace.jsonl.gz`);
  const { stdout } = await lockstep(service, 'replay', join(sandbox.directory, trace), '--json');
  expect(JSON.parse(stdout)).toMatchObject({ verdict: 'violated', violation: { property: 'no-race' } });
});

it('check reads the recording, and check.yaml accepts the finding', async () => {
  const { code, stdout } = await lockstep(service, 'check', '--jobs', '1', '--json');
  expect(JSON.parse(stdout)).toMatchObject({ source: 'recording', requests: 1, accepted: [FINDING] });
  expect(missingOutput('documents/check-accepted.json', stdout)).toEqual([]);
  expect(code).toBe(0);
});

it('check.yaml accepts the finding by its cause', async () => {
  copyFileSync(join(sandbox.directory, 'stored/accepted-cause.yaml'), join(service, 'lockstep/check.yaml'));
  const { code, stdout } = await lockstep(service, 'check', '--jobs', '1', '--json');
  expect(JSON.parse(stdout)).toMatchObject({ findings: [], accepted: [FINDING] });
  expect(missingOutput('documents/check-accepted-cause.json', stdout)).toEqual([]);
  expect(code).toBe(0);
});

it('without check.yaml, the finding has its id and every field', async () => {
  rmSync(join(service, 'lockstep/check.yaml'));
  const { code, stdout } = await lockstep(service, 'check', '--jobs', '1', '--json');
  expect(JSON.parse(stdout)).toMatchObject({ findings: [{ id: FINDING }] });
  expect(missingOutput('documents/check.json', stdout)).toEqual([]);
  expect(code).toBe(1);
});

it('the stored experiment fails until the race is fixed', async () => {
  const options = ['--system', `lockstep/experiments/${NAME}.mjs`, '--seed', '1', '--no-shrink', '--json'];
  const run = async (): Promise<unknown> => JSON.parse((await lockstep(service, ...options)).stdout);
  expect(await run()).toMatchObject({ violation: { property: 'no-race' } });

  const server = join(service, 'server.js');
  const fixed = readFileSync(server, 'utf8').replace(
    /await (pool\.query\(`update .*)`\);\n {2}return 201;/,
    'return (await $1 and stock > 0`)).rowCount === 1 ? 201 : 409;',
  );
  writeFileSync(server, fixed);
  expect(await run()).toMatchObject({ verdict: 'passed' });
});

it('check --in-place accepts the stored id, and otherwise reports it with every field', async () => {
  const project = join(sandbox.directory, 'in-place');
  symlinkSync(inRepository('node_modules'), join(project, 'node_modules'));
  const server = await PostgresServer.start();
  onTestFinished(() => server.remove());
  const url = server.url.replace(/postgres$/, 'shop');
  execFileSync('psql', ['-X', server.url, '-c', 'create database shop']);
  execFileSync('psql', ['-X', url, '-f', join(service, 'schema.sql')]);
  const tests = `export DATABASE_URL=${url} PORT=${await freePort()}; node all.js`;

  const accepted = await lockstep(project, 'check', '--in-place', '--json', '--', tests);
  expect(JSON.parse(accepted.stdout)).toMatchObject({ findings: [], accepted: [FINDING] });
  expect(accepted.code).toBe(0);

  rmSync(join(project, 'lockstep/check.yaml'));
  const found = await lockstep(project, 'check', '--in-place', '--json', '--', tests);
  expect(missingOutput('documents/check-in-place.json', found.stdout)).toEqual([]);
  expect(found.code).toBe(1);

  const options = ['--in-place', '--disposable', '--single-pass', '--max-silence', '1m', '--json'];
  const disposable = await lockstep(project, 'check', ...options, '--', tests);
  expect(missingOutput('documents/check-disposable.json', disposable.stdout)).toEqual([]);
  expect(disposable.code).toBe(1);
});

it.each(['de7332eb', '63c6cb2c'])('the files of check that %s has written still work', async (release) => {
  const later = join(sandbox.directory, `service-${release}`);
  symlinkSync(inRepository('node_modules'), join(later, 'node_modules'));
  const checked = await lockstep(later, 'check', '--jobs', '1', '--json');
  expect(JSON.parse(checked.stdout)).toMatchObject({
    source: 'recording',
    findings: [],
    accepted: [FINDING],
  });
  const kept = await lockstep(
    later,
    '--system',
    `lockstep/experiments/${NAME}.mjs`,
    '--seed',
    '1',
    '--no-shrink',
    '--json',
  );
  expect(JSON.parse(kept.stdout)).toMatchObject({ violation: { property: 'no-race' } });
});
