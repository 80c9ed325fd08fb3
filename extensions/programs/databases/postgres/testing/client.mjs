import pg from 'pg';

/** Returns the rows of the last statement, or the SQLSTATE of its error. */
export async function query(url, sql) {
  const client = new pg.Client(url).on('error', () => {});
  try {
    await client.connect();
    return [await client.query(sql)].flat().at(-1).rows;
  } catch (error) {
    return error.code;
  } finally {
    await client.end();
  }
}

/** Executes a statement and leaves its session open. */
export async function hold(url, sql) {
  const client = new pg.Client(url).on('error', () => {});
  await client.connect();
  await client.query(sql);
}

/** Sends the statements in one TCP segment, each as a transaction of its own. */
export async function pipeline(url, ...statements) {
  const client = new pg.Client(url);
  await client.connect();
  const { connection } = client;
  for (const event of ['commandComplete', 'readyForQuery']) connection.removeAllListeners(event);
  connection.stream.cork();
  for (const statement of statements) connection.query(statement);
  connection.stream.uncork();
  await new Promise((resolve) => connection.once('readyForQuery', resolve));
}

const sessions = new Map();

/** Like `query`, in a session that stays open for later calls with the same URL. */
export async function inSession(url, sql) {
  try {
    if (!sessions.has(url)) {
      sessions.set(
        url,
        new pg.Client(url).on('error', () => {}),
      );
      await sessions.get(url).connect();
    }
    return [await sessions.get(url).query(sql)].flat().at(-1).rows;
  } catch (error) {
    if (error.severity !== 'ERROR') sessions.delete(url);
    return error.code ?? 'disconnected';
  }
}

/** Sends the statements at once, and returns the first value or the SQLSTATE of each. */
export async function pipelined(url, ...statements) {
  const client = new pg.Client(url);
  await client.connect();
  const { connection } = client;
  const results = [];
  for (const event of ['rowDescription', 'dataRow', 'commandComplete', 'errorMessage', 'readyForQuery'])
    connection.removeAllListeners(event);
  connection.on('dataRow', ({ fields }) => results.push(fields[0]));
  connection.on('errorMessage', ({ code }) => results.push(code));
  for (const statement of statements) connection.query(statement);
  await new Promise((resolve) =>
    connection.on('readyForQuery', () => results.length === statements.length && resolve()),
  );
  return results;
}
