import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { tarballIn } from '../../.ci/tarball.mjs';

/* Installs the package into a CommonJS project with jest, and without vitest and fast-check. */
const project = mkdtempSync(join(tmpdir(), 'lockstep-runners-'));
afterAll(() => rmSync(project, { recursive: true, force: true }));

const SERVER = `let count = 0;
require('node:http').createServer((_request, response) => response.end(String((count += 1)))).listen(8080);`;

const TESTS = `
const assert = require('node:assert');
const { always, defineSystem, httpClient, program, runSystem, simulate } = require('lockstep');
const { sometimes } = require('lockstep/assert');

const counter = (limit) =>
  defineSystem({
    nodes: { api: program('./server.js'), ann: httpClient() },
    requests: { ann: [{ url: 'http://api:8080/' }] },
    faults: [],
    properties: [always('below the limit', ({ responses }) => responses.length < limit)],
  });

test('simulate', () =>
  simulate(1, async (world) => {
    sometimes('a call outside a program does nothing', true);
    await world.start('api', program('./server.js'));
    assert.equal(await (await world.fetch('http://api:8080/')).text(), '1');
  }));
test('runSystem', async () => assert.equal((await runSystem(counter(2), 1)).violation.property, 'below-the-limit'));
gate('a gate passes', counter(1e6), { runs: 2 });
gate('a gate fails', counter(2), { runs: 2 });
`;

beforeAll(() => {
  const write = (name: string, text: string): void => writeFileSync(join(project, name), text);
  write('package.json', '{ "private": true }');
  write('server.js', SERVER);
  write('counter.test.js', `jest.setTimeout(60_000); const { gate } = require('lockstep/jest');${TESTS}`);
  write(
    'counter.js',
    `const { test } = require('node:test'); const { gate } = require('lockstep/node-test');${TESTS}`,
  );
  execFileSync(
    'npm',
    ['install', '--no-audit', '--no-fund', '--ignore-scripts', tarballIn(project), 'jest@30.5.2'],
    { cwd: project },
  );
}, 600_000);

function shell(line: string): string {
  const env = { PATH: process.env['PATH'], NO_COLOR: '1' };
  const { stdout, stderr } = spawnSync('/bin/sh', ['-c', line], { cwd: project, env, encoding: 'utf8' });
  return stdout + stderr;
}

it.each([
  ['npx jest', /Tests: +1 failed, 3 passed/, /1 failed, 3 skipped/],
  ['node --test counter.js', /pass 3\n. fail 1/, /pass 0\n. fail 1/],
])(
  '`%s` runs tests that use gate, simulate and runSystem, and replays a failure',
  { timeout: 600_000 },
  (command, all, alone) => {
    const output = shell(command);
    expect(output).toMatch(all);
    const [replay = ''] = /LOCKSTEP_REPLAY=.*/.exec(output) ?? [];
    const replayed = shell(replay);
    expect(replayed).toMatch(/VIOLATED {2}below-the-limit/);
    expect(replayed).toMatch(alone);
  },
);
