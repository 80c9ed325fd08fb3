import { createServer } from 'node:http';

/** Responds with the status that the path names, and never to `/never`. Logs an error before a 404 or 502. */
createServer(({ url = '' }, response) => {
  if (url === '/never') return;
  if (url === '/502') console.error(new Error('the store is gone'));
  if (url === '/404') console.error('no such page');
  response.statusCode = Number(url.slice(1));
  response.end();
}).listen(80);
