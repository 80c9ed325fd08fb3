import { createServer } from 'node:http';

const port = Number(process.env['PORT'] ?? 8080);
let served = 0;

const server = createServer((request, response) => {
  let body = '';
  request.setEncoding('utf8');
  request.on('data', (chunk: string) => {
    body += chunk;
  });
  request.on('end', () => {
    served += 1;
    response.setHeader('content-type', 'application/json');
    response.end(JSON.stringify({ method: request.method, url: request.url, body, served }));
  });
});

server.listen(port, () => {
  console.log(`listening on ${port}`);
});
