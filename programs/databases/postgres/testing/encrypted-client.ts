import { Pool } from 'pg';

const URL = 'postgres://client:secret@db/accounts';

/** How services ask for an encrypted connection, and for none. */
const SETTINGS: Readonly<Record<string, { readonly connectionString: string; readonly ssl?: object }>> = {
  plain: { connectionString: URL },
  require: { connectionString: `${URL}?sslmode=require` },
  'verify-full': { connectionString: `${URL}?sslmode=verify-full` },
  direct: { connectionString: `${URL}?sslmode=require&sslnegotiation=direct` },
  unchecked: { connectionString: URL, ssl: { rejectUnauthorized: false } },
  'authority of another server': { connectionString: URL, ssl: { ca: 'none' } },
};

/** Whether each of them encrypts its connection, and a sum that the server has made. */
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
