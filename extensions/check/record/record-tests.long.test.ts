import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { LoadedSystem } from '../../../runner/backend/loaded-system.ts';
import { NO_PROGRESS } from '../../../runner/host/progress.ts';
import { setUpService } from '../setup/set-up-service.ts';
import { recordTests } from './record-tests.ts';
import { readTestRecording } from './recording-file.ts';
import { changedTables } from './test-recording.ts';

const directory = mkdtempSync(join(tmpdir(), 'lockstep-project-'));
const host = { directory, progress: NO_PROGRESS, onInterrupt: () => () => {} };
let loaded: LoadedSystem;

/* The developer's database, another server of theirs, and a receiver of metrics. */
let reached = 0;
const [database, other] = [createServer(), createServer()];
const metrics = createSocket('udp4').on('message', () => (reached += 1));
const portOf = (server: { address(): unknown }): number => (server.address() as AddressInfo).port;

beforeAll(async () => {
  for (const decoy of [database, other])
    await once(
      decoy.on('connection', (client) => ((reached += 1), client.destroy())).listen(0, '127.0.0.1'),
      'listening',
    );
  await once(metrics.bind(0, '127.0.0.1'), 'listening');
  const unused = createServer().listen(0, '127.0.0.1');
  await once(unused, 'listening');
  const port = portOf(unused);
  unused.close();
  cpSync(new URL('testing/notes', import.meta.url), directory, { recursive: true });
  symlinkSync(resolve('node_modules'), join(directory, 'node_modules'));
  const manifest = {
    scripts: { start: 'node server.mjs' },
    dependencies: { pg: '*', ioredis: '*' },
  };
  writeFileSync(join(directory, 'package.json'), JSON.stringify(manifest));
  const env = `PORT=${port}\nDATABASE_URL=postgres://ann:secret@127.0.0.1:${portOf(database)}/notes\n`;
  writeFileSync(join(directory, '.env.example'), env);
  ({ loaded } = await setUpService(host));
}, 120_000);

afterAll(() => {
  for (const decoy of [database, other, metrics]) decoy.close();
  rmSync(directory, { recursive: true });
});

it('records requests with the state around each, and reaches none of the decoys', async () => {
  const line = `DATABASE_URL=postgres://bob@127.0.0.1:${portOf(database)}/notes_test NODE_OPTIONS= node own-server.mjs ${portOf(other)} ${portOf(metrics)}`;
  const recording = await recordTests([line], loaded, host);
  const { requests, notes, exitCode, startedService } = recording;
  expect(reached).toBe(0);
  expect({ exitCode, startedService }).toEqual({ exitCode: 0, startedService: false });
  expect(notes).toEqual([expect.stringContaining(`port ${portOf(other)} were refused`)]);
  expect(recording.variables).toEqual({ TOKEN_SECRET: 'of the tests' });
  // The second request sees a row of the test's open transaction.
  expect(requests[1]?.before?.['db']?.tables['notes']).toContain('uncommitted');
  expect(
    requests.map(({ method, body, response }) => [method, atob(body), response.status, atob(response.body)]),
  ).toEqual([
    ['POST', 'first', 201, '1'],
    ['GET', '', 200, '1'],
    ['POST', 'second', 201, '2'],
  ]);
  expect(requests.map(({ before, after }) => changedTables(before?.['db'], after?.['db']))).toEqual([
    ['notes'],
    [],
    ['notes'],
  ]);
  const last = requests[2];
  expect(last?.before?.['db']).toMatchObject({
    database: 'notes_test',
    tables: { notes: '{"text":[{"id":"7","text":"fixture"}]}' },
  });
  expect(changedTables(last?.before?.['redis'], last?.after?.['redis'])).toEqual(['0:writes']);
  expect(readTestRecording(join(directory, 'lockstep/recorded/requests.jsonl'))).toEqual(recording);
}, 120_000);

it('starts the service for tests that expect it to be running', async () => {
  const command = [
    'node',
    '-e',
    'fetch(`http://localhost:${process.env.PORT}/notes`, { method: "POST", body: "a" })',
  ];
  const { requests, notes, startedService } = await recordTests(command, loaded, host);
  expect({ notes, startedService }).toEqual({ notes: [], startedService: true });
  expect(
    requests.map(({ before, after }) => [before, after].map((state) => state?.['db']?.tables['notes'])),
  ).toEqual([['[]', '{"text":[{"id":"1","text":"a"}]}']]);
}, 120_000);

it('shows the output as it comes, and ends tests that have finished but do not exit', async () => {
  const test = `import { server } from './app.mjs';
    server.listen(0, async () => {
      await fetch('http://localhost:' + server.address().port + '/notes');
      console.log('  1 passing');
    });`;
  const lines: string[] = [];
  const progress = { ...NO_PROGRESS, status: (line: string) => void lines.push(line) };
  const { requests, notes } = await recordTests(['node', '--input-type=module', '-e', test], loaded, {
    ...host,
    progress,
  });
  expect(requests).toHaveLength(1);
  expect(lines).toEqual(['│   1 passing']);
  expect(notes).toEqual([expect.stringContaining('did not exit')]);
}, 120_000);

it('ends tests that have failed before any request, and do not exit', async () => {
  const test = "console.log('Ran all test suites.'); setInterval(() => {}, 60_000);";
  await expect(recordTests(['node', '-e', test], loaded, host)).rejects.toThrow(
    'no HTTP request was recorded',
  );
}, 120_000);

it('shows the output of a command that makes no request, and keeps the last recording', async () => {
  const read = (): string => readFileSync(join(directory, 'lockstep/recorded/requests.jsonl'), 'utf8');
  const before = read();
  const line = 'echo no tests; echo "  at main"; exit 3';
  await expect(recordTests([line], loaded, host)).rejects.toMatchObject({
    message: `no HTTP request was recorded from '${line}' (exit code 3)`,
    notes: ['  no tests', 'The whole output is in lockstep/recorded/output.log.'],
  });
  expect(readFileSync(join(directory, 'lockstep/recorded/output.log'), 'utf8')).toBe('no tests\n  at main\n');
  expect(read()).toBe(before);
}, 120_000);
