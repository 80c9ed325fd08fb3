import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { REAL_MACHINE, openGateway } from '../../programs/api/sandbox.ts';
import { temporaryProject } from '../../../platform/testing/temporary-project.ts';
import { eventually } from '../in-place/testing/eventually.ts';
import { RequestCollector } from '../record/request-collector.ts';
import { bundleAgent } from './bundle-agent.ts';

/** Runs a module in a real process that has loaded the recorder. */
async function recorded(test: string, { files = {}, options = [] as string[] } = {}) {
  const cwd = temporaryProject({ ...files, 'test.mjs': test, 'env-files.txt': '' });
  const collector = new RequestCollector(new Map());
  const hub = await openGateway(REAL_MACHINE, cwd, (agent) => collector.accept(agent));
  onTestFinished(() => hub.close());
  const envFileList = join(cwd, 'env-files.txt');
  writeFileSync(
    join(cwd, 'agent.cjs'),
    await bundleAgent('start-recorder', {
      hubPort: hub.port,
      envFileList,
      fileList: join(cwd, 'none'),
      observesStart: false,
    }),
  );
  const { stdout } = await promisify(execFile)(
    process.execPath,
    ['-r', './agent.cjs', ...options, 'test.mjs'],
    { cwd },
  );
  const all = await collector.requests();
  const requests = all.map(({ method, path, body, response }) => ({
    line: `${method} ${path}`,
    sent: atob(body),
    status: response.status,
    received: atob(response.body),
  }));
  const envFiles = [...new Set(readFileSync(envFileList, 'utf8').match(/.+/g))];
  return { collector, all, requests, envFiles, stdout };
}

it('records requests, also with a streamed response, and the variables of the context in which the tests run', async () => {
  const { all, requests, collector } = await recorded(`
    import { once } from 'node:events';
    import { createServer } from 'node:http';
    import { text } from 'node:stream/consumers';
    import vm from 'node:vm';
    let stream;
    const server = createServer(async (request, response) => {
      await text(request);
      response.setHeader('set-cookie', 'a=1').writeHead(201).write('6f', 'hex');
      if (request.url === '/stream') stream = response;
      else response.end(request.url === '/long' ? 'x'.repeat(70_000) : 'ut');
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const post = (path) => fetch('http://127.0.0.1:' + server.address().port + path, { method: 'POST', body: 'in' });
    process.env.OUTER = 'a';
    await post('/pieces');
    const context = vm.createContext({ process: { env: { INNER: 'b' } } });
    vm.createContext({});
    await (await post('/long')).text();
    const begun = await post('/stream');
    stream.end('k');
    await begun.text();
    server.close().closeAllConnections();`);
  expect(requests).toEqual([
    { line: 'POST /pieces', sent: 'in', status: 201, received: 'out' },
    { line: 'POST /long', sent: 'in', status: 201, received: 'o'.padEnd(65_536, 'x') },
    { line: 'POST /stream', sent: 'in', status: 201, received: 'ok' },
  ]);
  expect(all[0].response.headers).toEqual({ 'set-cookie': 'a=1' });
  expect(collector.variables).toMatchObject({ OUTER: 'a', INNER: 'b' });
});

const INJECTOR = `
    import { once } from 'node:events';
    import { ServerResponse, createServer } from 'node:http';
    import { PassThrough, Readable } from 'node:stream';
    import { text } from 'node:stream/consumers';
    const echo = async (request, response) => response.writeHead(201).end(await text(request));
    async function inject(url, application) {
      const socket = new PassThrough();
      const request = Object.assign(Readable.from([Buffer.from('in')]), { method: 'PUT', url });
      const response = new ServerResponse(url === '/server' ? request : { method: 'PUT' });
      response.assignSocket(socket);
      application(request, response);
      await once(response, 'finish');
    }`;

it('reports a request of an unknown injector that it cannot record', async () => {
  const { collector } = await recorded(`${INJECTOR}
    process.execPath = './missing';
    await inject('/lost', echo);`);
  await eventually(() => collector.losses.length > 0);
  expect(collector.losses).toEqual(['PUT /lost (spawnSync ./missing ENOENT)']);
});

it('records the requests of a known injector whose module was not patched', async () => {
  const { requests } = await recorded(`${INJECTOR}
    ServerResponse.prototype._shot = {};
    await inject('/function', echo);`);
  expect(requests).toMatchObject([{ line: 'PUT /function' }]);
});

it("reports a server's request that bypasses it, and one that gets no response", async () => {
  const { collector } = await recorded(`
    import { once } from 'node:events';
    import { createServer, request } from 'node:http';
    const server = createServer(({ socket }) => socket.destroy());
    server.on('checkContinue', (_request, response) => response.end());
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const post = (path, headers) =>
      request({ host: '127.0.0.1', port: server.address().port, method: 'POST', path, headers, agent: false }).end();
    await once(post('/expects', { expect: '100-continue' }), 'response');
    await once(post('/closed'), 'error');
    server.close().closeAllConnections();`);
  await eventually(() => collector.losses.length === 2);
  expect(collector.losses).toEqual([
    'POST /expects (it reached its handler in a way that Lockstep does not intercept)',
    'POST /closed (its connection was closed before the response had ended)',
  ]);
});

it('records the requests of an unknown injector, once each', async () => {
  const { requests } = await recorded(`${INJECTOR}
    await inject('/function', echo);
    await inject('/server', (...pair) => createServer(echo).emit('request', ...pair));`);
  expect(requests).toEqual([
    { line: 'PUT /function', sent: 'in', status: 201, received: 'in' },
    { line: 'PUT /server', sent: 'in', status: 201, received: 'in' },
  ]);
});

it("records Hono's requests, also if a response never ends", async () => {
  const hono = `module.exports = class {
    constructor(dispatch) { this.dispatch = dispatch; }
    fetch(request) { return this.dispatch(request, {}); }
  }`;
  const { requests, stdout } = await recorded(
    `
    import { createRequire } from 'node:module';
    const Hono = createRequire(import.meta.url)('./hono/dist/cjs/hono-base.js');
    const echo = async (request) => Response.json(await request.text(), { status: 201 });
    const response = await new Hono(echo).fetch(new Request('http://app/json?a=1', { method: 'POST', body: 'in' }));
    await new Hono(() => new Response(new ReadableStream())).fetch(new Request('http://app/stream'));
    console.log(await response.json());`,
    { files: { 'hono/dist/cjs/hono-base.js': hono } },
  );
  expect(requests).toEqual([
    { line: 'POST /json?a=1', sent: 'in', status: 201, received: '"in"' },
    { line: 'GET /stream', sent: '', status: 200, received: '' },
  ]);
  expect(stdout).toBe('in\n');
});

it('lists the env files that are loaded, and shows one processor', async () => {
  const envFiles = ['first', 'second', '.env', 'third', 'test.env', '.env.test.local'];
  const others = ['.env.js', '.env.mts', '.env.json', '.environment'];
  const { envFiles: listed, stdout } = await recorded(
    `
    import fs from 'node:fs';
    import os from 'node:os';
    process.loadEnvFile();
    process.loadEnvFile('third');
    for (const file of ${JSON.stringify([...envFiles, ...others])}) fs.readFileSync(new URL(file, import.meta.url));
    console.log(os.cpus().length);`,
    {
      files: Object.fromEntries([...envFiles, ...others].map((name) => [name, 'A=1'])),
      options: ['--env-file=first', '--env-file', 'second'],
    },
  );
  expect(listed.map((path) => basename(path))).toEqual(envFiles);
  expect(stdout).toBe('1\n');
});
