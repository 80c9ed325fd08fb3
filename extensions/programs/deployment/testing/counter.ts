import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';

/**
 * Starts a server that counts its requests in a file, under the key `field`. With `FORGETS=yes`, it ignores
 * the key that the other version uses.
 */
export function serve(version: string, field: string): void {
  const saved = JSON.parse(existsSync('state') ? readFileSync('state', 'utf8') : '{}') as Record<
    string,
    number
  >;
  let count = (process.env['FORGETS'] === 'yes' ? saved[field] : Object.values(saved)[0]) ?? 0;
  const server = createServer((_request, response) => {
    count += 1;
    writeFileSync('next', JSON.stringify({ [field]: count }), { flush: true });
    renameSync('next', 'state');
    response.end(`${version} ${count}`);
  }).listen(8080);
  process.on('SIGTERM', () => {
    console.log(`${version} is told to end`);
    if (process.env['STAYS'] !== 'yes') server.close().closeAllConnections();
  });
}
