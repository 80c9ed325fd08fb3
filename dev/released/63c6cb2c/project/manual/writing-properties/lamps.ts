import { createServer } from 'node:http';

let left = 1000;

createServer((_request, response) => {
  left -= 1;
  response.end(`${left} lamps left`);
}).listen(8080);
