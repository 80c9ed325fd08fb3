import { encodeQuery, parseResponse, quoteIdentifier, rowsOf } from '../../../../programs/api/mariadb.ts';
import type { Packet, ServerResponse } from '../../../../programs/api/mariadb.ts';
import type { Row } from '../../../experiments/state/store.ts';
import { TaskQueue } from '../peer.ts';
import type { Peer } from '../peer.ts';
import { parsePacket } from './mariadb-login.ts';

const [END, ERROR] = [0xfe, 0xff];
const EOF_BYTES = 5;

/** An error packet of the server. */
export class MariadbError extends Error {
  readonly code: number;

  constructor(message: string, code: number) {
    super(message);
    this.code = code;
  }
}

/**
 * Returns the response if the packets form a complete one, and null otherwise. A response can end only with its first
 * packet, an error or an EOF packet.
 */
function completeResponse(packets: readonly Packet[]): ServerResponse | null {
  const last = packets.at(-1)?.body;
  const marker = last?.[0];
  // For some clients, a short end marker also follows the columns.
  if (
    marker === END &&
    last?.length === EOF_BYTES &&
    packets.find(({ body }) => body[0] === END)?.body === last
  )
    return null;
  return packets.length === 1 || marker === END || marker === ERROR ? parseResponse(packets) : null;
}

/**
 * Lockstep's own session with a MariaDB or MySQL server. It cannot reconnect by itself, because Lockstep does not know the
 * password.
 */
export class MariadbSession {
  private peer: Peer;
  private readonly queue = new TaskQueue();
  private database: string | null = null;
  private sqlMode: string | null = null;

  constructor(peer: Peer) {
    this.peer = peer;
  }

  /** Continues on another connection, after the server has closed the first one. */
  resume(peer: Peer): void {
    this.peer = peer;
    this.database = null;
    this.sqlMode = null;
  }

  get isOpen(): boolean {
    return this.peer.socket.writable;
  }

  /**
   * Runs a statement, in a database if one is named, and returns its rows. `sqlMode` is an SQL expression.
   * All copies share the session, so no statement may change its database or its `sql_mode` for later ones.
   *
   * @throws {Error} with the server's message
   */
  query(statement: string, database?: string, sqlMode = 'default'): Promise<readonly Row[]> {
    return this.queue.run(async () => {
      if (database !== undefined && database !== this.database) {
        await this.exchange(`use ${quoteIdentifier(database)}`);
        this.database = database;
      }
      if (sqlMode !== this.sqlMode) {
        await this.exchange(`set sql_mode = ${sqlMode}`);
        this.sqlMode = sqlMode;
      }
      return this.exchange(statement);
    });
  }

  /** Runs a query, and returns its values as text. */
  async texts(statement: string, database?: string): Promise<readonly (readonly string[])[]> {
    return (await this.query(statement, database)).map((row) => Object.values(row).map(String));
  }

  async databases(): Promise<readonly string[]> {
    return (await this.texts('show databases')).flat();
  }

  close(): void {
    this.peer.socket.end();
  }

  private async exchange(statement: string): Promise<readonly Row[]> {
    const packets: Packet[] = [];
    this.peer.write(encodeQuery(statement));
    for (;;) {
      packets.push(await this.peer.read(parsePacket));
      const response = completeResponse(packets);
      if (response?.kind === 'error') throw new MariadbError(response.message, response.code);
      if (response !== null) return response.kind === 'rows' ? rowsOf(response) : [];
    }
  }
}
