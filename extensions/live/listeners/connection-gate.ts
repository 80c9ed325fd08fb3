import type { Server, Socket } from 'node:net';
import { RefusalLog } from './refusal-log.ts';
import type { RefusalEvents, SummarizedReason } from './refusal-log.ts';

/** The timeout of a TLS handshake, in milliseconds. */
export const HANDSHAKE_MS = 10_000;

/** What is known about the other end of a connection. It is anonymous until it has shown a valid certificate. */
export type CallerKind = 'anonymous' | 'client' | 'operator' | 'peer';

/** The maximum number of open connections of each kind. No kind can use the capacity of another. */
const CAPACITY: Readonly<Record<CallerKind, number>> = {
  anonymous: 1_000,
  client: 1_000,
  operator: 100,
  peer: 1_000,
};

interface Connection {
  /** The TCP socket below TLS. */
  readonly socket: Socket;
  readonly key: string;
  readonly address: string;
  kind: CallerKind;
  /** The timer that closes an anonymous connection. */
  deadline: NodeJS.Timeout | undefined;
}

/**
 * Keeps strangers from using up a listener. Each anonymous connection has a deadline, which data does not extend. If
 * there are too many, the oldest one of the address with the most is closed. A new connection is never refused, because
 * it may be a health check or an operator, and only its handshake can show that.
 */
export class ConnectionGate {
  private readonly refusals: RefusalLog;
  private readonly capacity: Readonly<Record<CallerKind, number>>;
  /** The open connections by their endpoints, which are all that a TLS socket shares with its TCP socket. */
  private readonly connections = new Map<string, Connection>();
  /** The anonymous connections of each remote address, with the oldest first. */
  private readonly anonymous = new Map<string, Set<Connection>>();
  private readonly counts = { anonymous: 0, client: 0, operator: 0, peer: 0 };

  constructor(server: Server, events: RefusalEvents, capacity = CAPACITY) {
    this.refusals = new RefusalLog(events);
    this.capacity = capacity;
    server.on('connection', (socket: Socket) => {
      this.accept(socket);
    });
  }

  /**
   * Moves a connection into the capacity of its caller's kind, and ends its deadline. Returns false if that capacity is
   * used up. The connection then stays anonymous, and the caller must close it.
   */
  admit(socket: Socket, kind: Exclude<CallerKind, 'anonymous'>): boolean {
    const connection = this.connections.get(keyOf(socket));
    if (connection === undefined) return false;
    if (connection.kind === kind) return true;
    if (this.counts[kind] >= this.capacity[kind]) {
      this.refusals.record('capacity', connection.address);
      return false;
    }
    this.release(connection);
    connection.kind = kind;
    this.counts[kind] += 1;
    return true;
  }

  /** Treats a connection as anonymous, and gives its next phase a deadline in `milliseconds`. */
  limit(socket: Socket, milliseconds: number): void {
    const connection = this.connections.get(keyOf(socket));
    if (connection === undefined) return;
    this.release(connection);
    this.addAnonymous(connection, milliseconds);
  }

  /** Counts and logs a connection that the listener has closed itself. */
  record(reason: SummarizedReason, socket: Socket): void {
    this.refusals.record(reason, socket.remoteAddress ?? 'an unknown address');
  }

  /** Closes all connections, including those whose TLS handshake is incomplete. */
  closeAll(): void {
    for (const connection of this.connections.values()) this.close(connection);
    this.refusals.stop();
  }

  private accept(socket: Socket): void {
    const { remoteAddress: address } = socket;
    // A connection that has been reset already has no address.
    if (address === undefined) {
      socket.destroy();
      return;
    }
    const connection: Connection = {
      socket,
      key: keyOf(socket),
      address,
      kind: 'anonymous',
      deadline: undefined,
    };
    const previous = this.connections.get(connection.key);
    if (previous !== undefined) this.close(previous);
    this.connections.set(connection.key, connection);
    socket.on('close', () => {
      this.close(connection);
    });
    this.addAnonymous(connection, HANDSHAKE_MS);
  }

  private addAnonymous(connection: Connection, milliseconds: number): void {
    if (this.counts.anonymous >= this.capacity.anonymous) this.evict();
    const { address } = connection;
    connection.kind = 'anonymous';
    connection.deadline = setTimeout(() => {
      this.refuse(connection, 'timeout');
    }, milliseconds);
    this.counts.anonymous += 1;
    this.anonymous.set(address, (this.anonymous.get(address) ?? new Set<Connection>()).add(connection));
  }

  private evict(): void {
    let largest = new Set<Connection>();
    for (const ofAddress of this.anonymous.values()) if (ofAddress.size > largest.size) largest = ofAddress;
    const [oldest] = largest;
    if (oldest !== undefined) this.refuse(oldest, 'capacity');
  }

  private refuse(connection: Connection, reason: SummarizedReason): void {
    this.close(connection);
    this.refusals.record(reason, connection.address);
  }

  private close(connection: Connection): void {
    if (this.connections.get(connection.key) !== connection) return;
    this.connections.delete(connection.key);
    this.release(connection);
    connection.socket.destroy();
  }

  /** Frees the capacity that a connection uses, and ends its deadline. */
  private release(connection: Connection): void {
    this.counts[connection.kind] -= 1;
    clearTimeout(connection.deadline);
    const ofAddress = this.anonymous.get(connection.address);
    ofAddress?.delete(connection);
    if (ofAddress?.size === 0) this.anonymous.delete(connection.address);
  }
}

function keyOf({ localAddress, remoteAddress, remotePort }: Socket): string {
  return `${localAddress} ${remoteAddress} ${remotePort}`;
}
