import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { LoadedSystem } from '../../../runner/backend/loaded-system.ts';
import { NO_PROGRESS } from '../../../runner/host/progress.ts';
import { setUpService } from '../setup/set-up-service.ts';
import { recordTests } from './record-tests.ts';
import { readTestRecording, recordingPathOf } from './recording-file.ts';

/* Requests that reach an application without a socket, under each way of loading modules. */
// Jest cannot load a dependency of Fastify 5.
const PACKAGES = [
  'fastify4@npm:fastify@4.29.1',
  'fastify@5.12.10',
  '@hapi/hapi@20.3.0',
  'hono@4.13.28',
  'jest@30.5.2',
];

const TEST = `
test('requests', async () => {
  await Fastify().post('/fastify', ({ body }) => body).delete('/fastify/:id', () => '').inject({ method: 'POST', url: '/fastify', payload: { a: 1 } });
  const server = Hapi.server();
  server.route({ method: 'PUT', path: '/hapi', handler: ({ payload }) => payload });
  await server.inject({ method: 'PUT', url: '/hapi', payload: { a: 2 } });
  const app = new Hono().put('/hono', () => {}).patch('/hono', async (context) => context.json(await context.req.json(), 202));
  await app.request('/hono?b=1', { method: 'PATCH', body: '{"a":3}' });
});`;

const FILES = {
  'package.json': '{ "private": true }',
  'server.js': "require('node:http').createServer().listen(3000);",
  'app.test.js': `const Fastify = require('fastify4'), Hapi = require('@hapi/hapi'), { Hono } = require('hono');${TEST}`,
  'app.mjs': `import { test } from 'node:test'; import Fastify from 'fastify'; import Hapi from '@hapi/hapi'; import { Hono } from 'hono';${TEST}`,
};

const directory = mkdtempSync(join(tmpdir(), 'lockstep-frameworks-'));
const host = { directory, progress: NO_PROGRESS, onInterrupt: () => () => {} };
let loaded: LoadedSystem;

beforeAll(async () => {
  for (const [name, text] of Object.entries(FILES)) writeFileSync(join(directory, name), text);
  execFileSync('npm', ['install', '--no-audit', '--no-fund', '--ignore-scripts', ...PACKAGES], {
    cwd: directory,
  });
  ({ loaded } = await setUpService(host));
}, 600_000);
afterAll(() => rmSync(directory, { recursive: true, force: true }));

it.each(['jest', 'node --test app.mjs'])(
  'records the requests and the untested routes of Fastify, hapi and Hono under %s',
  { timeout: 300_000 },
  async (command) => {
    const { requests, notes, untestedRoutes } = await recordTests([command], loaded, host);
    expect(notes).toEqual([]);
    expect(untestedRoutes).toEqual(['DELETE /fastify/:id', 'PUT /hono']);
    expect(readTestRecording(recordingPathOf(join(directory, 'lockstep/system.ts')))).toMatchObject({
      untestedRoutes,
    });
    expect(
      requests.map(({ method, path, body, response }) => [
        method,
        path,
        atob(body),
        response.status,
        atob(response.body),
      ]),
    ).toEqual([
      ['POST', '/fastify', '{"a":1}', 200, '{"a":1}'],
      ['PUT', '/hapi', '{"a":2}', 200, '{"a":2}'],
      ['PATCH', '/hono?b=1', '{"a":3}', 202, '{"a":3}'],
    ]);
  },
);
