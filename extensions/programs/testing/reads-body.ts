import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

export const bodies: string[] = [];

createServer((request, response) => {
  void text(request).then((body) => {
    bodies.push(body);
    response.end();
  });
}).listen(80);
