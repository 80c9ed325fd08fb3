import { createServer } from 'node:http';
import { hostname } from 'node:os';

createServer((request, response) => {
  let length = 0;
  request.on('data', (data) => (length += data.length));
  request.on('end', () => response.end(length === 0 ? hostname() : 'x'.repeat(length)));
}).listen(8080);

export async function get(url, length = 0) {
  const response = await fetch(url, length === 0 ? {} : { method: 'POST', body: 'x'.repeat(length) });
  const text = await response.text();
  return response.ok ? (length === 0 ? text : text.length) : response.status;
}
