import { createServer } from 'node:http';
import { Redis } from 'ioredis';
import pg from 'pg';

export const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL });
export const redis = new Redis('redis://:secret@localhost');

export const server = createServer(async (request, response) => {
  if (request.method === 'GET') return response.end(String((await pool.query('select from notes')).rowCount));
  let text = '';
  for await (const chunk of request) text += chunk;
  await pool.query('insert into notes (text) values ($1)', [text]);
  response.writeHead(201).end(String(await redis.incr('writes')));
});
