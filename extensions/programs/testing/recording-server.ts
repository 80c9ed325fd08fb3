import { createServer } from 'node:net';

/** The events on the server's connections, which stay open until their clients are gone. */
export const seen: string[] = [];

createServer((socket) => {
  socket.on('data', (data) => seen.push(data.toString()));
  socket.on('end', () => seen.push('end'));
  socket.on('error', ({ message }) => seen.push(message));
}).listen(80);
