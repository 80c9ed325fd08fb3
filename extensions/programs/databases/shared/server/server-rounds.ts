import { createServer } from 'node:net';
import type { Server, Socket } from 'node:net';
import { MILLISECOND, SECOND } from '../../../../../sim/index.ts';
import { SYSTEM_KEEP_ALIVE } from '../../../os/tcp/keep-alive.ts';
import type { KeepAliveSettings } from '../../../os/tcp/keep-alive.ts';
import type { Deadline } from '../deadline.ts';

/**
 * The type codes of the frames that the simulator and a real server exchange on their control socket. They
 * must match `clock/server-runtime/runtime.h`.
 */
const [CONNECT, DATA, END, CLOSE, IDLE, LISTEN, CONNECTED, OPTION] = [0, 1, 2, 3, 4, 5, 6, 7];
/**
 * A header has the type, the connection's number and a 64-bit value. That value is the length for DATA, the
 * next timer for IDLE, `address * 65536 + port` for CONNECT, and `index * 2 ** 32 + setting` for OPTION.
 */
const HEADER_BYTES = 16;
/** The socket options that a server reports, in the order of `enum option` in that file, with their units in microseconds. */
const SOCKET_OPTIONS = [
  ['isOn', 1],
  ['idle', SECOND],
  ['interval', SECOND],
  ['count', 1],
  ['userTimeout', MILLISECOND],
] as const;
const MAX_DATA_BYTES = 65_536;

/** An IPv4 address and a port. */
export interface Endpoint {
  readonly host: string;
  readonly port: number;
}

const DEFAULT_OPTIONS = { ...SYSTEM_KEEP_ALIVE, isOn: 0 };

/** A TCP connection of the real server. */
export class Connection {
  /** It is even if the simulator has opened the connection, and odd if the server has. */
  readonly number: number;
  /** Whether the server has finished writing. */
  isClosed = false;
  /** Whether either side has closed the connection fully. It implies `isClosed`, but `output` may remain. */
  isReleased = false;
  /** The server's output since the last call of {@link take}. */
  readonly output: Buffer[] = [];
  /** The keep-alive options that the server has set. The object is replaced whenever one changes. */
  options: KeepAliveSettings & { readonly isOn: number } = DEFAULT_OPTIONS;

  constructor(number: number) {
    this.number = number;
  }

  /** Returns and clears the server's output since the last call. */
  take(): Buffer {
    return Buffer.concat(this.output.splice(0));
  }
}

/**
 * Runs a real server in rounds. In a round, the server processes one input and its due timers until it is
 * idle; between rounds it does nothing. Each method resolves at the end of its round, and rejects if the
 * server has exited.
 */
export class ServerRounds {
  /** The time of the server's next timer in microseconds since the Unix epoch, or null if it has none. */
  due: number | null = null;
  hasEnded = false;
  /** The ports on which the server has listened since its start. */
  readonly ports = new Set<number>();
  /**
   * The outgoing connections that the server has requested. Each waits for {@link completeConnect}.
   * `NetworkBridge` removes them as it opens them.
   */
  readonly requested: { readonly connection: Connection; readonly to: Endpoint }[] = [];
  private readonly listener: Server;
  private readonly deadline: () => Deadline;
  private readonly connections = new Map<number, Connection>();
  private opened = 0;
  private server: Socket | null = null;
  private unread: Buffer = Buffer.alloc(0);
  /**
   * Ends the current round. There is only one, so callers must await each round before they begin another.
   */
  private resume: (() => void) | null = null;

  private constructor(listener: Server, deadline: () => Deadline) {
    this.deadline = deadline;
    this.listener = listener.unref();
    listener.on('connection', (server) => {
      this.server = server.unref();
      this.unread = Buffer.alloc(0);
      server.on('data', (data: Buffer) => this.receive(data));
      server.on('error', () => {});
    });
  }

  /** Listens on the Unix socket at `path`, to which the server will connect, possibly as another user. `deadline` limits a round. */
  static listen(path: string, deadline: () => Deadline): Promise<ServerRounds> {
    return new Promise((resolve, reject) => {
      const listener = createServer().once('error', reject);
      listener.listen({ path, writableAll: true }, () => resolve(new ServerRounds(listener, deadline)));
    });
  }

