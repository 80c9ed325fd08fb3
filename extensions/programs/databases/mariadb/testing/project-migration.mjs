import { randomUUID } from 'node:crypto';
import mysql from 'mysql2/promise';

// Imitates a project that uses its own variables instead of DATABASE_URL.
const address = {
  host: 'localhost',
  port: Number(process.env.DB_PORT),
  user: 'api',
  password: 'secret',
  database: 'api_dev',
};
const [one, other] = [
  await mysql.createConnection({ ...address, multipleStatements: true }),
  await mysql.createConnection(address),
];
await one.query(
  'create table log (id text, made datetime(3), value double, stored datetime(3)); do sleep(0.2); alter table log add note text',
);
await one.execute('insert into log values (?, ?, rand(), now(3), ?)', [randomUUID(), new Date(), 'first']);

// One session waits for the other.
await one.query("do get_lock('migration', 10)");
const waiting = other.query("select get_lock('migration', 10) got");
setTimeout(() => void one.end(), 50);
const [[{ got }]] = await waiting;
await other.query('update log set note = ?', [`got ${got}`]);
await other.end();
