import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { logsOf } from '../../testing/logs-of.ts';

/** Runs `client`, and then logs whether one more request with these headers is served. */
const project = ({ options = '{}', client = '', headers = '{}' }) =>
  temporaryProject({
    'package.json': {},
    'app.js': `const http2 = require('http2');
      const server = http2.createServer(${options}).on('stream', (stream, { size = 0, cancel }) => {
        stream.on('error', () => {});
        if (cancel === undefined) stream.respond(), stream.end(Buffer.alloc(Number(size)));
      });
      server.listen(0, async () => {
        const session = http2.connect('http://127.0.0.1:' + server.address().port).on('error', () => {});
        const send = (headers) => session.request(headers).on('error', () => {});
        const many = (count) => Object.fromEntries(Array.from({ length: count }, (_, n) => ['h' + n, 'a']));
        const end = (text) => (console.log(text), process.exit());
        session.on('close', () => end('failed')).on('goaway', (code) => code && end('failed'));
        ${client};
        send(${headers}).on('response', () => end('served')).on('close', () => end('failed'));
      });`,
  });

const unread = (bytes: number) =>
  `await new Promise((done) => send({ size: ${bytes} }).on('response', done))`;
const cancelled = (count: number) => `await new Promise((done) => session.on('connect', done));
  for (let n = 0; n < ${count}; n += 100) await Promise.all(Array.from({ length: 100 }, async () => {
    const stream = send({ cancel: 1 });
    await new Promise((done) => session.ping(done) || setTimeout(done, 5));
    await new Promise((done) => stream.on('close', done).close(8));
  }))`;

const realOutput = (cwd: string) =>
  spawnSync(process.execPath, ['app.js'], { cwd, encoding: 'utf8' }).stdout.trim();

it.each([
  ['maxHeaderListPairs', { headers: 'many(130)' }],
  ['maxHeaderListPairs', { headers: 'many(20)', options: '{ maxHeaderListPairs: 10 }' }],
  ['maxSendHeaderBlockLength', { headers: "{ a: 'x'.repeat(70_000) }" }],
  ['maxSessionMemory', { client: unread(12e6) }],
  ['streamResetBurst', { client: cancelled(2000) }],
])('refuses a session that fails in Node because of %s', async (option, parts) => {
  const cwd = project(parts);
  expect(realOutput(cwd)).toBe('failed');
  await expect(logsOf('node app.js', { cwd })).rejects.toThrow(`beyond its ${option}`);
});

it.each([
  { headers: 'many(120)' },
  { headers: 'many(130)', options: '{ maxHeaderListPairs: 200 }' },
  { headers: "{ a: 'x'.repeat(60_000) }" },
  { client: unread(8e6) },
  { client: unread(12e6), options: '{ maxSessionMemory: 20 }' },
  { client: cancelled(900) },
])('serves a session within its limits, as Node does (%#)', async (parts) => {
  const cwd = project(parts);
  expect(realOutput(cwd)).toBe('served');
  expect(await logsOf('node app.js', { cwd })).toEqual(['served']);
});
