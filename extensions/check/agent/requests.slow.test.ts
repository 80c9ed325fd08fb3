import { once } from 'node:events';
import { connect } from 'node:net';
import { describe, expect, it } from 'vitest';
import { AgentProcess, COPY_ID } from '../in-place/testing/agent-process.ts';
import type { Tools } from '../in-place/testing/agent-tools.ts';
import { eventually } from '../in-place/testing/eventually.ts';
import type { Dispatch } from './copy-server.ts';

interface Injector {
  inject(dispatch: Dispatch, options: object): Promise<void>;
}
interface HonoModule {
  readonly Hono: new () => { fetch(request: Request): Promise<Response> };
}

/* These stubs have the lines of their libraries that the agent patches. */
const INJECT = `(dispatch) => new Promise((resolve) => {
  const request = Object.assign(new (require('node:stream').Readable)(), { method: 'PUT', url: '/items/7', headers: { a: 1, b: undefined, c: ['x'] } });
  const response = Object.assign(new (require('node:events'))(), { statusCode: 201, getHeaders: () => ({}), write() {}, end(body) { this.write(body); this.emit('finish'); } });
  dispatch(request, response.once('finish', resolve));
})`;
const HONO = `class {
  fetch(request) {
    return this.#dispatch(request, request.method);
  }
  async #dispatch(request) {
    const [c, matchResult] = [{ req: { routeIndex: 0 } }, [[[[null, { path: '/:name' }]]]]];
    if (matchResult[0].length === 1) if (request.url.endsWith('fail')) throw new Error();
    if (request.url.endsWith('outer')) return this.fetch(new Request('http://app.invalid/inner'));
    return Response.json([request.url, (await request.text()).length > 0]);
  }
}`;
const ROUTERS = {
  'fastify/lib/route.js':
    "const context = { Request: Object, config: { url: '/:name' } }; const request = new context.Request();",
  '@hapi/hapi/lib/request.js': "let req, res; this.raw = { req, res }; this.route = { path: '/{name}' };",
  'koa/lib/application.js': "const context = {}; context.originalUrl = ''; context._matchedRoute = '/:name';",
};
const QUEUES = {
  'pg/lib/query.js':
    'module.exports = (config) => { this.submit = config; this.text = config.text; return this.submit; };',
  'pg-pool/index.js': 'module.exports = (callback) => this.callback = callback;',
  'bluebird/js/release/promise.js':
    'module.exports = (didFulfill, didReject) => { var haveInternalData = 0; return didFulfill; };',
};
const PACKAGES = {
  ...ROUTERS,
  ...QUEUES,
  'light-my-request/index.js': `module.exports = ${INJECT};`,
  '@hapi/shot/lib/index.js': `exports.inject = ${INJECT};`,
  'hono/dist/cjs/hono-base.js': `exports.Hono = ${HONO};`,
  'hono/dist/cjs/package.json': '{}',
  'hono/dist/hono-base.js': `export const Hono = ${HONO};`,
  'hono/dist/package.json': '{ "type": "module" }',
  'hono/esm.js': "module.exports = import('./dist/hono-base.js');",
  'mocha/lib/suite.js': 'const bail = true; this._bail = bail;',
};
const tests = new AgentProcess({
  files: Object.fromEntries(Object.entries(PACKAGES).map(([path, code]) => [`node_modules/${path}`, code])),
});

const rawRequest = (code: unknown): string => {
  const body = JSON.stringify({ code: String(code), args: [] });
  return `POST /run?a HTTP/1.0\r\nx-user: ann\r\ncontent-length: ${body.length}\r\n\r\n${body}`;
};

describe('a request over HTTP', () => {
  it('is reported whole, and its response is held until the hub releases it', async () => {
    const request = rawRequest(({ response, kept }: Tools) => {
      kept.socket = response.socket;
      response.writeHead(201).write('c3a4', 'hex');
      response.end(Buffer.from('b'));
    });
    let [received, early] = ['', null];
    tests.whileHeld = async () => {
      await tests.run(({ kept }: Tools) => kept.socket.emit('timeout'));
      early = received;
    };
    const client = connect(tests.port, '127.0.0.1').on('data', (data) => (received += String(data)));
    client.write(request);
    await once(client, 'close');
    expect(early).toBe('');
    expect(received).toMatch(/^HTTP\/1.1 201 .*äb$/s);
    expect(tests.exchanges).toMatchObject([
      {
        request: {
          method: 'POST',
          path: '/run?a',
          headers: { 'x-user': 'ann' },
          body: request.split('\r\n').at(-1),
        },
        status: 201,
        body: 'äb',
        pattern: null,
      },
    ]);
  });

  it('cannot be copied if it is unwatched, or its response is a stream', async () => {
    expect(await tests.send(tests.port, '/unwatched', () => 'served')).toBe('served');
    const client = connect(tests.port, '127.0.0.1');
    client.write(rawRequest(({ response }: Tools) => response.write('event')));
    expect(String(await once(client, 'data'))).toContain('event');
    client.destroy();
    expect(tests.exchanges).toEqual([null, null]);
  });

  it("has copies that need the token, show no mark, and end with the service's pause", async () => {
    await tests.request(() => null);
    const inspect = ({ request }: Tools) => ({
      address: request.socket.remoteAddress,
      isEncrypted: 'encrypted' in request.socket,
      showsMark: JSON.stringify([request.headers, request.rawHeaders, request.headersDistinct]).includes(
        'lockstep',
      ),
    });
    const copy = (mark: object) => tests.send(tests.exchanges[0].copyPort, '/', inspect, [], mark);
    await tests.paused('service', async () => {
      expect({
        unmarked: await copy({}),
        otherClient: await copy({ client: '127.1.2.3', request: 3 }),
        wrongToken: await copy({ token: 'other', request: 4 }),
      }).toEqual({
        unmarked: { address: '127.0.0.1', isEncrypted: false, showsMark: false },
        otherClient: { address: '127.1.2.3', isEncrypted: false, showsMark: false },
        wrongToken: 0,
      });
      expect({
        copy: await tests.agent.call('hasReceived', COPY_ID),
        withWrongToken: await tests.agent.call('hasReceived', 4),
      }).toEqual({ copy: true, withWrongToken: false });
    });
    expect(await copy({})).toBe(0);
    expect(tests.reports).toEqual([]);
  });
});

