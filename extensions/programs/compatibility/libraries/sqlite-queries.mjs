import { createServer } from 'node:http';
import { deepEqual } from 'node:assert/strict';
import Database from 'better-sqlite3';
import { eq } from 'drizzle-orm';
import { drizzle } from 'drizzle-orm/better-sqlite3';
import { integer, sqliteTable, text } from 'drizzle-orm/sqlite-core';
import knex from 'knex';
import { Kysely, SqliteDialect } from 'kysely';
import { DataSource, EntitySchema } from 'typeorm';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

const TABLE = 'create table items (id integer primary key, name text, stock integer)';

/** Each query builder adds an item, sells it in the same transaction, and returns all rows. */
const QUERIES = {
  async drizzle() {
    const items = sqliteTable('items', { id: integer().primaryKey(), name: text(), stock: integer() });
    const database = drizzle(new Database('drizzle.db'));
    database.run(TABLE);
    database.transaction((transaction) => {
      transaction.insert(items).values({ name: 'lamp', stock: 1 }).run();
      transaction.update(items).set({ stock: 0 }).where(eq(items.name, 'lamp')).run();
    });
    return database.select().from(items).all();
  },
  async knex() {
    const connection = { filename: 'knex.db' };
    const database = knex({ client: 'better-sqlite3', connection, useNullAsDefault: true });
    await database.raw(TABLE);
    await database.transaction(async (transaction) => {
      await transaction('items').insert({ name: 'lamp', stock: 1 });
      await transaction('items').where({ name: 'lamp' }).update({ stock: 0 });
    });
    return database('items').select();
  },
  async kysely() {
    const file = new Database('kysely.db');
    file.exec(TABLE);
    const database = new Kysely({ dialect: new SqliteDialect({ database: file }) });
    await database.transaction().execute(async (transaction) => {
      await transaction.insertInto('items').values({ name: 'lamp', stock: 1 }).execute();
      await transaction.updateTable('items').set({ stock: 0 }).where('name', '=', 'lamp').execute();
    });
    return database.selectFrom('items').selectAll().execute();
  },
  async typeorm() {
    const columns = { id: { type: Number, primary: true }, name: { type: String }, stock: { type: Number } };
    const entities = [new EntitySchema({ name: 'items', columns })];
    const database = new DataSource({
      type: 'better-sqlite3',
      database: 'typeorm.db',
      entities,
      synchronize: true,
    });
    await database.initialize();
    await database.transaction(async (transaction) => {
      await transaction.insert('items', { id: 1, name: 'lamp', stock: 1 });
      await transaction.update('items', { name: 'lamp' }, { stock: 0 });
    });
    return database.getRepository('items').find();
  },
};

/** Over better-sqlite3. */
await exchange({
  serve() {
    createServer(async (request, response) => {
      response.end(JSON.stringify(await QUERIES[request.url.slice(1)]()));
    }).listen(80);
  },
  async runClient() {
    for (const name of Object.keys(QUERIES))
      deepEqual(await (await fetch(`http://server/${name}`)).json(), [{ id: 1, name: 'lamp', stock: 0 }]);
  },
});
