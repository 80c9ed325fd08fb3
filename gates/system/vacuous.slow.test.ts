import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { runGate } from './system-gate.ts';
import { always, defineSystem, httpClient, program } from '../../exports/index.ts';
import { campaignDocumentSchema, runDocumentSchema } from '../../reports/testing/document-schemas.ts';
import { createBackend } from '../../runner/create-backend.ts';
import { Sandbox } from '../../cli/testing/sandbox.ts';

let sandbox: Sandbox;
beforeEach(() => {
  sandbox = new Sandbox();
  for (const [name, text] of Object.entries(FILES)) write(name, text);
});
afterEach(() => {
  sandbox.remove();
});

const SERVER = (status: number): string => `import { createServer } from 'node:http';
createServer((_request, response) => { response.statusCode = ${status}; response.end('{}'); }).listen(8080);`;

const FILES: Readonly<Record<string, string>> = {
  'server.ts': SERVER(200),
  'lost.ts': SERVER(404),
  'ended.ts': `throw new Error('no settings');`,
  'client.ts': `
    const ask = () => fetch('http://127.0.0.1:8080');
    export const silent = () => ask().then(() => 1, () => 0);
    export const loud = async () => { await ask(); };
    export const works = () => 1;`,
  'asking.ts': `setInterval(() => { fetch('http://127.0.0.1:8080').catch(() => null); }, 1000);`,
};

function write(name: string, text: string): void {
  writeFileSync(join(sandbox.directory, name), text);
}

/** Runs a campaign over a system with these nodes and requests, and returns its output and exit code. */
async function campaignOf(nodes: string, requests: string, ...options: string[]) {
  write(
    'system.ts',
    `import { always, defineSystem, httpClient, program } from 'lockstep';
    export default defineSystem({
      nodes: { ${nodes} }, requests: { ${requests} }, faults: [], properties: [always('it holds', ({ now }) => now >= 0)],
    });`,
  );
  const backend = createBackend(sandbox.host());
  const campaign = ['--system', './system.ts', '--seeds', '1..2', '--jobs', '1', '--duration', '30s'];
  const code = await sandbox.run(backend, ...campaign, '--json', ...options);
  return { code, document: campaignDocumentSchema.parse(JSON.parse(sandbox.stdout)) };
}

const SERVED = `server: program('./server.ts')`;
const ANN = `ann: [{ url: 'http://server:8080' }]`;

describe('a campaign is vacuous', () => {
  it.each([
    [
      'whose requests go to the wrong port',
      `${SERVED}, ann: httpClient()`,
      ANN.replace('8080', '80'),
      'ECONNREFUSED',
    ],
    [
      'whose requests name no node',
      `${SERVED}, ann: httpClient()`,
      ANN.replace('server', 'sever'),
      'ENOTFOUND',
    ],
    ['whose server only refuses', `server: program('./lost.ts'), ann: httpClient()`, ANN, '× 404'],
    [
      'whose server ends at each start',
      `server: program('./ended.ts', { restart: '1s' }), ann: httpClient()`,
      ANN,
      'Error: no settings (ended.ts:1:7)',
    ],
    [
      'whose only program does',
      `server: program('./ended.ts', { restart: '1s' })`,
      '',
      'Error: no settings (ended.ts:1:7)',
    ],
    [
      'whose calls are rejected',
      `${SERVED}, ann: program('./client.ts')`,
      `ann: [{ call: 'loud' }]`,
      'loud: ECONNREFUSED',
    ],
    [
      'whose calls hide that they reach nobody',
      `${SERVED}, ann: program('./client.ts')`,
      `ann: [{ call: 'silent' }]`,
      '127.0.0.1 is the requesting node itself',
    ],
    [
      'whose programs reach nobody of their own accord',
      `${SERVED}, ann: program('./asking.ts')`,
      '',
      'no program reached another',
    ],
  ])('for a system %s', async (_what, nodes, requests, reason) => {
    // The selection of properties makes no difference, although omitted ones need not be exercised.
    const { code, document } = await campaignOf(nodes, requests, '--properties', 'it-holds');
    expect(document.vacuous?.join('\n')).toContain(reason);
    expect(code).toBe(4);
    expect(document.verdict).toBe('vacuous');
  });
});

describe('a campaign is not vacuous', () => {
  it.each([
    ['whose requests are answered', `${SERVED}, ann: httpClient()`, ANN],
    ['of a program that is alone', `ann: program('./client.ts')`, `ann: [{ call: 'works' }]`],
    ['of a program that nobody asks', SERVED, ''],
  ])('for a system (case: %s)', async (_what, nodes, requests) => {
    const { code, document } = await campaignOf(nodes, requests);
    expect(code).toBe(0);
    expect(document.verdict).toBe('passed');
    expect(document.vacuous).toBeUndefined();
  });

  it('if only some calls are rejected, which it reports', async () => {
    const nodes = `${SERVED}, ann: program('./client.ts'), bob: httpClient()`;
    const requests = `${ANN.replace('ann', 'bob')}, ann: [{ call: 'loud' }]`;
    const { code, document } = await campaignOf(nodes, requests, '--junit', 'results.xml');
    expect(code).toBe(0);
    expect(document.remarks?.map(({ text }) => text).join()).toMatch(
      /^the call loud was rejected \d+ times, first with: connect ECONNREFUSED 127/,
    );
    expect(document.attempts?.[0]?.failures[0]?.reason).toBe('loud: ECONNREFUSED');
  });
});

