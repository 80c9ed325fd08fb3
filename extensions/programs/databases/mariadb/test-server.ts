import { connect } from 'node:net';
import type { Socket } from 'node:net';
import { join } from 'node:path';
import type { DatabaseContents } from '../shared/contents/contents.ts';
import {
  TEST_SERVER,
  backendFor,
  exchange,
  listensAt,
  shareUnchanged,
  startServer,
} from '../shared/contents/test-server.ts';
import type { OpenReader, Snapshot, TestServer } from '../shared/contents/test-server.ts';
import { BULK_WORK } from '../shared/deadline.ts';
import type { ServerSupervisor } from '../shared/server-supervisor.ts';
import { findInstallation } from './installation.ts';
import {
  databaseOf,
  encodeLogin,
  encodePacket,
  encodeQuery,
  parsePackets,
  parseResponse,
  rowsOf,
  withDatabase,
} from './protocol.ts';
import { supervisorOf } from './server.ts';
import { quoteIdentifier } from './template.ts';

type Row = Readonly<Record<string, unknown>>;

const COLUMNS = `
  select table_name, column_name, column_type from information_schema.columns
  where table_schema = database() order by table_name, ordinal_position`;

/**
 * A real MariaDB server for a project's own tests. Every database name in a login is redirected to the node's
 * database.
 */
export class MariadbTestServer implements TestServer {
  readonly kind = 'mariadb';
  readonly isInTransaction = false;
  private readonly supervisor: ServerSupervisor;
  private readonly socket: string;
  private readonly database: string;
  /** The database that a client has last named in its login. */
  private named = '';
  /** Caches the schema's SQL, keyed by the result of {@link COLUMNS}. */
  private readonly schemas = new Map<string, string>();
  private contents: DatabaseContents | undefined;
  private isStale = true;

  private constructor(database: string) {
    this.supervisor = supervisorOf(findInstallation().server, false);
    this.socket = join(this.supervisor.folder, `${TEST_SERVER}.machine.socket`);
    this.database = database;
  }

  /** Starts a test server on a copy of the template folder `data`. */
  static async start(data: string, database: string): Promise<TestServer> {
    const server = new MariadbTestServer(database);
    await startServer(server.supervisor, data, () => listensAt(server.socket));
    return server;
  }

  accept(client: Socket): void {
    const backend = backendFor(client, this.socket, () => (this.isStale = true));
    let unread: Buffer = Buffer.alloc(0);
    const readLogin = (data: Buffer): void => {
      unread = Buffer.concat([unread, data]);
      const [first] = parsePackets(unread).packets;
      if (first === undefined) return;
      this.named = databaseOf(first.body) || this.named;
      backend.write(encodePacket({ ...first, body: withDatabase(first.body, this.database) }));
      backend.write(unread.subarray(encodePacket(first).length));
      client.off('data', readLogin).pipe(backend);
    };
    client.on('data', readLogin);
  }

  async snapshot(open: OpenReader): Promise<Snapshot> {
    if (this.isStale) {
      this.isStale = false;
      const session = connect(this.socket).on('error', () => {});
      try {
        this.contents = shareUnchanged(
          this.contents,
          await this.supervisor
            .deadline(TEST_SERVER, 'has not returned its contents', BULK_WORK)
            .limit(this.read(session, open)),
        );
      } catch (error) {
        this.isStale = true;
        throw error;
      } finally {
        session.end();
      }
    }
    const contents = this.contents as DatabaseContents;
    return () => contents;
  }

  close(): void {
    this.supervisor.close();
  }

  private async read(session: Socket, open: OpenReader): Promise<DatabaseContents> {
    const send = async (request: Buffer): Promise<readonly Row[]> => {
      const response = await exchange(session, request, (bytes) =>
        parseResponse(parsePackets(bytes).packets),
      );
      if (response.kind === 'error') throw new Error(response.message);
      return response.kind === 'rows' ? rowsOf(response) : [];
    };
    const { kind, database } = this;
    await exchange(session, Buffer.alloc(0), (bytes) => parsePackets(bytes).packets[0] ?? null);
    await send(encodeLogin('lockstep', 0));
    for (const statement of [
      `use ${quoteIdentifier(database)}`,
      'set lock_wait_timeout = 1',
      // The rows of a transaction that a test keeps open are what its requests see.
      'set session transaction isolation level read uncommitted',
    ])
      await send(encodeQuery(statement));
    const data = await open({ kind, query: (statement) => send(encodeQuery(statement)) })();
    const catalog = JSON.stringify(await send(encodeQuery(COLUMNS)));
    let schema = this.schemas.get(catalog);
    if (schema === undefined) {
      schema = 'set foreign_key_checks = 0;\n';
      for (const table of Object.keys(data.tables))
        schema += `${String((await send(encodeQuery(`show create table ${quoteIdentifier(table)}`)))[0]?.['Create Table'])};\n`;
      this.schemas.set(catalog, schema);
    }
    return { kind, database: this.named || database, schema, ...data };
  }
}
