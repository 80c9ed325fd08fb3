import { Pool } from 'pg';

/** A migration script that creates and fills a table. */
const pool = new Pool({ connectionString: process.env['DATABASE_URL'] });
const client = await pool.connect();
await client.query('create table accounts (id integer primary key, balance integer not null)');
await client.query('insert into accounts values (1, 10)');
client.release(true);
