import { once } from 'node:events';
import { createServer } from 'node:https';
import type { Server } from 'node:https';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import type { SecureContextOptions, TLSSocket } from 'node:tls';
import { Authenticator } from '../identity/authenticator.ts';
import type { Caller } from '../identity/authenticator.ts';
import type { LoadedIdentity } from '../identity/identity-files.ts';

/** A network address, as a host and a TCP port. */
export interface HostAndPort {
  readonly host: string;
  readonly port: number;
}

/** The response that a {@link WebHandler} returns. */
export interface WebResponse {
  readonly status: number;
  readonly headers?: Readonly<Record<string, string>>;
  /** The JSON body, if the response has one. */
  readonly json?: string;
  /** A body of another content type, used instead of `json`. */
  readonly plain?: { readonly type: string; readonly text: string | Buffer };
}

/** Handles an HTTP request. It may never resolve, and `closed` is aborted when the client disconnects. */
export type WebHandler = (
  request: IncomingMessage,
  closed: AbortSignal,
  caller: Caller,
) => Promise<WebResponse>;

/**
 * The timeout for receiving a request's headers, in milliseconds. `REQUEST_MS` is the timeout for the whole
 * request.
 */
const HEAD_MS = 5_000;
const REQUEST_MS = 10_000;

/** The maximum number of open client connections. Further ones are refused. */
const MAX_CONNECTIONS = 1_000;

/** An HTTPS listener for clients. A client certificate is optional, so the handler must check its caller. */
export class WebServer {
  private readonly server: Server;
  private readonly sockets = new Set<Socket>();
  private authenticator: Authenticator;

  private constructor(server: Server, ca: string, handler: WebHandler) {
    this.server = server;
    this.authenticator = new Authenticator(ca);
    server.on('request', (request, response) => {
      void respond(response, async (closed) =>
        handler(request, closed, this.authenticator.callerOf(request.socket as TLSSocket)),
      );
    });
    server.on('connection', (socket: Socket) => {
      this.sockets.add(socket);
      socket.on('close', () => this.sockets.delete(socket));
    });
  }

  /** Starts a server that listens at the address. Rejects if the address is in use. */
  static async listen(
    { host, port }: HostAndPort,
    identity: Pick<LoadedIdentity, 'server' | 'ca'>,
    handler: WebHandler,
  ): Promise<WebServer> {
    const limits = { headersTimeout: HEAD_MS, requestTimeout: REQUEST_MS, maxHeaderSize: 8 * 1024 };
    const clients = { requestCert: true, rejectUnauthorized: false };
    const server = createServer({ ...contextOf(identity), ...clients, ...limits });
    server.maxConnections = MAX_CONNECTIONS;
    const web = new WebServer(server, identity.ca, handler);
    server.listen(port, host);
    await once(server, 'listening');
    return web;
  }

  /** The port at which the server listens. */
  get port(): number {
    const address = this.server.address();
    return typeof address === 'object' && address !== null ? address.port : 0;
  }

  /**
   * Switches to a new identity for future connections. If `isTrustReduced`, the existing connections are
   * closed.
   */
  renew(identity: LoadedIdentity, isTrustReduced: boolean): void {
    this.server.setSecureContext(contextOf(identity));
    this.authenticator = this.authenticator.renewed(identity.ca);
    if (isTrustReduced) for (const socket of this.sockets) socket.destroy();
  }

  async close(): Promise<void> {
    const closed = once(this.server, 'close');
    this.server.close();
    // This includes sockets with an incomplete TLS handshake, which the HTTP server does not track.
    for (const socket of this.sockets) socket.destroy();
    await closed;
  }
}

function contextOf({ server, ca }: Pick<LoadedIdentity, 'server' | 'ca'>): SecureContextOptions {
  return { ...server, ca, minVersion: 'TLSv1.2' };
}

async function respond(
  response: ServerResponse,
  handle: (closed: AbortSignal) => Promise<WebResponse>,
): Promise<void> {
  const closed = new AbortController();
  response.on('close', () => {
    closed.abort();
  });
  const { status, headers, json, plain } = await handle(closed.signal).catch(failure);
  if (closed.signal.aborted) return;
  const type = json === undefined ? plain?.type : 'application/json';
  response.writeHead(status, { ...headers, ...(type === undefined ? {} : { 'content-type': type }) });
  response.end(json ?? plain?.text);
}

/** Converts an error from the handler to a 500 response. */
function failure(error: unknown): WebResponse {
  const message = error instanceof Error ? error.message : String(error);
  return { status: 500, json: JSON.stringify({ error: { code: 'INTERNAL', message }, meta: {} }) };
}