describe('the patches of libraries', () => {
  it.each(['light-my-request', '@hapi/shot/lib'])(
    'hold a request that %s injects, unless its payload is a stream',
    async (name) => {
      const held: unknown[] = [];
      const hasResponse = () => tests.run(({ kept }: Tools) => kept.hasResponse);
      const inject = ({ require, kept }: Tools, library: string, options: object) => {
        kept.hasResponse = false;
        void require<Injector>(library)
          .inject((_request, response) => response.end('done'), options)
          .then(() => (kept.hasResponse = true));
      };
      await tests.run(inject, name, { payloadAsStream: true });
      const injected = tests.run(inject, name, {});
      tests.whileHeld = async () => void held.push(await injected.then(hasResponse));
      await eventually(() => held.length > 0);
      await eventually(hasResponse);
      expect(held).toEqual([false]);
      expect(tests.exchanges).toEqual([
        expect.objectContaining({
          request: { method: 'PUT', path: '/items/7', headers: { a: '1', c: ['x'] }, body: '' },
          status: 201,
          body: 'done',
        }),
      ]);
    },
  );

  it('keep the copy of an injected request open after its body', async () => {
    await tests.run(({ require }: Tools) =>
      require<Injector>('@hapi/shot/lib').inject((request, response) => {
        const respond = () => response.end(JSON.stringify({ isClosed: request.closed }));
        if (request.method === 'PUT') respond();
        else request.resume().on('end', () => setImmediate(respond));
      }, {}),
    );
    expect(await tests.copy(() => null)).toEqual({ isClosed: false });
  });

  it.each(['hono/dist/cjs/hono-base.js', 'hono/esm.js'])('intercept the fetch of %s', async (file) => {
    const post = async ({ require }: Tools, library: string, path: string) => {
      const app = new (await require<Promise<HonoModule>>(library)).Hono();
      return (
        await app.fetch(new Request(`http://app.invalid${path}`, { method: 'POST', body: 'a' }))
      ).json();
    };
    for (const path of ['/unwatched', '/outer']) await tests.run(post, file, path);
    const body = JSON.stringify(await tests.run(post, file, '/items?a'));
    expect(tests.exchanges).toMatchObject([
      null,
      { request: { path: '/outer' } },
      { request: { path: '/items?a', body: 'a' }, status: 200, body, pattern: '/:name' },
    ]);
    expect({
      ofCopy: await tests.copy(() => null),
      ofFailure: await tests.send(tests.exchanges[2].copyPort, '/fail', () => null),
    }).toEqual({ ofCopy: ['http://app.invalid/run', true], ofFailure: 500 });
  });

  it.each(Object.keys(ROUTERS))('report the route from %s', async (file) => {
    await tests.request(({ require }: Tools, library: string) => void require(library), file);
    expect(tests.exchanges).toMatchObject([{ pattern: '/:name' }]);
  });

  it.each(Object.keys(QUEUES))('keep the context of a callback in %s', async (file) => {
    const contextOfCallback = ({ require }: Tools, library: string) => {
      const storage = new (require('node:async_hooks').AsyncLocalStorage)();
      return storage.run('caller', require<(callback: () => unknown) => () => unknown>(library), () =>
        storage.getStore(),
      )();
    };
    expect(await tests.run(contextOfCallback, file)).toBe('caller');
  });

  it('keep mocha from bailing out, also if its source is read as bytes', async () => {
    const read = ({ require }: Tools) =>
      require('node:fs').readFileSync(require.resolve('mocha/lib/suite.js'));
    expect(String(Buffer.from(((await tests.run(read)) as { data: number[] }).data))).toContain(
      '_bail = false',
    );
  });
});
