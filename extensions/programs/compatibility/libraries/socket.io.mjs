import { createServer } from 'node:http';
import { equal } from 'node:assert/strict';
import { Server } from 'socket.io';
import { io } from 'socket.io-client';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

await exchange({
  serve() {
    const server = createServer();
    new Server(server).on('connection', (socket) => {
      socket.on('add', (a, b, done) => done(a + b));
    });
    server.listen(80);
  },
  async runClient() {
    const socket = io('http://server');
    equal(await socket.emitWithAck('add', 2, 3), 5);
    socket.disconnect();
  },
});
