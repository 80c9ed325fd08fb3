import { createServer } from 'node:http';
import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { COPY_HEADER } from './messages/messages.ts';
import type { CopyMark } from './messages/messages.ts';
import { contexts, newContext } from './context.ts';
import type { RequestContext } from './context.ts';
import { markEndHooks } from './end-hooks.ts';
import { patch } from './patch.ts';

/** Hands a request to an application. */
export type Dispatch = (request: IncomingMessage, response: ServerResponse) => unknown;

/** The application that has received a request of the tests, with the properties of that request's connection. */
export interface Application {
  readonly dispatch: Dispatch;
  readonly remoteAddress: string | undefined;
  readonly isEncrypted: boolean;
}

/** The header limit is generous, because the user's server may accept longer tokens than Node does by default. */
const MAX_HEADER_BYTES = 1 << 20;

/** Removes a header from a request, and returns its value. */
export function takeHeader(request: IncomingMessage, name: string): string | undefined {
  const value = request.headers[name];
  if (typeof value !== 'string') return undefined;
  delete request.headers[name];
  // Node derives this from the raw headers on first use, and expects their original number.
  Reflect.deleteProperty(Object(request.headersDistinct) as object, name);
  const at = request.rawHeaders.indexOf(name);
  if (at >= 0) request.rawHeaders.splice(at, 2);
  return value;
}

/**
 * The requests that have been intercepted. A request that one server passes on to another must not be intercepted
 * twice.
 */
export const intercepted = new WeakSet<IncomingMessage>();

/**
 * Dispatches a request in a context. The events of its body are emitted by the HTTP parser, so they are bound to the
 * context too.
 */
export function dispatchIn(context: RequestContext, request: IncomingMessage, dispatch: () => unknown): void {
  patch(request, 'emit', (_self, args, emit) => contexts.run(context, () => emit(...args)));
  contexts.run(context, dispatch);
}

/** Receives the copies of requests from the hub, and passes them to the application whose response is being held. */
export class CopyServer {
  private application: Application | null = null;
  private readonly token: string;
  private port: Promise<number> | null = null;
  private readonly served = new Set<RequestContext>();

  constructor(token: string) {
    this.token = token;
  }

  /** Passes copies to an application from now on. Starts the server on the first call, and returns its loopback port. */
  listen(application: Application): Promise<number> {
    this.application = application;
    this.port ??= new Promise((resolve) => {
      const server: Server = createServer({ maxHeaderSize: MAX_HEADER_BYTES, requireHostHeader: false });
      // As an own property, this hides the server from the agent's patches.
      Reflect.set(server, 'emit', (event: string, ...args: [IncomingMessage, ServerResponse]) => {
        if (event === 'listening') resolve((server.address() as AddressInfo).port);
        if (event === 'request') this.serve(...args);
        else for (const listener of server.rawListeners(event)) Reflect.apply(listener, server, args);
        return true;
      });
      contexts.run(undefined, () => server.listen(0, '127.0.0.1').unref());
    });
    return this.port;
  }

  /** Whether the copy with this request id has arrived. */
  hasReceived(request: number): boolean {
    return [...this.served].some(({ id }) => id === request);
  }

  /** Stops accepting copies, and marks the contexts of the served ones as finished. */
  clear(): void {
    this.application = null;
    for (const context of this.served) context.isOver = true;
    this.served.clear();
  }

  private serve(request: IncomingMessage, response: ServerResponse): void {
    const { application } = this;
    const header = takeHeader(request, COPY_HEADER);
    if (application === null || header?.includes(this.token) !== true) {
      request.destroy();
      return;
    }
    const mark = JSON.parse(header) as CopyMark;
    Object.defineProperty(request.socket, 'remoteAddress', {
      value: mark.client ?? application.remoteAddress,
    });
    if (application.isEncrypted) Reflect.set(request.socket, 'encrypted', true);
    const context = newContext(mark.request, true, `${request.method} ${request.url}`);
    this.served.add(context);
    intercepted.add(request);
    markEndHooks(response, context);
    dispatchIn(context, request, () => application.dispatch(request, response));
  }
}
