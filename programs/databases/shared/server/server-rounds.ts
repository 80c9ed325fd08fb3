import { createServer } from 'node:net';
import type { Server, Socket } from 'node:net';

/**
 * The type codes of the frames that the simulator and a real server exchange on their control socket. They
 * must match `clock/server-runtime/runtime.h`.
 */
const [CONNECT, DATA, END, CLOSE, IDLE, LISTEN, CONNECTED] = [0, 1, 2, 3, 4, 5, 6];
const HEADER_BYTES = 16;
const MAX_DATA_BYTES = 65_536;
/**
 * How long a server may take to process its input and become idle again, in milliseconds of real time. A
 * healthy server stays far below this limit.
 */
const ROUND_TIMEOUT_MS = 120_000;

/** An IPv4 address and a port. */
export interface Endpoint {
  readonly host: string;
  readonly port: number;
}

/** A TCP connection of the real server. */
export class Connection {
  readonly number: number;
  /** Whether the server has finished writing. */
  isClosed = false;
  /** Whether the server has also stopped reading. */
  isReleased = false;
  /** The server's output since the last call of {@link take}. */
  readonly output: Buffer[] = [];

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
  /** The outgoing connections that the server has requested. Each waits for {@link completeConnect}. */
  readonly requested: { readonly connection: Connection; readonly to: Endpoint }[] = [];
  private readonly listener: Server;
  private readonly connections = new Map<number, Connection>();
  private opened = 0;
  private server: Socket | null = null;
  private unread: Buffer = Buffer.alloc(0);
  private resume: (() => void) | null = null;

  private constructor(listener: Server) {
    this.listener = listener.unref();
    listener.on('connection', (server) => {
      this.server = server.unref();
      this.unread = Buffer.alloc(0);
      server.on('data', (data) => this.receive(data));
      server.on('error', () => {});
    });
  }

  /** Listens on the Unix socket at `path`, to which the server will connect, possibly as another user. */
  static listen(path: string): Promise<ServerRounds> {
    return new Promise((resolve, reject) => {
      const listener = createServer().once('error', reject);
      listener.listen({ path, writableAll: true }, () => resolve(new ServerRounds(listener)));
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
    let timer: NodeJS.Timeout | undefined;
    if (!this.hasEnded)
      await new Promise<void>((resolve, reject) => {
        this.resume = resolve;
        const message = `the server has not become idle within ${ROUND_TIMEOUT_MS / 1000} s of real time`;
        timer = setTimeout(() => reject(new Error(message)), ROUND_TIMEOUT_MS).unref();
      });
    clearTimeout(timer);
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
    else this.release(connection);
  }

  private release(connection: Connection): void {
    connection.isClosed = connection.isReleased = true;
    this.connections.delete(connection.number);
  }
}