it('a campaign and a run name the request that never succeeded while others did, and are incomplete', async () => {
  write(
    'picky.ts',
    `import { createServer } from 'node:http';
    createServer((request, response) => {
      if (request.method === 'POST') response.statusCode = 400;
      response.end(request.method === 'POST' ? 'a name is needed' : '[]');
    }).listen(8080);`,
  );
  const seats = `{ url: 'http://server:8080/seats/A1', json: {} }, { url: 'http://server:8080/seats' },
    { url: 'http://server:8080/seats/B2', json: {}, expectedStatus: 400 }`;
  const nodes = `server: program('./picky.ts'), ann: httpClient()`;
  const { code, document } = await campaignOf(nodes, `ann: [${seats}]`);
  expect(code).toBe(0);
  expect(document.verdict).toBe('passed');
  const alike = document.attempts?.[0]?.alike ?? [];
  expect(alike.map(({ what, succeeded }) => [what, succeeded > 0]).sort()).toEqual([
    ['GET http://server:8080/seats', true],
    ['POST http://server:8080/seats/A1', false],
    ['POST http://server:8080/seats/B2 (expecting 400)', true],
  ]);
  for (const seeds of [
    ['--seed', '1'],
    ['--seeds', '1..2', '--jobs', '1'],
  ]) {
    await sandbox.run(
      createBackend(sandbox.host()),
      '--system',
      './system.ts',
      '--duration',
      '30s',
      ...seeds,
    );
    expect(sandbox.stdout.replace(/\s+/g, ' ')).toMatch(
      /INCOMPLETE .* POST http:\/\/server:8080\/seats\/A1, which never succeeded: \d+ × 400 \(first: a name is needed\)/,
    );
    expect(sandbox.stdout).not.toContain('GET http://server:8080/seats never');
  }
});

it('every output format names the reason why nothing was tested', async () => {
  const nodes = `server: program('./ended.ts', { restart: '1s' }), ann: httpClient()`;
  await campaignOf(nodes, ANN, '--junit', 'results.xml');
  const junit = readFileSync(join(sandbox.directory, 'results.xml'), 'utf8');
  expect(junit).toMatch(/<error type="vacuous" message="none of \d+ requests succeeded: /);
  expect(junit).toContain('last with: Error: no settings (ended.ts:1:7)');

  const backend = createBackend(sandbox.host());
  const run = ['--system', './system.ts', '--seed', '1', '--duration', '30s'];
  expect(await sandbox.run(backend, ...run)).toBe(4);
  expect(sandbox.stdout).toMatch(/^VACUOUS {2}system, seed 1: 1 node, 1 client, /);
  expect(sandbox.stdout).toMatch(/^ {2}vacuous {4}none of \d+ requests succeeded: /m);
  expect(sandbox.stdout.match(/server exited/g)).toHaveLength(1);
  // More seeds would not help here.
  const page = 'npm run sim -- --seed 1 --system ./system.ts --duration 30s --report';
  expect(sandbox.stdout).toContain(`next       ${page}`);
  await sandbox.run(backend, ...run.slice(0, 2), '--seeds', '1..2', '--jobs', '1', '--duration', '30s');
  expect(sandbox.stdout).toContain(`next       ${page}`);
  expect(sandbox.stdout.match(/server exited/g)).toHaveLength(1);
  await sandbox.run(backend, ...run, '--json');
  const { programs, vacuous = [] } = runDocumentSchema.parse(JSON.parse(sandbox.stdout));
  expect(programs?.[0]?.lastError).toEqual({ message: 'Error: no settings', place: 'ended.ts:1:7' });

  const system = defineSystem({
    nodes: { server: program(join(sandbox.directory, 'ended.ts'), { restart: '1s' }), ann: httpClient() },
    requests: { ann: [{ url: 'http://server:8080' }] },
    faults: [],
    properties: [always('it holds', ({ now }) => now >= 0)],
  });
  const overrides = { replay: null, seed: null, runs: null, shard: null };
  const where = { file: 'gates/system/vacuous.slow.test.ts', test: 'a gate' };
  const options = { runs: 1, exercise: ['it-holds'] };
  const said = (await runGate(system, options, overrides, where)) ?? '';
  const words = (text: string): string => text.replace(/[\d,]+/g, '#').replace(/\s+/g, ' ');
  expect(words(said)).toContain(words(vacuous[0] ?? 'no reason'));
});
