// The connections that all routes share. This file has no known defect.
import Redis from 'ioredis';
import nodemailer from 'nodemailer';
import pg from 'pg';

const logError = (error) => console.error(error.message);

export const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, max: 10 });
pool.on('error', logError);
// The pool does not listen for the errors of a client while that client is checked out.
pool.on('connect', (client) => client.on('error', logError));

// A command whose connection breaks fails, and is not sent a second time.
export const redis = new Redis(process.env.REDIS_URL, {
  maxRetriesPerRequest: 0,
  autoResendUnfulfilledCommands: false,
  commandTimeout: 5000,
});
redis.on('error', logError);

export const mailer = nodemailer.createTransport(process.env.SMTP_URL);

/** Ends the request with a status code. */
export function refuse(status, message) {
  throw Object.assign(new Error(message), { status });
}

/** Returns the first row of a query, if there is one. */
export async function first(db, text, values) {
  return (await db.query(text, values)).rows[0];
}

/** Returns the first row of a query, or ends the request with 404. */
export async function found(db, text, values) {
  return (await first(db, text, values)) ?? refuse(404, 'not found');
}

/** Runs `work` in a transaction. A connection that cannot roll back is discarded. */
export async function transaction(work, isolation = 'read committed') {
  const client = await pool.connect();
  let broken;
  try {
    await client.query(`begin isolation level ${isolation}`);
    const result = await work(client);
    await client.query('commit');
    return result;
  } catch (error) {
    await client.query('rollback').catch((failure) => (broken = failure));
    throw error;
  } finally {
    client.release(broken);
  }
}

/** Runs `work` up to five times, for as long as it fails with an error that `isTransient` accepts. */
export async function retrying(isTransient, work) {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await work();
    } catch (error) {
      if (attempt === 5 || !isTransient(error)) throw error;
    }
  }
}

/** Charges a card, and returns the id of the charge. */
export async function charge(amount, description, idempotencyKey) {
  const response = await fetch('https://api.stripe.com/v1/charges', {
    method: 'POST',
    headers: {
      authorization: `Bearer ${process.env.STRIPE_KEY}`,
      ...(idempotencyKey && { 'idempotency-key': idempotencyKey }),
    },
    body: new URLSearchParams({ amount, currency: 'usd', source: 'tok_visa', description }),
    signal: AbortSignal.timeout(10_000),
  });
  const body = await response.json();
  if (!response.ok) refuse(response.status === 409 ? 409 : 502, 'the payment did not complete');
  return body.id;
}

/** Returns a handler that responds with the rows of a query, whose values are the path parameters. */
export function list(text) {
  return async (req, res) => res.json((await pool.query(text, Object.values(req.params))).rows);
}

/** Returns a handler that responds with one row of a query, whose values are the path parameters. */
export function show(text) {
  return async (req, res) => res.json(await found(pool, text, Object.values(req.params)));
}
