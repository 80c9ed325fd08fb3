import express from 'express';

/** A counter service. It keeps the value in a separate store, which only supports reads and writes. */

const STORE = 'http://store:8080/value';
const { ONE_AT_A_TIME = 'no' } = process.env;

async function increment(): Promise<number> {
  const { value } = (await (await fetch(STORE)).json()) as { value: number };
  const next = value + 1;
  const written = await fetch(STORE, { method: 'PUT', body: JSON.stringify({ value: next }) });
  if (!written.ok) throw new Error('the store refuses');
  return next;
}

/** A promise that resolves when the most recently queued increment has succeeded or failed. */
let last: Promise<unknown> = Promise.resolve();

/** Serialises increments. Concurrent ones would read the same value, and one would be lost. */
function incrementInTurn(): Promise<number> {
  const next = last.then(increment);
  last = next.catch(() => {});
  return next;
}

const app = express();

app.post('/increment', async (_request, response) => {
  const value = await (ONE_AT_A_TIME === 'yes' ? incrementInTurn() : increment());
  response.json({ value });
});

app.listen(8080);
