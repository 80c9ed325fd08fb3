import fs from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { createRequire, register } from 'node:module';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { isMainThread, parentPort } from 'node:worker_threads';
import { sleep } from './clock.ts';
import { contexts, liveContext } from './context.ts';
import type { Dispatch } from './copy-server.ts';
import { holdInjection } from './held-responses.ts';
import { patch } from './patch.ts';
import type { AnyFunction } from './patch.ts';
import { MAX_RESPONSE_MS } from './requests.ts';
import type { Requests } from './requests.ts';

type Fetch = (request: Request) => Response | Promise<Response>;

/**
 * The expression by which patched sources reach the agent. Jest gives each test file its own globals, but they all
 * share the `URL` class.
 */
const HOOKS = "URL[Symbol.for('lockstep.in-place')]";

/** These libraries pass a request to an application without a socket, so their sources are changed as they are loaded. */
const SOURCE_PATCHES = {
  fastify: {
    file: /[\\/]light-my-request[\\/]index\.js$/,
    find: /$/,
    insert: `\nmodule.exports = module.exports.default = module.exports.inject = ${HOOKS}?.inject(module.exports) ?? module.exports;`,
  },
  hapi: {
    file: /[\\/]@hapi[\\/]shot[\\/]lib[\\/]index\.js$/,
    find: /$/,
    insert: `\nexports.inject = ${HOOKS}?.inject(exports.inject) ?? exports.inject;`,
  },
  hono: {
    file: /[\\/]hono[\\/]dist[\\/](?:cjs[\\/])?hono-base\.js(?:\?|$)/,
    find: /return (this\.#?dispatch\(request, .*\));/,
    insert: `return (${HOOKS}?.fetch ?? ((given, next) => next(given)))(request, (request) => $1);`,
  },
};

/** Intercepts the `inject` of Fastify and hapi, and the `request` and `fetch` of Hono. */
export function installFrameworkHooks(requests: Requests): void {
  Reflect.set(URL, Symbol.for('lockstep.in-place'), {
    inject: (inject: AnyFunction) => interceptInject(requests, inject),
    fetch: (request: Request, fetch: Fetch) =>
      liveContext() === undefined ? interceptFetch(requests, request, fetch) : fetch(request),
  });
  // Both Node and Jest read CommonJS modules with this function.
  patch(fs, 'readFileSync', (_self, args, read) => {
    const content = read(...args);
    const [path] = args;
    const change = Object.values(SOURCE_PATCHES).find(
      ({ file }) => typeof path === 'string' && file.test(path),
    );
    if (change === undefined) return content;
    const source = String(content).replace(change.find, change.insert);
    return typeof content === 'string' ? source : Buffer.from(source);
  });
  // A hook for ES modules starts a thread, which loads the agent too, and has no parent port.
  if ((isMainThread || parentPort !== null) && isInstalled('hono')) registerHonoHook();
}

function isInstalled(name: string): boolean {
  const folders = createRequire(join(process.cwd(), 'index.js')).resolve.paths(name) ?? [];
  return folders.some((folder) => fs.existsSync(join(folder, name)));
}

function registerHonoHook(): void {
  const { file, find, insert } = SOURCE_PATCHES.hono;
  const hooks = `export async function load(url, context, next) {
    const loaded = await next(url, context);
    if (!${String(file)}.test(url) || !loaded.source) return loaded;
    return { ...loaded, source: Buffer.from(loaded.source).toString().replace(${String(find)}, ${JSON.stringify(insert)}) };
  }`;
  register(`data:text/javascript,${encodeURIComponent(hooks)}`);
}

/**
 * Wraps an `inject` function. Copies are sent to the same dispatch function as the original request, which preserves
 * options such as hapi's credentials.
 */
function interceptInject(requests: Requests, inject: AnyFunction): AnyFunction {
  return new Proxy(inject, {
    apply(_inject, _self, [dispatch, options, ...rest]: unknown[]) {
      // A streamed payload reaches the test before the response has ended.
      if (
        typeof dispatch !== 'function' ||
        Reflect.get(Object(options) as object, 'payloadAsStream') === true
      )
        return inject(dispatch, options, ...rest);
      const intercepted = new Proxy(dispatch, {
        apply: (_dispatch, _server, [request, response]: [IncomingMessage, ServerResponse]) =>
          requests.intercept(request, response, dispatch as Dispatch, holdInjection),
      });
      return inject(intercepted, options, ...rest);
    },
  });
}

async function interceptFetch(requests: Requests, request: Request, fetch: Fetch): Promise<Response> {
  const { method, url } = request;
  const { origin, pathname, search } = new URL(url);
  const headers = Object.fromEntries(request.headers);
  const body = Buffer.from(await request.clone().arrayBuffer()).toString('latin1');
  const application = {
    dispatch: dispatchToFetch(origin, fetch),
    remoteAddress: '127.0.0.1',
    isEncrypted: false,
  };
  let result: Response = Response.error();
  await requests.watch({ method, path: pathname + search }, async (context) => {
    result = await contexts.run(context ?? undefined, () => fetch(request));
    if (context === null) return null;
    const text = await Promise.race([
      result
        .clone()
        .text()
        .catch(() => null),
      sleep(MAX_RESPONSE_MS),
    ]);
    if (typeof text !== 'string') return null;
    return {
      request: { method, path: pathname + search, headers, body },
      status: result.status,
      body: text,
      application,
    };
  });
  return result;
}

function dispatchToFetch(origin: string, fetch: Fetch): Dispatch {
  return async (request, response) => {
    const { method = 'GET', url = '/', headersDistinct } = request;
    const headers = Object.entries(headersDistinct).flatMap(([name, values = []]) =>
      values.map((value): [string, string] => [name, value]),
    );
    const body = await buffer(request);
    try {
      const result = await fetch(
        new Request(origin + url, { method, headers, body: body.length === 0 ? null : body }),
      );
      const bytes = Buffer.from(await result.arrayBuffer());
      response.writeHead(result.status).end(bytes);
    } catch {
      // Hono's adapter for Node responds like this to an error that the application does not handle.
      response.writeHead(500).end();
    }
  };
}
