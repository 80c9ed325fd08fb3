import { randomUUID } from 'node:crypto';
import pg from 'pg';

// Imitates a project that uses its own variables instead of DATABASE_URL.
const client = new pg.Client({
  host: 'localhost',
  port: Number(process.env.DB_PORT),
  user: 'api',
  database: 'api_dev',
});
await client.connect();
await client.query("alter database api_dev set timezone = 'Asia/Tokyo'");
await client.query('create extension if not exists "uuid-ossp"');
await client.query(
  'create table if not exists log (id uuid primary key, at timestamptz, value float, note text)',
);
await client.query('insert into log values ($1, $2, $3, $4)', [
  randomUUID(),
  new Date(),
  Math.random(),
  process.argv[2],
]);
await client.end();
