import { connect, createServer } from 'node:net';
import type { Server, Socket } from 'node:net';
import type { Deadline } from '../shared/deadline.ts';

/**
 * The counters that a single-threaded server reports whenever it becomes idle, as written by
 * `clock/event-loop.c`.
 */
interface IdleReport {
  /**
   * The number of rounds that the server has been allowed to run. In a round, it processes its pending input
   * and due timers until it is idle.
   */
  readonly rounds: number;
  /** This and `written` are the total bytes over all connections. */
  readonly read: number;
  readonly written: number;
  /** The number of descriptors that the server polls. */
  readonly open: number;
  /** The number of connections whose output is still to be written. */
  readonly unwritten: number;
  /** The milliseconds until the server's next timer, or -1 if it has none. */
  readonly wait: number;
}

const REPORT_BYTES = 48;

function parseReport(bytes: Buffer): IdleReport {
  const [rounds = 0, read = 0, written = 0, open = 0, unwritten = 0, wait = 0] = Array.from(
    { length: REPORT_BYTES / 8 },
    (_field, at) => Number(bytes.readBigInt64LE(8 * at)),
  );
  return { rounds, read, written, open, unwritten, wait };
}

/**
 * Runs a real single-threaded server in rounds, so that nothing depends on its speed. In a round, the server
 * processes its pending input and due timers. The round ends when the server is idle, and it and the
 * simulator agree on the number of bytes read and written.
 */
export class EventLoop {
  hasEnded = false;
  private readonly listener: Server;
  private readonly deadline: () => Deadline;
  private server: Socket | null = null;
  private last: IdleReport | null = null;
  /** The number of descriptors that the server polls besides the simulator's connections. */
  private others = 0;
  private unread = Buffer.alloc(0);
  /**
   * This and the next three are the simulator's counts for `rounds`, `read`, `written` and `open` of a
   * report. `run` ends by setting `sent` to `read`, which writes off what a closed connection has left
   * unread.
   */
  private rounds = 0;
  private sent = 0;
  private received = 0;
  private open = 0;
  /** Whether the server has closed a connection since it was last idle, possibly with unread data. */
  private hasClosed = false;
  /** Wakes the only waiter, so calls of `run` must not overlap. */
  private resume: (() => void) | null = null;

  private constructor(listener: Server, deadline: () => Deadline) {
    this.deadline = deadline;
    this.listener = listener;
    listener.unref();
    listener.on('connection', (server) => {
      this.server = server.unref();
      server.on('data', (data: Buffer) => this.receive(data));
      server.on('error', () => {});
      server.on('close', () => this.end());
    });
  }

  /** Listens on the Unix socket at `path`, to which the server will send its reports. `deadline` limits each wait. */
  static listen(path: string, deadline: () => Deadline): Promise<EventLoop> {
    return new Promise((resolve, reject) => {
      const listener = createServer();
      listener.once('error', reject);
      listener.listen(path, () => resolve(new EventLoop(listener, deadline)));
    });
  }

  /** Resolves to true when the server has started, or to false if it exits first. */
  async waitUntilStarted(): Promise<boolean> {
    const deadline = this.deadline();
    while (this.last === null && !this.hasEnded) await deadline.limit(this.waitForChange());
    this.others = this.last?.open ?? 0;
    return !this.hasEnded;
  }

  /**
   * Lets the server process its pending input and due timers. Resolves when it is idle and all its output has
   * arrived.
   *
   * @throws {Error} if the server has exited
   */
  async run(): Promise<void> {
    const deadline = this.deadline();
    do {
      deadline.check();
      this.rounds += 1;
      this.server?.write('\n');
      while (!this.hasStopped) {
        if (this.hasEnded) throw new Error('the server has ended');
        await deadline.limit(this.waitForChange());
      }
      // There may be more data than the socket buffers hold at once.
    } while (!this.isDrained);
    this.sent = this.last?.read ?? 0;
    this.hasClosed = false;
  }

  /** The milliseconds from when the server became idle until its next timer, or -1 if it has none. */
  get wait(): number {
    return this.last?.wait ?? -1;
  }

  /** Records that the server has failed to start, or has exited. */
  end(): void {
    this.hasEnded = true;
    this.resume?.();
  }

  close(): void {
    this.server?.destroy();
    this.listener.close();
  }

  /** Opens a connection to the server's Unix socket at `path`. */
  connect(path: string): Promise<Connection> {
    const counter: TrafficCounter = {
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

/** Callbacks that count the traffic and the closing of a connection. */
interface TrafficCounter {
  sent(bytes: number): void;
  received(bytes: number): void;
  closed(byServer: boolean): void;
}

/** A connection to the real server. */
export class Connection {
  isClosed = false;
  private chunks: Buffer[] = [];
  private readonly socket: Socket;
  private readonly counter: TrafficCounter;

  constructor(socket: Socket, counter: TrafficCounter) {
    this.socket = socket;
    this.counter = counter;
    socket.unref();
    socket.on('data', (data: Buffer) => {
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

  /** Returns the bytes received from the server since the last call. */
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
