import { DatabaseSync } from 'node:sqlite';

const [path, mode] = process.argv.slice(2);
const database = new DatabaseSync(path);
database.exec(`pragma journal_mode = ${mode}; create table if not exists items (id integer primary key)`);

/**
 * The rows of a statement, or the message of its error.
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
