import { createServer } from 'node:http';
import { Pool } from 'pg';

/** The code that both versions of the server share: everything except their SQL statements. */

export interface Customer {
  readonly id: number;
  readonly name: string | null;
}

type Statement = (value: string) => Promise<Customer | undefined>;

const timeouts = { connectionTimeoutMillis: 2000, query_timeout: 10_000 };
const pool = new Pool({ connectionString: process.env['DATABASE_URL'], ...timeouts });
pool.on('connect', (client) => client.on('error', () => {}));
pool.on('error', () => {});

/** Executes a statement and returns its first row. */
export async function query(statement: string, values: readonly string[]): Promise<Customer | undefined> {
  const client = await pool.connect();
  try {
    const { rows } = await client.query<Customer>(statement, values);
    client.release();
    return rows[0];
  } catch (error) {
    client.release(true);
    throw error;
  }
}

/** Serves `POST /customers/NAME` and `GET /customers/ID`. */
export function serve({ add, find }: { readonly add: Statement; readonly find: Statement }): void {
  createServer(({ method, url = '' }, response) => {
    const answer = (status: number, body: object): void => {
      response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
    };
    (method === 'POST' ? add : find)(url.replace('/customers/', '')).then(
      (customer) => answer(customer === undefined ? 404 : 200, customer ?? {}),
      // SQLSTATE classes 23 and 42 mean that the statement does not fit the schema. Others are transient.
      ({ code = '', message }: Error & { code?: string }) =>
        answer(/^(23|42)/.test(code) ? 500 : 503, { error: message }),
    );
  }).listen(8080);
}