  /**
   * Waits until a starting server is idle for the first time. Connections to the server process that ran
   * before the restart are dropped.
   */
  begin(): Promise<void> {
    for (const connection of this.connections.values()) this.release(connection);
    this.ports.clear();
    this.requested.length = 0;
    return this.round();
  }

  /** Runs a round in which the server fires its due timers. */
  run(): Promise<void> {
    return this.command(IDLE, 0);
  }

  /**
   * Opens a connection to a port of the server from the client address `from`. The connection is closed if
   * nothing listens there.
   */
  async connect(port: number, from = '127.0.0.1'): Promise<Connection> {
    const connection = new Connection(2 * this.opened);
    this.opened += 1;
    this.connections.set(connection.number, connection);
    const address = from.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);
    await this.command(CONNECT, connection.number, address * 65_536 + port);
    return connection;
  }

  /**
   * Completes a connection from {@link requested}. `errno` is the reason for its failure, or 0 for success.
   */
  async completeConnect(connection: Connection, errno: number): Promise<void> {
    if (connection.isReleased) return;
    if (errno !== 0) this.release(connection);
    await this.command(CONNECTED, connection.number, errno);
  }

  async send(connection: Connection, data: Buffer): Promise<void> {
    for (let at = 0; at < data.length && !connection.isReleased; at += MAX_DATA_BYTES) {
      const part = data.subarray(at, at + MAX_DATA_BYTES);
      await this.command(DATA, connection.number, part.length, part);
    }
  }

  /** Signals to the server that the peer has finished writing, but can still read. */
  async endInput(connection: Connection): Promise<void> {
    if (!connection.isReleased) await this.command(END, connection.number);
  }

  /** Signals to the server that the peer has closed the connection. */
  async disconnect(connection: Connection): Promise<void> {
    if (connection.isReleased) return;
    this.release(connection);
    await this.command(CLOSE, connection.number);
  }

  /** Marks the server as ended, and closes the control socket. */
  end(): void {
    this.hasEnded = true;
    this.server?.destroy();
    this.listener.close();
    this.resume?.();
  }

  private command(kind: number, connection: number, value = 0, data?: Buffer): Promise<void> {
    const head = Buffer.alloc(HEADER_BYTES);
    head.writeInt32LE(kind);
    head.writeInt32LE(connection, 4);
    head.writeBigInt64LE(BigInt(value), 8);
    this.server?.write(data === undefined ? head : Buffer.concat([head, data]));
    return this.round();
  }

  private async round(): Promise<void> {
    if (!this.hasEnded)
      await this.deadline().limit(
        new Promise<void>((resolve) => {
          this.resume = resolve;
        }),
      );
    if (this.hasEnded) throw new Error('the server has exited');
  }

  private receive(data: Buffer): void {
    this.unread = this.unread.length === 0 ? data : Buffer.concat([this.unread, data]);
    while (this.unread.length >= HEADER_BYTES) {
      const { unread } = this;
      const [kind, value] = [unread.readInt32LE(), Number(unread.readBigInt64LE(8))];
      const end = HEADER_BYTES + (kind === DATA ? value : 0);
      if (unread.length < end) return;
      this.unread = unread.subarray(end);
      this.apply(kind, unread.readInt32LE(4), value, unread.subarray(HEADER_BYTES, end));
    }
  }

  private apply(kind: number, number: number, value: number, data: Buffer): void {
    const connection = this.connections.get(number);
    if (kind === IDLE) {
      this.due = value < 0 ? null : value;
      this.resume?.();
    } else if (kind === LISTEN) this.ports.add(value);
    else if (kind === CONNECT) {
      const opened = new Connection(number);
      const host = [5, 4, 3, 2].map((byte) => Math.floor(value / 256 ** byte) % 256).join('.');
      this.connections.set(number, opened);
      this.requested.push({ connection: opened, to: { host, port: value % 65_536 } });
    } else if (connection === undefined) return;
    else if (kind === DATA) connection.output.push(data);
    else if (kind === END) connection.isClosed = true;
    else if (kind === OPTION) {
      const [name, unit] = SOCKET_OPTIONS[Math.floor(value / 2 ** 32)] ?? SOCKET_OPTIONS[0];
      connection.options = { ...connection.options, [name]: (value % 2 ** 32) * unit };
    } else this.release(connection);
  }

  private release(connection: Connection): void {
    connection.isClosed = connection.isReleased = true;
    this.connections.delete(connection.number);
  }
}
