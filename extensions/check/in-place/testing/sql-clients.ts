import { createRequire } from 'node:module';
import { join } from 'node:path';
import { clientFolder } from '../../../programs/databases/shared/testing/install-clients.ts';

/** A connection of a real driver. With values, a statement is prepared. */
export interface SqlClient {
  /** Returns the rows, or the number of changed rows, of each statement. */
  query(sql: string, values?: readonly string[]): Promise<unknown>;
  close(): unknown;
}

interface Connection<Result> {
  on(event: 'error', listener: () => void): void;
  connect(): Promise<void>;
  query(sql: string, values?: readonly string[]): Promise<Result>;
  execute(sql: string, values: readonly string[]): Promise<Result>;
  end(): Promise<void>;
  destroy(): void;
}

/** Connects with `pg`, or with `mysql2`, which must have been installed. */
export async function connect(url: string): Promise<SqlClient> {
  const require = createRequire(join(clientFolder('mysql2'), 'index.js'));
  if (url.startsWith('postgres')) {
    const { Client } = require('pg') as {
      Client: new (url: string) => Connection<{ rows: unknown; rowCount: number }>;
    };
    const client = new Client(url);
    client.on('error', () => undefined);
    await client.connect();
    return {
      query: async (sql, values) =>
        [await client.query(sql, values)].flat().map(({ rows, rowCount }) => [rowCount, rows]),
      close: () => client.end(),
    };
  }
  const mysql = require('mysql2/promise') as {
    createConnection(options: object): Promise<Connection<unknown[]>>;
  };
  const client = await mysql.createConnection({
    uri: url,
    multipleStatements: true,
    allowPublicKeyRetrieval: true,
  });
  client.on('error', () => undefined);
  return {
    query: async (sql, values) =>
      (await (values === undefined ? client.query(sql) : client.execute(sql, values)))[0],
    close: () => client.destroy(),
  };
}

/** Runs batches on a new connection, and returns their results as JSON. */
export async function runSql(url: string, ...batches: readonly string[]): Promise<string> {
  const client = await connect(url);
  const results: unknown[] = [];
  try {
    for (const sql of batches) results.push(await client.query(sql));
  } finally {
    await client.close();
  }
  return JSON.stringify(results);
}
