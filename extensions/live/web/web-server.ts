import { once } from 'node:events';
import { createServer } from 'node:https';
import type { Server } from 'node:https';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { SecureContextOptions, TLSSocket } from 'node:tls';
import { Authenticator } from '../identity/authenticator.ts';
import type { Caller } from '../identity/authenticator.ts';
import type { LoadedIdentity } from '../identity/identity-files.ts';
import { foreignDomainIn, isOperator } from '../identity/peer-identity.ts';
import { ConnectionGate } from '../listeners/connection-gate.ts';
import type { RefusalEvents } from '../listeners/refusal-log.ts';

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

/** How often Node checks those two timeouts, in milliseconds. Its default is 30 s. */
const CHECK_MS = 1_000;

/** How long a client may leave a response unread, in milliseconds. */
const UNREAD_MS = 10_000;

/** The parts of a controller's identity that its listener uses. */
type ServerIdentity = Pick<LoadedIdentity, 'server' | 'ca' | 'trustDomain'> & {
  readonly additionalTrustDomains?: readonly string[];
};

/** An HTTPS listener for clients. A client certificate is optional, so the handler must check its caller. */
export class WebServer {
  private readonly server: Server;
  private readonly gate: ConnectionGate;
  private readonly trustDomain: string;
  private readonly clientDomains: readonly string[];
  /** The connections that use the capacity of clients or operators. */
  private readonly admitted = new WeakSet<TLSSocket>();
  private authenticator: Authenticator;

  private constructor(
    server: Server,
    { ca, trustDomain, additionalTrustDomains = [] }: ServerIdentity,
    handler: WebHandler,
    events: RefusalEvents,
  ) {
    this.server = server;
    this.gate = new ConnectionGate(server, events);
    this.trustDomain = trustDomain;
    this.clientDomains = [trustDomain, ...additionalTrustDomains];
    this.authenticator = new Authenticator(ca);
    server.on('request', (request, response) => {
      void respond(response, async (closed) => {
        const socket = request.socket as TLSSocket;
        const caller = this.callerOf(socket);
        if (!this.mayStayOpen(socket, caller)) response.setHeader('connection', 'close');
        return handler(request, closed, caller);
      });
    });
    server.on('secureConnection', (socket: TLSSocket) => {
      this.gate.limit(socket, HEAD_MS);
    });
    server.prependListener('tlsClientError', ({ code }: NodeJS.ErrnoException, socket: TLSSocket) => {
      // A reset is no refusal. It is also how a load balancer's TCP check ends.
      if (code !== 'ECONNRESET') this.gate.record('handshake', socket);
    });
  }

  /** Starts a server that listens at the address. Rejects if the address is in use. */
  static async listen(
    { host, port }: HostAndPort,
    identity: ServerIdentity,
    handler: WebHandler,
    events: RefusalEvents,
  ): Promise<WebServer> {
    const limits = {
      headersTimeout: HEAD_MS,
      requestTimeout: REQUEST_MS,
      connectionsCheckingInterval: CHECK_MS,
      maxHeaderSize: 8 * 1024,
    };
    const clients = { requestCert: true, rejectUnauthorized: false };
    const server = createServer({ ...contextOf(identity), ...clients, ...limits });
    const web = new WebServer(server, identity, handler, events);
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
    if (isTrustReduced) this.gate.closeAll();
  }

  async close(): Promise<void> {
    const closed = once(this.server, 'close');
    this.server.close();
    this.gate.closeAll();
    await closed;
  }

  /** One CA can serve several deployments, so a certificate of another trust domain counts as none. */
  private callerOf(socket: TLSSocket): Caller {
    const caller = this.authenticator.callerOf(socket);
    const foreignDomain =
      caller.kind === 'verified' ? foreignDomainIn(caller.certificate, this.clientDomains) : null;
    return foreignDomain === null
      ? caller
      : { kind: 'anonymous', reason: 'OTHER_TRUST_DOMAIN', foreignDomain };
  }

  /**
   * Accounts for a request, and returns whether its connection may stay open after the response. A caller beyond the
   * capacity of its kind is still served once, because its request may be a health check.
   */
  private mayStayOpen(socket: TLSSocket, caller: Caller): boolean {
    if (caller.kind === 'verified') {
      if (this.admitted.has(socket)) return true;
      if (this.gate.admit(socket, isOperator(caller.certificate, this.trustDomain) ? 'operator' : 'client')) {
        this.admitted.add(socket);
        return true;
      }
    }
    this.admitted.delete(socket);
    this.gate.limit(socket, REQUEST_MS);
    return caller.kind === 'anonymous';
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
  if (response.socket?.writableNeedDrain === true) response.setTimeout(UNREAD_MS);
}

/** Converts an error from the handler to a 500 response. */
function failure(error: unknown): WebResponse {
  const message = error instanceof Error ? error.message : String(error);
  return { status: 500, json: JSON.stringify({ error: { code: 'INTERNAL', message }, meta: {} }) };
}
