import { isIP } from 'node:net';
import { SECOND } from '../../../../../sim/index.ts';
import type { Kernel } from '../../../runtime/kernel.ts';
import { addressOf, destinationOf, nodeOf } from '../../../os/tcp/addresses.ts';
import { nodeKeepAlive } from '../../../os/tcp/keep-alive.ts';
import { dnsFailure, hostNotFound, systemFailure } from '../../../os/tcp/failures.ts';
import { connect as connectSecurely } from '../../tls/tls.ts';
import { ClientConnection } from './client-connection.ts';
import { StreamTransport } from './stream-transport.ts';
import type { ConnectionOwner, Exchange } from './client-connection.ts';
import { ProgramLocal } from '../../../runtime/program-local.ts';

/**
 * The seconds for which `fetch` keeps an idle connection by default. If the server announces a keep-alive
 * timeout, that timeout minus the margin below applies instead.
 */
const IDLE_TIMEOUT_SECONDS = 4;
const KEEP_ALIVE_MARGIN_SECONDS = 2;

/** undici's TCP keep-alive settings. */
const FETCH_KEEP_ALIVE = nodeKeepAlive(60);

interface Target {
  readonly host: string;
  readonly port: number;
  readonly isSecure: boolean;
}

interface IdleConnection {
  readonly connection: ClientConnection;
  /** The timer that closes the connection when it has been idle for too long. */
  readonly timer: { callback: (() => void) | null };
}

/**
 * The connection pool of a program's `fetch`, keyed by origin. A connection is reused once its response has
 * been read.
 */
export class ClientPool {
  private readonly kernel: Kernel;
  /** Idle connections by origin, reused LIFO. */
  private readonly idle = new Map<string, IdleConnection[]>();
  /** The connection of the latest request. */
  private latest: ClientConnection | null = null;

  constructor(kernel: Kernel) {
    this.kernel = kernel;
  }

  /** Whether the latest request still waits for its connection. */
  get isConnecting(): boolean {
    return this.latest?.isConnecting === true;
  }

  /** Sends a request and returns its connection. If the host does not resolve, fails the exchange and returns null. */
  send({ protocol, hostname, port: given }: URL, exchange: Exchange): ClientConnection | null {
    // A URL has an IPv6 address in brackets.
    const host = hostname.startsWith('[') ? hostname.slice(1, -1) : hostname;
    const isSecure = protocol === 'https:';
    const port = Number(given || (isSecure ? 443 : 80));
    const server = `${protocol}//${host}:${port}`;
    const kept = this.idle.get(server)?.pop();
    if (kept === undefined) exchange.connecting?.();
    else kept.timer.callback = null;
    const outage = kept === undefined ? dnsFailure(this.kernel, host) : null;
    const connection =
      kept?.connection ?? (outage === null ? this.connect(server, { host, port, isSecure }) : null);
    if (connection === null) exchange.failed(outage ?? hostNotFound(host, port));
    else connection.send(exchange);
    this.latest = connection;
    return connection;
  }

  private connect(server: string, { host, port, isSecure }: Target): ClientConnection | null {
    const { kernel } = this;
    const peer = nodeOf(kernel, host);
    if (peer === null) return null;
    const remoteAddress = addressOf(kernel, peer);
    const owner: ConnectionOwner = {
      peer: { remoteAddress, remotePort: port },
      release: (connection, keepFor) => this.addIdle(server, connection, keepFor),
      onClosed: (connection) => this.removeIdle(server, connection),
      failure: (code, isConnecting) => systemFailure(code, isConnecting, remoteAddress, port),
    };
    if (!isSecure) {
      const plain = kernel.ports.connect(peer, port, destinationOf(kernel, peer, host));
      plain.keepAlive(FETCH_KEEP_ALIVE);
      return new ClientConnection(owner, plain);
    }
    const socket = connectSecurely({ host, port, servername: isIP(host) === 0 ? host : '' });
    const connection = new ClientConnection(owner, new StreamTransport(socket));
    socket.setKeepAlive(true, FETCH_KEEP_ALIVE.idle / 1000);
    socket.on('error', (error: Error) => connection.fail(error));
    return connection;
  }

  private addIdle(server: string, connection: ClientConnection, keepFor: number | null): void {
    const seconds = keepFor === null ? IDLE_TIMEOUT_SECONDS : keepFor - KEEP_ALIVE_MARGIN_SECONDS;
    if (seconds <= 0) {
      connection.close();
      return;
    }
    const timer = this.kernel.after(seconds * SECOND, () => connection.close());
    const idle = this.idle.get(server);
    if (idle === undefined) this.idle.set(server, [{ connection, timer }]);
    else idle.push({ connection, timer });
  }

  private removeIdle(server: string, connection: ClientConnection): void {
    const idle = this.idle.get(server);
    const at = idle?.findIndex((each) => each.connection === connection) ?? -1;
    const [gone] = at < 0 ? [] : (idle?.splice(at, 1) ?? []);
    if (gone !== undefined) gone.timer.callback = null;
  }
}

/** The connection pool of a program's `fetch`. */
export const fetchPool = new ProgramLocal(({ kernel }) => new ClientPool(kernel), { isResetAtExit: true });
