import { BULK_WORK } from '../shared/deadline.ts';
import type { ServerProcess } from '../shared/server/server-process.ts';
import type { Connection } from '../shared/server/server-rounds.ts';
import {
  CAPABILITY,
  PORT,
  encodeLogin,
  encodeQuery,
  parsePackets,
  parseResponse,
  rowsOf,
} from './protocol.ts';
import type { ServerResponse } from './protocol.ts';

/**
 * The simulator's own session with a MariaDB server. While it waits for a response, it may advance the
 * server's clock beyond the simulation's virtual time.
 */
export class AdminSession {
  private readonly server: ServerProcess;
  private readonly connection: Connection;

  private constructor(server: ServerProcess, connection: Connection) {
    this.server = server;
    this.connection = connection;
  }

  /** Opens a session, advancing the server's clock until the starting server accepts it. */
  static async open(server: ServerProcess): Promise<AdminSession> {
    let connection = await server.rounds.connect(PORT);
    const deadline = server.deadline('has not accepted a session');
    while (connection.take().length === 0) {
      deadline.check();
      await server.advanceClock();
      if (connection.isClosed) connection = await server.rounds.connect(PORT);
    }
    const session = new AdminSession(server, connection);
    await server.rounds.send(connection, encodeLogin(ADMIN_USER, CAPABILITY.multiResults));
    await session.waitForResponse();
    return session;
  }

  /** Executes a statement, advancing the server's clock until the response arrives. */
  async query(statement: string): Promise<ServerResponse> {
    await this.send(statement);
    return this.waitForResponse();
  }

  /**
   * Executes a statement and discards its result.
   *
   * @throws {Error} if the server rejects the statement
   */
  async execute(statement: string): Promise<void> {
    const response = await this.query(statement);
    if (response.kind === 'error') throw new Error(`MariaDB rejects '${statement}': ${response.message}`);
  }

  /**
   * Executes a query and returns its rows.
   *
   * @throws {Error} if the server responds with anything but a result set
   */
  async selectRows(statement: string): Promise<readonly Record<string, unknown>[]> {
    const response = await this.query(statement);
    if (response.kind === 'rows') return rowsOf(response);
    throw new Error(
      `MariaDB rejects '${statement}': ${response.kind === 'error' ? response.message : 'no rows'}`,
    );
  }

  /** Executes a statement even if the session is read-only. */
  async write(statement: string): Promise<void> {
    await this.execute('set @was_read_only = @@tx_read_only, tx_read_only = 0');
    await this.execute(statement);
    await this.execute('set tx_read_only = @was_read_only');
  }

  send(statement: string): Promise<void> {
    return this.server.rounds.send(this.connection, encodeQuery(statement));
  }

  /**
   * Returns the response to the last statement, or null if it is not complete yet.
   *
   * @throws {Error} if the server has closed the session
   */
  takeResponse(): ServerResponse | null {
    const { connection } = this;
    const response = parseResponse(parsePackets(Buffer.concat(connection.output)).packets);
    if (response !== null) connection.take();
    else if (connection.isClosed) throw new Error("the server has closed Lockstep's own session");
    return response;
  }

  close(): Promise<void> {
    return this.server.rounds.disconnect(this.connection);
  }

  private async waitForResponse(): Promise<ServerResponse> {
    for (const deadline = this.server.deadline('has not responded', BULK_WORK); ; deadline.check()) {
      const response = this.takeResponse();
      if (response !== null) return response;
      await this.server.advanceClock();
    }
  }
}

/*
 * The server checks privileges, but no passwords. A user without an account logs in to the anonymous one, which may do anything
 * but write to a read-only server.
 */

/** The account of the simulator's own sessions. It is the definer of the schema's views, triggers and routines. */
export const ADMIN_USER = 'lockstep';
