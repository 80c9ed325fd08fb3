import { describe, expect, it, onTestFinished } from 'vitest';
import { Sandbox } from '../cli/testing/sandbox.ts';
import { FAILURES, failingAfterRestart, killedAt } from '../dev/reasons/testing/unearned-passes.ts';
import { createBackend } from '../runner/create-backend.ts';
import { accepting, campaignIn, forgetful, server, testCases } from './testing/small-campaigns.ts';

/* Each system would pass although its runs have shown nothing. Its correct neighbour passes. */

describe('a campaign fails', () => testCases(FAILURES, 'violated', 'observed'));

function campaignOf(parts: string, app: string, scenario?: string, ...more: string[]) {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  return campaignIn(sandbox, parts, { files: { 'app.mjs': app } }, scenario, ...more);
}

it('the entry for one lasting refusal does not accept another status', async () => {
  const { acceptable } = await campaignOf(killedAt('3'), forgetful(401));
  expect(await campaignOf(`${killedAt('3')}, ${accepting(acceptable)}`, forgetful(403))).toMatchObject({
    outcome: 'violated',
    acceptable: ['observed the status 403 of GET http://app/'],
  });
});

it('the entry for one error of faulty code does not accept another in the same file', async () => {
  const { acceptable } = await campaignOf(killedAt('3'), failingAfterRestart('null.total'));
  const parts = `${killedAt('3')}, ${accepting(acceptable)}`;
  expect(await campaignOf(parts, failingAfterRestart('null.price'))).toMatchObject({
    outcome: 'violated',
    acceptable: [expect.stringMatching(/^observed .* of GET http:\/\/app\/ from .*app\.mjs \(.*'price'/)],
  });
});

it('a TypeError after a command that the simulation lacks is no failure', async () => {
  const app = server(
    "try { if (count === 2) spawnSync('git', ['describe']).stdout.toString(); } catch (error) { console.error(error); status = 500; }",
    "import { spawnSync } from 'node:child_process';",
  );
  expect(await campaignOf('...service', app)).toMatchObject({
    // No run has decided `no-server-errors`, which is required.
    outcome: 'vacuous',
    observed: '',
    undecided: expect.stringContaining('which followed something that is not simulated') as string,
  });
});

it.each([
  ['a token', '{ login: get }', 'expectedStatus: 401', 'incomplete'],
  ['a cookie', '{}', 'expectedStatus: 401', 'incomplete'],
  ['nothing', '{ cookies: false }', 'expectedStatus: 401', 'violated'],
  [
    'a token that it replaces',
    '{ login: get, cookies: false }',
    "expectedStatus: 401, headers: { Authorization: 'x' }",
    'violated',
  ],
  ['a token without the right', '{ login: get }', 'expectedStatus: 403', 'violated'],
])('judges a granted request to which its client adds %s', async (_name, options, fields, outcome) => {
  const parts = `...serviceOf(program('./app.mjs'), { ann: httpClient(${options}) }), requests: { ann: [get, { url: 'http://app/me', ${fields} }] }`;
  const result = await campaignOf(parts, server("response.setHeader('set-cookie', 'sid=1')"));
  expect(result.outcome).toBe(outcome);
  expect(result.undecided.includes('the credentials that its client adds')).toBe(outcome === 'incomplete');
});

it('a shard fails if it has confirmed a lasting refusal', async () => {
  expect(await campaignOf(killedAt('3'), forgetful(401), undefined, '--shard', '1/2')).toMatchObject({
    outcome: 'violated',
    acceptable: ['observed the status 401 of GET http://app/'],
  });
});

it('the entry for one undecided check does not accept another of the same property', async () => {
  const parts =
    "...service, requests: { ann: [get, { url: 'http://app/version' }, { url: 'http://app/tag' }] }";
  const app = server(
    "try { if (request.url !== '/') execSync('git describe'); } catch { status = count < 12 ? 500 : 200; }",
    "import { execSync } from 'node:child_process';",
  );
  const first = await campaignOf(parts, app);
  const second = await campaignOf(`${parts}, ${accepting(first.acceptable)}`, app);

  expect(
    [first, second]
      .map(({ undecided }) => /find the command git before (\S+ \S+)/.exec(undecided)?.[1])
      .sort(),
  ).toEqual(['GET http://app/tag', 'GET http://app/version']);
});

it('connections that a pool opens while its others await responses are no leak', async () => {
  const requests = [1, 2.2, 3.4, 4.6, 5.8].map(
    (at) => `{ at: ${at}s, node: ann, body: { url: 'http://app/', timeout: 10s } }`,
  );
  const app = `import { createServer } from 'node:http';
    createServer({ keepAliveTimeout: 72_000 }, (_, response) => setTimeout(() => response.end(), 6000)).listen(80);`;
  const { undecided } = await campaignOf(
    '...service',
    app,
    `duration: 50s\nrecovery: 0s\nrequests: [${requests.join()}]`,
  );
  expect(undecided).toBe('');
});

it('a campaign is incomplete if its time ends before its last seed, but not if it has none', async () => {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  await campaignIn(sandbox, '...machines', {});
  const exitCodeOf = (seeds: string) =>
    sandbox.run(
      createBackend(sandbox.host()),
      '--system',
      './system.ts',
      '--seeds',
      seeds,
      '--for',
      '200ms',
      '--jobs',
      '1',
      '--require-complete',
    );
  expect(await exitCodeOf('5..1000000')).toBe(4);
  expect(await exitCodeOf('5..')).toBe(0);
});

it('a blackhole that silences nothing is not counted', async () => {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  await campaignIn(sandbox, '...service', {}, 'duration: 5s\nfaults: [{ at: 1s, blackhole: app }]');
  await sandbox.run(createBackend(sandbox.host()), '--scenario', './own.yaml', '--seed', '1');
  expect(sandbox.stdout).toMatch(/injected .* no faults/);
});
