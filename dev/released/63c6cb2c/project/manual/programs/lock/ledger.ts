import { createServer } from 'node:http';

/** The request bodies that the ledger has received. */

const entries: string[] = [];

const server = createServer((request, response) => {
  let text = '';
  request.on('data', (chunk: Buffer) => {
    text += chunk.toString();
  });
  request.on('end', () => {
    entries.push(text);
    response.end(String(entries.length));
  });
});

server.listen(8080);
