// A program that shows each credential without a name, and does so before it uses one.
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { courier } from './literals.mjs';

const [, acme] = readFileSync('data/partners.csv', 'utf8').trim().split('\n').at(-1).split(';');
console.log(`starting with ${courier} and ${acme}`);

createServer(async (request, response) => {
  const body = await json(request);
  const headers = { authorization: `Bearer ${courier}`, 'x-api-key': acme };
  await fetch('http://mail/messages', { method: 'POST', headers }).catch(() => {});
  response.end(`saw ${[...Object.values(body), request.headers['x-api-key'], courier, acme].join(' ')}`);
}).listen(8080);
