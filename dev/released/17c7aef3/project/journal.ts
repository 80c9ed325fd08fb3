import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';

// The bug: an entry is acknowledged without fsync.
createServer((request, response) => {
  if (request.method === 'POST') appendFileSync('/journal', 'x');
  response.end(String(existsSync('/journal') ? readFileSync('/journal', 'utf8').split('x').length - 1 : 0));
}).listen(8080);
