import { Pool } from 'pg';

const URL = 'postgres://client:secret@db/accounts';

/** The ways in which services configure an encrypted or plain connection. */
const SETTINGS: Readonly<Record<string, { readonly connectionString: string; readonly ssl?: object }>> = {
  plain: { connectionString: URL },
  require: { connectionString: `${URL}?sslmode=require` },
  'verify-full': { connectionString: `${URL}?sslmode=verify-full` },
  direct: { connectionString: `${URL}?sslmode=require&sslnegotiation=direct` },
  unchecked: { connectionString: URL, ssl: { rejectUnauthorized: false } },
  'authority of another server': { connectionString: URL, ssl: { ca: 'none' } },
};

/** Returns, for each configuration, whether its connection is encrypted, and the result of a query. */
export async function connect(): Promise<unknown> {
  const seen: Record<string, unknown> = {};
  for (const [name, settings] of Object.entries(SETTINGS)) {
    const client = await new Pool(settings).connect();
    const { rows } = await client.query<{ sum: number }>('select 1 + 1 as sum');
    const { stream } = Reflect.get(client, 'connection') as { readonly stream: object };
    seen[name] = ['encrypted' in stream, rows[0]?.sum];
  }
  return seen;
}
