import { createServer } from 'node:http';

/** `/events` waits for the next `/publish`. */
const waiting = [];
createServer((request, response) => {
  if (request.url === '/events') return void waiting.push(response);
  for (const each of waiting.splice(0)) each.end('event');
  response.end('published');
}).listen(8080);
