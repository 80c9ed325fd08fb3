import { createServer } from 'node:http';
import { DatabaseSync } from 'node:sqlite';

/** A test server that issues numbered tickets. `process.argv[2]` holds its pragmas. */
const db = new DatabaseSync('tickets.db');
db.exec(process.argv[2]);
db.exec('create table if not exists tickets (id integer primary key, customer text)');
const insert = db.prepare('insert into tickets (customer) values (?)');
const all = db.prepare('select id from tickets order by id');

export const ids = () => all.all().map(({ id }) => id);
export const now = () => Date.now();

createServer((_request, response) => {
  response.end(String(insert.run('ann').lastInsertRowid));
}).listen(80);
