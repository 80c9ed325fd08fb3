import { DatabaseSync } from 'node:sqlite';

const [path, mode] = process.argv.slice(2);
const database = new DatabaseSync(path);
database.exec(`pragma journal_mode = ${mode}; create table if not exists items (id integer primary key)`);

/**
 * Runs a statement, and returns its rows or its error message.
 *
 * @param {string} statement
 */
export function run(statement) {
  try {
    return database.prepare(statement).all();
  } catch (error) {
    return /** @type {Error} */ (error).message;
  }
}
