import { connect } from 'node:net';
import type { Socket } from 'node:net';
import { dirname } from 'node:path';
import { BULK_WORK, lastLines, serverTimeout, timeoutError } from '../shared/deadline.ts';
import { MessageReader, encodeMessage, encodeStartupMessage } from './messages.ts';
import type { Message } from './messages.ts';
import { errorField } from './statements.ts';
import { withCancelError } from './slow-statement.ts';

/**
 * A connection to one backend process of the real PostgreSQL server.
 *
 * A caller `send`s, waits, and then `take`s the response. The login's response must be taken too, because
 * `waitUntilReady` returns at once while an earlier ReadyForQuery is in `received`. Only one wait may be in
 * progress, since there is only one `wake`.
 */
export class Backend {
  /**
   * The process id that the server reports at the login, or 0 before. In a simulation, it is not the real id.
   */
  pid = 0;
  isClosed = false;
  /** Whether ReadyForQuery has arrived since the last `send`. `take` does not reset it. */
  isReady = false;
  /** The messages received since the last call of {@link take}. */
  private received: Message[] = [];
  private readonly socket: Socket;
  private readonly reader = new MessageReader();
  private wake: (() => void) | null = null;
  /** The path of the server's log. */
  private readonly log: string;
  /** The real time in milliseconds that has been spent waiting since the last request. */
  private waited = 0;

  private constructor(socket: Socket, log: string) {
    this.log = log;
    this.socket = socket;
    socket.unref();
    socket.on('data', (data: Buffer) => {
      for (const message of this.reader.take(data).map(withCancelError)) this.receive(message);
      this.wake?.();
    });
    socket.on('error', () => {});
    socket.on('close', () => {
      this.isClosed = true;
      this.wake?.();
    });
  }

  /**
   * Connects to the server's Unix socket and sends the startup message.
   *
   * @throws if no server is listening
   */
  static open(path: string, settings: Readonly<Record<string, string>>): Promise<Backend> {
    return new Promise((resolve, reject) => {
      const socket = connect(path);
      socket.once('error', reject);
      socket.once('connect', () => {
        socket.write(encodeStartupMessage(settings));
        resolve(new Backend(socket, `${dirname(path)}.log`));
      });
    });
  }

  get messages(): readonly Message[] {
    return this.received;
  }

  take(): readonly Message[] {
    const { received } = this;
    this.received = [];
    return received;
  }

  send(messages: readonly Message[]): void {
    this.isReady = false;
    this.waited = 0;
    this.socket.write(Buffer.concat(messages.map(encodeMessage)));
  }

  /**
   * Resolves when data arrives or the connection closes, or after `ms` milliseconds of real time. Rejects if the waits for one
   * request have added up to the server's time limit, multiplied by `factor`.
   */
  waitForData(ms: number, factor?: number): Promise<void> {
    const limit = serverTimeout(factor);
    if (this.waited > limit)
      return Promise.reject(
        timeoutError('the postgres server has not responded', limit, lastLines(this.log)),
      );
    const startedAt = performance.now();
    return new Promise((resolve) => {
      const done = (): void => {
        clearTimeout(timer);
        this.waited += performance.now() - startedAt;
        this.wake = null;
        resolve();
      };
      const timer = setTimeout(done, ms);
      this.wake = done;
    });
  }

  /** Resolves when the backend is ready for the next statement, or has closed. */
  async waitUntilReady(): Promise<void> {
    while (!(await this.isReadyWithin(1000, BULK_WORK)));
  }

  /**
   * Waits up to `ms` milliseconds of real time for data, and returns whether the backend is ready or closed.
   */
  async isReadyWithin(ms: number, factor?: number): Promise<boolean> {
    const isReady = (): boolean => this.isClosed || this.received.some(({ kind }) => kind === 'Z');
    if (!isReady()) await this.waitForData(ms, factor);
    return isReady();
  }

  /**
   * Executes a statement and returns the first value of its result as text.
   *
   * @throws {Error} with the server's error message
   */
  async query(statement: string): Promise<string | null> {
    this.send([{ kind: 'Q', body: Buffer.from(`${statement}\0`) }]);
    await this.waitUntilReady();
    const received = this.take();
    const error = received.find(({ kind }) => kind === 'E');
    if (error !== undefined) throw new Error(errorField(error.body, 'M'));
    if (this.isClosed) throw new Error('the database server has exited');
    const row = received.find(({ kind }) => kind === 'D')?.body;
    if (row === undefined) return null;
    const length = row.readInt32BE(2);
    return length < 0 ? null : row.toString('utf8', 6, 6 + length);
  }

  /**
   * Half-closes the connection, so that the server sees the client disconnect. Its responses can still be
   * read.
   */
  closeInput(): Promise<void> {
    return new Promise((resolve) => {
      this.socket.once('close', () => resolve()).end(resolve);
    });
  }

  /** Resolves when the backend has closed the connection. */
  async waitUntilClosed(): Promise<void> {
    while (!this.isClosed) await this.waitForData(50);
  }

  close(): void {
    this.socket.destroy();
  }

  private receive(message: Message): void {
    const { kind, body } = message;
    if (kind === 'K') this.pid = body.readInt32BE(0);
    if (kind === 'Z') this.isReady = true;
    this.received.push(message);
  }
}
