import { createServer } from 'node:http';
import pg from 'pg';

// A server with its own limit of three connections. A connection that fails keeps its slot.
let slots = 3;

async function query() {
  if (slots === 0) await new Promise(() => {});
  slots -= 1;
  const client = new pg.Client('postgres://app@db/app').on('error', () => {});
  await client.connect();
  await client.query('select pg_sleep(1)');
  await client.end();
  slots += 1;
}

createServer((_request, response) => {
  const end = () => response.end();
  query().then(end, end);
}).listen(80);
