import { AsyncResource } from 'node:async_hooks';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { sleep } from './clock.ts';
import { contexts, liveContext } from './context.ts';
import type { Dispatch } from './copy-server.ts';
import { holdInjection } from './held-responses.ts';
import type { AnyFunction } from './patch.ts';
import { MAX_RESPONSE_MS } from './requests.ts';
import type { Requests } from './requests.ts';
import { watchRouter } from './route-patterns.ts';
import { patchLibraries } from './source-patches.ts';
import type { Fetch } from './source-patches.ts';
import { BOUND_CALLBACK, locateQuery } from './stacks.ts';
import { useStub } from './stubs.ts';

/**
 * Intercepts the `inject` of Fastify and hapi, and the `request` and `fetch` of Hono, and follows their routers. Returns
 * a function that tells whether such an `inject` has been loaded.
 */
export function installFrameworkHooks(requests: Requests): () => boolean {
  let hasInject = false;
  patchLibraries({
    inject(inject) {
      hasInject = true;
      return interceptInject(requests, inject);
    },
    fetch: (request, fetch) =>
      liveContext() === undefined ? interceptFetch(requests, request, fetch) : fetch(request),
    route: watchRouter,
    mount: (parent, path, child) => requests.routes.mount(parent, path, child),
    stub: useStub,
    query: locateQuery,
    bind: (callback) => AsyncResource.bind(callback, BOUND_CALLBACK),
  });
  return () => hasInject;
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
      // An injected request stays open after its body, and so must its copy: hapi 18 takes the `close` for an abort.
      const asInjected: Dispatch = (request, response) => {
        Reflect.set(Reflect.get(request, '_readableState') as object, 'autoDestroy', false);
        return (dispatch as Dispatch)(request, response);
      };
      const intercepted = new Proxy(dispatch, {
        apply: (_dispatch, _server, [request, response]: [IncomingMessage, ServerResponse]) =>
          requests.intercept(request, response, asInjected, holdInjection),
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
    if (typeof text !== 'string' && requests.experiments !== null) return null;
    return {
      request: { method, path: pathname + search, headers, body },
      status: result.status,
      responseHeaders: { ...Object.fromEntries(result.headers), 'set-cookie': result.headers.getSetCookie() },
      body: text ?? '',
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
