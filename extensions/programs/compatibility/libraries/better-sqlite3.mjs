import { createServer } from 'node:http';
import { deepEqual } from 'node:assert/strict';
import Database from 'better-sqlite3';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

await exchange({
  serve() {
    const database = new Database('items.db');
    database.pragma('journal_mode = WAL');
    database.exec('create table items (name text unique, stock integer)');
    const insert = database.prepare('insert into items values (@name, @stock)');
    database.transaction((items) => items.forEach((item) => insert.run(item)))([
      { name: 'lamp', stock: 1 },
      { name: 'chair', stock: 2 },
    ]);
    database.function('twice', (value) => 2 * value);
    createServer((_request, response) => {
      const rows = database.prepare('select name, twice(stock) as twice from items order by name').all();
      response.end(JSON.stringify(rows));
    }).listen(80);
  },
  async runClient() {
    deepEqual(await (await fetch('http://server')).json(), [
      { name: 'chair', twice: 4 },
      { name: 'lamp', twice: 2 },
    ]);
  },
});
