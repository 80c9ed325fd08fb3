import { Server as HttpServer } from 'node:http';
import type { IncomingHttpHeaders, IncomingMessage, ServerResponse } from 'node:http';
import { Server as HttpsServer } from 'node:https';
import type { Exchange, HubApi, RequestLine } from './messages/messages.ts';
import { CONTEXT_HEADER } from './agent.ts';
import { sleep } from './clock.ts';
import { contexts, liveContext, newContext } from './context.ts';
import type { RequestContext } from './context.ts';
import { dispatchIn, intercepted, takeHeader } from './copy-server.ts';
import type { Application, CopyServer, Dispatch } from './copy-server.ts';
import { markEndHooks } from './end-hooks.ts';
import { collectBody, holdInSocket } from './held-responses.ts';
import type { Hold } from './held-responses.ts';
import { bytesOf, patch } from './patch.ts';
import type { PendingWork } from './pending-work.ts';
import { RegisteredRoutes } from './registered-routes.ts';
import { patternOf, watchExpress } from './route-patterns.ts';

/** A response that has begun, and has not ended after this time, is a stream that the test may be reading. */
export const MAX_RESPONSE_MS = 300;

/**
 * A completed request of the tests, with its response and its application. It is null if the request cannot be copied.
 */
export type Completion =
  | (Pick<Exchange, 'request' | 'status' | 'responseHeaders' | 'body'> & {
      readonly application: Application;
    })
  | null;

/** Reports the requests of the tests to the hub, and holds their responses while it reads the data or experiments. */
export class Requests {
  /** The parts of the agent that experiments need. A recording has none, and so can also wait for the end of a stream. */
  readonly experiments: { readonly copies: CopyServer; readonly work: PendingWork } | null;
  readonly routes = new RegisteredRoutes();
  private readonly hub: Pick<HubApi, 'begin' | 'end'>;

  constructor(hub: Requests['hub'], experiments: Requests['experiments'] = null) {
    this.hub = hub;
    this.experiments = experiments;
  }

  install(): void {
    for (const { prototype } of [HttpServer, HttpsServer])
      patch(prototype, 'emit', (_server, args, emit) => {
        const [event, request, response] = args as [string, IncomingMessage, ServerResponse];
        if (event !== 'request' || intercepted.has(request)) return emit(...args);
        const dispatch: Dispatch = (...pair) => emit('request', ...pair);
        // A connection may have been opened, or the server started, by an earlier request.
        contexts.run(undefined, () => this.intercept(request, response, dispatch, holdInSocket));
        return true;
      });
  }

  /** Intercepts a request before it reaches an application, so that its response can be held. */
  intercept(request: IncomingMessage, response: ServerResponse, dispatch: Dispatch, hold: Hold): void {
    intercepted.add(request);
    const [callerId, callerKind] = takeHeader(request, CONTEXT_HEADER)?.split(' ') ?? [];
    const caller =
      callerId === undefined ? liveContext() : newContext(Number(callerId), callerKind === 'copy');
    if (caller !== undefined) {
      if (callerId !== undefined) response.once('close', () => (caller.isOver = true));
      dispatchIn(caller, request, () => dispatch(request, response));
      return;
    }
    const { method = 'GET', url: path = '/', socket } = request;
    const sent = collectRequest(request);
    const application = {
      dispatch,
      remoteAddress: socket?.remoteAddress,
      isEncrypted: 'encrypted' in Object(socket),
    };
    let releaseOnce: (() => void) | null = null;
    const release = (): void => {
      releaseOnce?.();
      releaseOnce = null;
    };
    const run = (context: RequestContext | null): Promise<Completion> =>
      new Promise((resolve) => {
        if (context === null) {
          response.once('finish', () => resolve(null)).once('close', () => resolve(null));
          dispatch(request, response);
          return;
        }
        releaseOnce = hold(response);
        const onStream = (): void => {
          if (this.experiments !== null) resolve(null);
          else if (!response.writableEnded) release();
        };
        let timeout: Promise<void> | null = null;
        const body = collectBody(response, () => void (timeout ??= sleep(MAX_RESPONSE_MS).then(onStream)));
        response.once('close', () => resolve(null));
        response.once('finish', () => {
          resolve({
            request: sent(),
            status: response.statusCode,
            responseHeaders: response.getHeaders(),
            body: body(),
            application,
          });
        });
        dispatchIn(context, request, () => {
          watchExpress(request);
          markEndHooks(response, context);
          dispatch(request, response);
        });
      });
    void this.watch({ method, path }, run).then(release);
  }

  /** Lets a request run when the hub is ready, and resolves when its response may be released. A watched request gets a context. */
  async watch(
    line: RequestLine,
    run: (context: RequestContext | null) => Promise<Completion>,
  ): Promise<void> {
    const { copies, work } = this.experiments ?? {};
    const { id, isWatched } = await this.hub.begin(line);
    const context = newContext(id, false, `${line.method} ${line.path}`);
    let exchange: Exchange | null = null;
    if (isWatched) work?.start();
    try {
      const completion = await run(isWatched ? context : null);
      if (completion === null) return;
      const { application, ...rest } = completion;
      const matches = context.routers.map((match) => match());
      const [pattern = null] = matches.flatMap((match) => patternOf(line.path, match) ?? []);
      exchange = {
        ...rest,
        pattern,
        registered: matches.flatMap((match) => this.routes.take(match.application)),
        copyPort: (await copies?.listen(application)) ?? 0,
        foreignServer: context.foreignServer,
      };
    } finally {
      await this.hub.end({ id, exchange });
      context.isOver = true;
      if (isWatched) work?.stop();
    }
  }
}

/** Returns a function that gives a request as it has arrived, with as much of its body as has been received. */
export function collectRequest(request: IncomingMessage): () => Exchange['request'] {
  const { method = 'GET', url: path = '/' } = request;
  const headers = definedHeaders(request.headers);
  const received: Buffer[] = [];
  patch(request, 'push', (_self, args, push) => {
    received.push(bytesOf(args));
    return push(...args);
  });
  return () => ({ method, path, headers, body: Buffer.concat(received).toString('latin1') });
}

function definedHeaders(headers: IncomingHttpHeaders = {}): Exchange['request']['headers'] {
  return Object.fromEntries(
    Object.entries(headers).flatMap(([name, value]) =>
      value === undefined ? [] : [[name, Array.isArray(value) ? value : String(value)]],
    ),
  );
}
