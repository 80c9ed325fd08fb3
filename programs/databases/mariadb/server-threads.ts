import { createServer } from 'node:net';
import type { Server, Socket } from 'node:net';

/** As in `clock/server-threads.c`. */
const [CONNECT, DATA, CLOSE, REST] = [0, 1, 2, 3];
const HEAD_BYTES = 16;
const MAX_BYTES = 32_768;

/** A connection to the real server. */
export class Connection {
  readonly number: number;
  isClosed = false;
  said: Buffer[] = [];

  constructor(number: number) {
    this.number = number;
  }

  /** What the server has said since the last call. */
  take(): Buffer {
    return Buffer.concat(this.said.splice(0));
  }
}

/**
 * Lets a real server with many threads work in rounds. Each call is one: it resolves when all threads wait, and all that they have
 * said has arrived. It is rejected if the server has ended.
 */
export class ServerThreads {
  /** When the server goes on by itself, in microseconds since 1970; null: it does not. */
  due: number | null = null;
  hasEnded = false;
  private readonly listener: Server;
  private readonly connections = new Map<number, Connection>();
  private server: Socket | null = null;
  private unread = Buffer.alloc(0);
  private resume: (() => void) | null = null;

  private constructor(listener: Server) {
    this.listener = listener.unref();
    listener.on('connection', (server) => {
      this.server = server.unref();
      server.on('data', (data) => this.receive(data));
      server.on('error', () => {});
    });
  }

  /** `path`: where the server will report. */
  static at(path: string): Promise<ServerThreads> {
    return new Promise((resolve, reject) => {
      const listener = createServer().once('error', reject);
      listener.listen(path, () => resolve(new ServerThreads(listener)));
    });
  }

  /** The first round of a server that is being started: the connections of the one before it are gone. */
  begin(): Promise<void> {
    for (const connection of this.connections.values()) connection.isClosed = true;
    this.connections.clear();
    return this.round();
  }

  /** The server does what is due by its clock. */
  run(): Promise<void> {
    return this.order(REST, 0);
  }

  /** The connection is closed if the server takes none. */
  async connect(): Promise<Connection> {
    let number = 0;
    while (this.connections.has(number)) number += 1;
    const connection = new Connection(number);
    this.connections.set(number, connection);
    await this.order(CONNECT, number);
    return connection;
  }

  async send(connection: Connection, data: Buffer): Promise<void> {
    for (let at = 0; at < data.length && !connection.isClosed; at += MAX_BYTES)
      await this.order(DATA, connection.number, data.subarray(at, at + MAX_BYTES));
  }

  async hangUp(connection: Connection): Promise<void> {
    if (connection.isClosed) return;
    this.closed(connection);
    await this.order(CLOSE, connection.number);
  }

  /** The server has ended, or is to. */
  end(): void {
    this.hasEnded = true;
    this.server?.destroy();
    this.listener.close();
    this.resume?.();
  }

  private order(kind: number, client: number, data: Buffer = Buffer.alloc(0)): Promise<void> {
    const head = Buffer.alloc(HEAD_BYTES);
    head.writeInt32LE(kind);
    head.writeInt32LE(client, 4);
    head.writeInt32LE(data.length, 8);
    this.server?.write(Buffer.concat([head, data]));
    return this.round();
  }

  private async round(): Promise<void> {
    if (!this.hasEnded) await new Promise<void>((resolve) => (this.resume = resolve));
    if (this.hasEnded) throw new Error('the server has ended');
  }

  private receive(data: Buffer): void {
    this.unread = Buffer.concat([this.unread, data]);
    while (this.unread.length >= HEAD_BYTES) {
      const { unread } = this;
      const [kind, value] = [unread.readInt32LE(), Number(unread.readBigInt64LE(8))];
      const connection = this.connections.get(unread.readInt32LE(4));
      const end = HEAD_BYTES + (kind === DATA ? value : 0);
      if (unread.length < end) return;
      this.unread = unread.subarray(end);
      if (kind === DATA) connection?.said.push(unread.subarray(HEAD_BYTES, end));
      if (kind === CLOSE && connection !== undefined) this.closed(connection);
      if (kind !== REST) continue;
      this.due = value < 0 ? null : value;
      this.resume?.();
    }
  }

  private closed(connection: Connection): void {
    connection.isClosed = true;
    this.connections.delete(connection.number);
  }
}
