import mysql from 'mysql2/promise';

const open = () => mysql.createConnection(process.env.DATABASE_URL);
const sessions = [await open(), await open()];
await sessions[0].query('create table items (n int)');

// With the argument `concurrent`, both sessions insert at once. Otherwise they take turns.
const inserts = [];
for (let n = 0; n < 100; n += 1) {
  inserts.push(sessions[n % 2].execute('insert into items values (?)', [n]));
  if (process.argv[2] !== 'concurrent') await inserts.at(-1);
}
await Promise.all(inserts);
await Promise.all(sessions.map((session) => session.end()));
