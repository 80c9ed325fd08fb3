import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { temporaryProject } from '../../programs/testing/temporary-project.ts';
import { preloadCode } from './preload.ts';
import { RequestCollector } from './request-collector.ts';

/** Runs a module in a real process that has loaded the recorder. */
async function recorded(test: string, { files = {}, options = [] as string[], usesHono = false } = {}) {
  const cwd = temporaryProject({ ...files, 'test.mjs': test });
  const collector = new RequestCollector(join(cwd, 'reports'), new Map());
  onTestFinished(() => collector.close());
  writeFileSync(join(cwd, 'recorder.cjs'), preloadCode(join(cwd, 'reports'), usesHono));
  const { stdout } = await promisify(execFile)(
    process.execPath,
    ['-r', './recorder.cjs', ...options, 'test.mjs'],
    { cwd },
  );
  const requests = (await collector.requests()).map(({ method, path, body, response }) => [
    `${method} ${path}`,
    atob(body),
    response.status,
    atob(response.body),
  ]);
  return { collector, requests, stdout };
}

it('records injected requests, and the variables of the context in which the tests run', async () => {
  const { requests, collector } = await recorded(`
    import { EventEmitter } from 'node:events';
    import { ServerResponse } from 'node:http';
    import { PassThrough, Readable } from 'node:stream';
    import vm from 'node:vm';
    function inject(url, isLikeHapi) {
      const request = Object.assign(new Readable({ read() {} }), { method: 'PUT', url });
      const socket = new PassThrough();
      const own = isLikeHapi ? Object.assign(new Readable({ read() {} }), { method: 'POST', url }) : request;
      new EventEmitter();
      const response = new ServerResponse(isLikeHapi ? { method: 'POST' } : request);
      response.assignSocket(socket);
      response.assignSocket(new PassThrough());
      for (const chunk of ['i', Buffer.from('n'), null]) own.push(chunk);
      return response;
    }
    process.env.OUTER = 'a';
    const pieces = inject('/pieces');
    pieces.statusCode = 201;
    pieces.write('6f', 'hex');
    pieces.write('u', () => {});
    pieces.write(Buffer.from('t'));
    pieces.end(() => {});
    vm.createContext({ process: { env: { INNER: 'b' } } });
    vm.createContext({});
    inject('/complete').setHeader('content-length', 2).write('ok');
    inject('/unfinished').setHeader('content-length', 3).write('ok');
    inject('*').end();
    inject('/hapi', true).end('x'.repeat(70_000));`);
  expect(requests).toEqual([
    ['PUT /pieces', 'in', 201, 'out'],
    ['PUT /complete', 'in', 200, 'ok'],
    ['POST /hapi', 'in', 200, 'x'.repeat(65_536)],
  ]);
  expect(collector.variables).toMatchObject({ OUTER: 'a', INNER: 'b' });
});

it("records Hono's app.request, whether Hono is imported or required", async () => {
  const hono =
    'class { constructor(fetch) { this.fetch = fetch } request(...args) { return this.fetch(new Request(...args)) } }';
  const files = {
    'hono/package.json': { type: 'module' },
    'hono/dist/hono-base.js': `export default ${hono}`,
    'hono/dist/cjs/package.json': {},
    'hono/dist/cjs/hono-base.js': `module.exports = ${hono}`,
    'other/hono-base.js': `module.exports = ${hono}`,
  };
  const { requests, stdout } = await recorded(
    `
    import { createRequire } from 'node:module';
    import Imported from './hono/dist/hono-base.js';
    const require = createRequire(import.meta.url);
    const [Required, Other] = ['./hono/dist/cjs/hono-base.js', './other/hono-base.js'].map(require);
    const echo = async (request) => Response.json(await request.text(), { status: 201 });
    const response = await new Imported(echo).request('http://app/json?a=1', { method: 'POST', body: 'in' });
    await new Required(() => new Response(new ReadableStream())).request('http://app/stream');
    await new Other(echo).request('http://app/other');
    console.log(await response.json(), typeof require('fs').readFileSync('other/hono-base.js'));`,
    { files, usesHono: true },
  );
  expect(requests).toEqual([
    ['POST /json?a=1', 'in', 201, '"in"'],
    ['GET /stream', '', 200, ''],
  ]);
  expect(stdout).toBe('in object\n');
});

it('lists the env files that are loaded, and shows one idle processor', async () => {
  const envFiles = ['first', 'second', '.env', 'third', 'test.env', '.env.test.local'];
  const others = ['.env.js', '.env.mts', '.env.json', '.environment'];
  const { collector, stdout } = await recorded(
    `
    import fs from 'node:fs';
    import os from 'node:os';
    import hooks from 'node:perf_hooks';
    process.loadEnvFile();
    process.loadEnvFile('third');
    for (const file of ${JSON.stringify([...envFiles, ...others])}) fs.readFileSync(new URL(file, import.meta.url));
    const delay = hooks.monitorEventLoopDelay();
    console.log('%j', [os.cpus().length, performance.eventLoopUtilization().utilization, delay.enable(), delay.max, delay.disable()]);`,
    {
      files: Object.fromEntries([...envFiles, ...others].map((name) => [name, 'A=1'])),
      options: ['--env-file=first', '--env-file', 'second'],
    },
  );
  expect(collector.envFiles.map((path) => basename(path))).toEqual(envFiles);
  expect(JSON.parse(stdout)).toEqual([1, 0, true, 1, true]);
});
