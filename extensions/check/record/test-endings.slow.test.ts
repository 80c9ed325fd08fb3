import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import type { Host } from '../../../runner/host/host.ts';
import { NO_PROGRESS } from '../../../runner/host/progress.ts';
import { loadChecked } from '../search/check-threads.ts';
import { recordTests } from './record-tests.ts';
import { writeTestRecording } from './recording-file.ts';

/** Defines `send(...paths)`, which sends requests that are all in progress at once. */
const INJECT = `globalThis.send = async (...paths) => {
  const open = [];
  const server = require('http').createServer((_request, response) => {
    if (open.push(response) === paths.length) for (const each of open) each.end();
  });
  await require('events').once(server.listen(0, '127.0.0.1').unref(), 'listening');
  const options = { host: '127.0.0.1', port: server.address().port, agent: false };
  await Promise.all(paths.map((path) => new Promise((done) => require('http').get({ ...options, path }, (response) => done(response.resume())))));
};`;

/** A service without databases. The user presses Ctrl-C when the tests print `waiting`. */
async function project(entry = './server.cjs') {
  const directory = temporaryProject({
    'package.json': {},
    'inject.cjs': INJECT,
    [entry]: 'console.log(process.argv.at(-1), process.env.NODE_ENV); process.exitCode = 4;',
    '.env.example': 'KEY=example\nNODE_ENV=staging',
    '.env.test': 'KEY=test',
    '.env': 'KEY=private',
    'system.ts': `import { defineSystem, program } from 'lockstep';
      export default defineSystem({ nodes: { app: program('${entry}', { envFile: '.env.example', args: ['an argument'] }) } });`,
  });
  let pressCtrlC = (): void => {};
  const progress = { ...NO_PROGRESS, status: (line: string) => void (line === '│ waiting' && pressCtrlC()) };
  const host = { directory, progress, onInterrupt: (stop) => ((pressCtrlC = stop), () => {}) } as Host;
  const loaded = await loadChecked('./system.ts', host);
  const run = (command: string[]) => recordTests(command, loaded, host);
  return {
    run,
    record: (code: string) => run(['node', '-r', './inject.cjs', '-e', code]),
    file: join(directory, 'recorded/requests.jsonl'),
  };
}

it.each([
  ['.env.test', 0, '/test'],
  ['.env', 0, '/example'],
  ['.env', 1, '/private'],
])('gives tests that load %s and exit with %i the value in %s', async (file, code, path) => {
  const { record } = await project();
  const { requests, cutShort, notes } = await record(`
    process.loadEnvFile('${file}');
    if (process.env.NODE_ENV !== 'staging') send('/' + process.env.KEY);
    process.exitCode = ${code};`);
  expect({ requests, cutShort, notes }).toMatchObject({
    requests: [{ path }],
    cutShort: undefined,
    notes: code === 0 ? [] : [expect.stringContaining('The tests failed (exit code 1)')],
  });
});

it('keeps the requests of interrupted tests, unless they would replace a recording', async () => {
  const { record, file } = await project();
  const interrupted = (code: string) =>
    record(`Promise.resolve(${code}).then(() => console.log('waiting')); setInterval(() => {}, 1000)`).catch(
      (error: unknown) => error,
    );
  expect(await interrupted('')).toMatchObject({ kind: 'interrupted', notes: [] });
  expect(existsSync(file)).toBe(false);
  expect(await interrupted(`send('/a', '/b')`)).toMatchObject({
    kind: 'interrupted',
    notes: [expect.stringContaining('The 2 requests so far')],
  });
  const saved = readFileSync(file, 'utf8');
  expect(saved).toMatch(/"exitCode":null.*2 requests overlapped/);
  expect(await interrupted(`send('/c')`)).toMatchObject({ kind: 'interrupted', notes: [] });
  expect(readFileSync(file, 'utf8')).toBe(saved);
});

it.each(['./server.cjs', './server.ts'])(
  'starts %s at once for the command that needed it before, and reports its exit',
  async (entry) => {
    const { run, file } = await project(entry);
    writeTestRecording(file, {
      command: ['true'],
      exitCode: 0,
      startedService: true,
      notes: [],
      requests: [],
    });
    await expect(run(['true'])).rejects.toMatchObject({
      message: `'${entry}' did not listen on a port before it ended (exit code 4)`,
      notes: ['  an argument staging'],
    });
    await expect(run(['false'])).rejects.toThrow('no HTTP request was recorded');
  },
);
