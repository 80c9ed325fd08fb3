import { closeSync, existsSync, fsyncSync, openSync, readFileSync, writeSync } from 'node:fs';
import { createServer } from 'node:http';

// The bug: the file is synced, but its directory is not. Only the disk model `posix` can lose it.
createServer((request, response) => {
  if (request.method === 'POST') {
    const file = openSync('/ledger', 'a');
    writeSync(file, 'x');
    fsyncSync(file);
    closeSync(file);
  }
  response.end(String(existsSync('/ledger') ? readFileSync('/ledger', 'utf8').length : 0));
}).listen(8080);
