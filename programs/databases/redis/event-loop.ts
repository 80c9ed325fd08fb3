import { connect, createServer } from 'node:net';
import type { Server, Socket } from 'node:net';

/** What a server with one event loop reports whenever it has nothing left to do, as `clock/event-loop.c` writes it. */
interface Report {
  /** How often it was let go on. */
  readonly rounds: number;
  readonly read: number;
  readonly written: number;
  readonly open: number;
  readonly unwritten: number;
  /** Milliseconds until it goes on by itself; -1: it does not. */
  readonly wait: number;
}

const REPORT_BYTES = 48;

function parseReport(bytes: Buffer): Report {
  const [rounds = 0, read = 0, written = 0, open = 0, unwritten = 0, wait = 0] = Array.from(
    { length: REPORT_BYTES / 8 },
    (_field, at) => Number(bytes.readBigInt64LE(8 * at)),
  );
  return { rounds, read, written, open, unwritten, wait };
}

/**
 * Lets a real server work in rounds, so that nothing depends on how fast it is. A round is over when what both sides have read and
 * written agrees.
 */
export class EventLoop {
  hasEnded = false;
  private readonly listener: Server;
  private server: Socket | null = null;
  private last: Report | null = null;
  /** What the server listens to, besides the connections from here. */
  private others = 0;
  private unread = Buffer.alloc(0);
  private rounds = 0;
  private sent = 0;
  private received = 0;
  private open = 0;
  /** Whether the server has closed a connection since it rested, perhaps before it had read all. */
  private hasClosed = false;
  private resume: (() => void) | null = null;

  private constructor(listener: Server) {
    this.listener = listener;
    listener.unref();
    listener.on('connection', (server) => {
      this.server = server.unref();
      server.on('data', (data) => this.receive(data));
      server.on('error', () => {});
      server.on('close', () => this.end());
    });
  }

  /** `path`: where the server will report. */
  static listen(path: string): Promise<EventLoop> {
    return new Promise((resolve, reject) => {
      const listener = createServer();
      listener.once('error', reject);
      listener.listen(path, () => resolve(new EventLoop(listener)));
    });
  }

  /** Resolves when the server has started. Returns false if it has not. */
  async waitUntilStarted(): Promise<boolean> {
    while (this.last === null && !this.hasEnded) await this.waitForChange();
    this.others = this.last?.open ?? 0;
    return !this.hasEnded;
  }

  /**
   * Lets the server do what it is asked for, and what is due by its clock. Resolves when it has nothing left to do, and all that it
   * has said has arrived.
   *
   * @throws {Error} if it has ended
   */
  async run(): Promise<void> {
    do {
      this.rounds += 1;
      this.server?.write('\n');
      while (!this.hasStopped) {
        if (this.hasEnded) throw new Error('the server has ended');
        await this.waitForChange();
      }
      // There may be more than the connections hold at once.
    } while (!this.isDrained);
    this.sent = this.last?.read ?? 0;
    this.hasClosed = false;
  }

  /** Milliseconds until it goes on by itself, counted from when it came to rest. */
  get wait(): number {
    return this.last?.wait ?? -1;
  }

  /** The server will not start, or has ended. */
  end(): void {
    this.hasEnded = true;
    this.resume?.();
  }

  close(): void {
    this.server?.destroy();
    this.listener.close();
  }

  /** A connection to the server, which listens at this path. */
  connect(path: string): Promise<Connection> {
    const counter: Counter = {
      sent: (bytes) => {
        this.sent += bytes;
      },
      received: (bytes) => {
        this.received += bytes;
        this.resume?.();
      },
      closed: (byServer) => {
        this.open -= 1;
        this.hasClosed ||= byServer;
        this.resume?.();
      },
    };
    return new Promise((resolve, reject) => {
      const socket = connect(path);
      socket.once('error', reject);
      socket.once('connect', () => {
        this.open += 1;
        resolve(new Connection(socket, counter));
      });
    });
  }

  private get hasStopped(): boolean {
    const { last } = this;
    return last !== null && last.rounds === this.rounds && last.written === this.received;
  }

  private get isDrained(): boolean {
    const { last } = this;
    return (
      last !== null &&
      last.open === this.others + this.open &&
      last.unwritten === 0 &&
      (last.read === this.sent || this.hasClosed)
    );
  }

  private receive(data: Buffer): void {
    this.unread = Buffer.concat([this.unread, data]);
    const whole = this.unread.length - (this.unread.length % REPORT_BYTES);
    if (whole === 0) return;
    this.last = parseReport(this.unread.subarray(whole - REPORT_BYTES));
    this.unread = this.unread.subarray(whole);
    this.resume?.();
  }

  private waitForChange(): Promise<void> {
    return new Promise((resolve) => {
      this.resume = () => {
        this.resume = null;
        resolve();
      };
    });
  }
}

/** Receives what happens on a connection. */
interface Counter {
  sent(bytes: number): void;
  received(bytes: number): void;
  closed(byServer: boolean): void;
}

/** A connection to the real server. */
export class Connection {
  isClosed = false;
  private chunks: Buffer[] = [];
  private readonly socket: Socket;
  private readonly counter: Counter;

  constructor(socket: Socket, counter: Counter) {
    this.socket = socket;
    this.counter = counter;
    socket.unref();
    socket.on('data', (data) => {
      this.chunks.push(data);
      counter.received(data.length);
    });
    socket.on('error', () => {});
    socket.on('close', () => this.end(true));
  }

  send(data: Uint8Array): void {
    if (this.isClosed) return;
    this.counter.sent(data.length);
    this.socket.write(data);
  }

  /** What the server has said since the last call. */
  take(): Buffer {
    const chunks = Buffer.concat(this.chunks);
    this.chunks = [];
    return chunks;
  }

  close(): void {
    this.socket.destroy();
    this.end(false);
  }

  private end(byServer: boolean): void {
    if (this.isClosed) return;
    this.isClosed = true;
    this.counter.closed(byServer);
  }
}
