import type { DeserializeOptions } from 'bson';
import { MAX_TICK } from '../shared/server/server-process.ts';
import type { ServerProcess } from '../shared/server/server-process.ts';
import type { Connection } from '../shared/server/server-rounds.ts';
import { MessageReader, PORT, encodeCommand } from './protocol.ts';
import type { Document } from './protocol.ts';

/** How long Lockstep waits for a server that starts, in microseconds of the server's clock. */
const TIMEOUT_MICROS = 60_000_000;

/** The simulator's own connection to a MongoDB server. */
export class AdminClient {
  private readonly server: ServerProcess;
  private readonly decoding: DeserializeOptions;
  private connection: Connection | null = null;
  private reader = new MessageReader();

  constructor(server: ServerProcess, decoding: DeserializeOptions = {}) {
    this.decoding = decoding;
    this.server = server;
  }

  /**
   * Sends a command and returns the response, or null if there is none after advancing the server's clock by
   * `timeout` microseconds.
   */
  async request(command: Document, timeout = 0): Promise<Document | null> {
    const { server } = this;
    const { rounds } = server;
    if (this.connection?.isClosed !== false) {
      this.connection = await rounds.connect(PORT);
      this.reader = new MessageReader();
    }
    const { connection } = this;
    const deadline = server.now + timeout;
    await rounds.send(connection, encodeCommand({ ...command, $db: command['$db'] ?? 'admin' }));
    for (;;) {
      const [response] = this.reader.take(connection.take(), this.decoding);
      if (response !== undefined) return response.body;
      if (connection.isClosed || server.now + server.microsUntilDue > deadline) break;
      await server.advanceClock();
    }
    await rounds.disconnect(connection);
    return null;
  }

  /** Returns how far the server's clock is ahead of `time`, in microseconds. */
  leadOver(time: number): number {
    return this.server.now - time;
  }

  /**
   * Sends a command on a separate connection without reading the response. Used for commands that need the
   * network to complete.
   */
  async post(command: Document): Promise<void> {
    const { rounds } = this.server;
    await rounds.send(await rounds.connect(PORT), encodeCommand({ ...command, $db: 'admin' }));
  }

  /**
   * Runs a command and returns its response.
   *
   * @throws {Error} unless the command succeeds
   */
  async runCommand(command: Document): Promise<Document> {
    const response = await this.request(command, TIMEOUT_MICROS);
    if (response?.['ok'] === 1) return response;
    throw new Error(
      `MongoDB rejects ${Object.keys(command)[0] ?? ''}: ${JSON.stringify(response?.['errmsg'])}`,
    );
  }

  /** Advances the server's clock until its `hello` satisfies a condition. */
  async waitUntil(isReached: (hello: Document) => boolean): Promise<void> {
    const { server } = this;
    for (
      const deadline = server.now + TIMEOUT_MICROS;
      server.now < deadline;
      await server.advanceClock(MAX_TICK)
    ) {
      const hello = server.rounds.ports.has(PORT) ? await this.request({ hello: 1 }, MAX_TICK) : null;
      if (hello !== null && isReached(hello)) return;
    }
    throw new Error(`MongoDB does not become ready: ${server.log.slice(-3).join('\n')}`);
  }
}
