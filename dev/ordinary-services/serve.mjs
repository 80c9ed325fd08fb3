import { once } from 'node:events';
import { after } from 'node:test';

/** Serves an application until the tests end. Returns the function that sends it a request with JSON. */
export async function serve(app, pool) {
  const server = app.listen(0, '127.0.0.1');
  await once(server, 'listening');
  after(() => {
    server.close().closeAllConnections();
    return pool.end();
  });
  return (method, path, body = {}, headers = {}) =>
    fetch(`http://127.0.0.1:${server.address().port}${path}`, {
      method,
      headers: { 'content-type': 'application/json', ...headers },
      body: JSON.stringify(body),
    });
}
