import { createServer } from 'node:http';

/** Responds with the status that the path names, and never to `/never`. Logs an error before each 502. */
createServer(({ url = '' }, response) => {
  if (url === '/never') return;
  if (url === '/502') console.error(new Error('the store is gone'));
  response.statusCode = Number(url.slice(1));
  response.end();
}).listen(80);
