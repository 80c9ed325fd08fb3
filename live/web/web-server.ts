import { once } from 'node:events';
import { createServer } from 'node:https';
import type { Server } from 'node:https';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import type { SecureContextOptions } from 'node:tls';
import type { LoadedIdentity } from '../identity/identity-files.ts';

/** A host and a port. */
export interface HostAndPort {
  readonly host: string;
  readonly port: number;
}

/** What a web server answers. */
export interface WebAnswer {
  readonly status: number;
  readonly headers?: Readonly<Record<string, string>>;
  /** Absent: there is none. */
  readonly json?: string;
  /** Instead of JSON. */
  readonly plain?: { readonly type: string; readonly text: string | Buffer };
}

/** Answers a request, or never does: `closed` is aborted when the client has gone. */
export type WebHandler = (request: IncomingMessage, closed: AbortSignal) => Promise<WebAnswer>;

/** A client has this long for the head of a request, and for all of it. */
const HEAD_MS = 5_000;
const REQUEST_MS = 10_000;

/** More connections are refused. */
const MAX_CONNECTIONS = 1_000;

/** An HTTPS listener for clients. They need no certificate, but may have one of an authority that is trusted. */
export class WebServer {
  private readonly server: Server;
  private readonly sockets = new Set<Socket>();

  private constructor(server: Server) {
    this.server = server;
    server.on('connection', (socket: Socket) => {
      this.sockets.add(socket);
      socket.on('close', () => this.sockets.delete(socket));
    });
  }

  /** Listens; rejects if the address is taken. */
  static async listen(
    { host, port }: HostAndPort,
    identity: Pick<LoadedIdentity, 'server' | 'ca'>,
    handler: WebHandler,
  ): Promise<WebServer> {
    const limits = { headersTimeout: HEAD_MS, requestTimeout: REQUEST_MS, maxHeaderSize: 8 * 1024 };
    const clients = { requestCert: true, rejectUnauthorized: false };
    const server = createServer({ ...contextOf(identity), ...clients, ...limits });
    server.maxConnections = MAX_CONNECTIONS;
    server.on('request', (request, response) => void answer(request, response, handler));
    server.listen(port, host);
    await once(server, 'listening');
    return new WebServer(server);
  }

  /** The port that it listens at. */
  get port(): number {
    const address = this.server.address();
    return typeof address === 'object' && address !== null ? address.port : 0;
  }

  /** New connections use this identity. `isTrustReduced`: those that are there are closed. */
  renew(identity: LoadedIdentity, isTrustReduced: boolean): void {
    this.server.setSecureContext(contextOf(identity));
    if (isTrustReduced) for (const socket of this.sockets) socket.destroy();
  }

  async close(): Promise<void> {
    const closed = once(this.server, 'close');
    this.server.close();
    // Those included that have not agreed on keys yet, which the server does not know of.
    for (const socket of this.sockets) socket.destroy();
    await closed;
  }
}

function contextOf({ server, ca }: Pick<LoadedIdentity, 'server' | 'ca'>): SecureContextOptions {
  return { ...server, ca, minVersion: 'TLSv1.2' };
}

async function answer(
  request: IncomingMessage,
  response: ServerResponse,
  handler: WebHandler,
): Promise<void> {
  const closed = new AbortController();
  response.on('close', () => {
    closed.abort();
  });
  const { status, headers, json, plain } = await handler(request, closed.signal).catch(failure);
  if (closed.signal.aborted) return;
  const type = json === undefined ? plain?.type : 'application/json';
  response.writeHead(status, { ...headers, ...(type === undefined ? {} : { 'content-type': type }) });
  response.end(json ?? plain?.text);
}

/** What is answered after an error; if the client has hung up, nothing is. */
function failure(error: unknown): WebAnswer {
  const message = error instanceof Error ? error.message : String(error);
  return { status: 500, json: JSON.stringify({ error: { code: 'INTERNAL', message }, meta: {} }) };
}
