import { once } from 'node:events';
import { equal } from 'node:assert/strict';
import WebSocket, { WebSocketServer } from 'ws';
import { exchange, outcome } from './exchange.mjs';

export { outcome };

await exchange({
  serve() {
    new WebSocketServer({ port: 80 }).on('connection', (socket) => {
      socket.on('message', (data) => socket.send(`${data}!`));
    });
  },
  async runClient() {
    const socket = new WebSocket('ws://server');
    await once(socket, 'open');
    for (const word of ['hello', 'x'.repeat(70_000)]) {
      socket.send(word);
      const [data] = await once(socket, 'message');
      equal(String(data), `${word}!`);
    }
    socket.close();
    await once(socket, 'close');
  },
});
