import { once } from 'node:events';
import http from 'node:http';
import { WebSocketServer } from 'ws';

console.log(typeof WebSocket, http.WebSocket === globalThis.WebSocket);

if (globalThis.WebSocket) {
  const server = new WebSocketServer({ port: 0, host: '127.0.0.1', perMessageDeflate: true });
  server.on('connection', (socket) =>
    socket.on('message', (data, isBinary) =>
      String(data) === 'bye' ? socket.close(4000, 'done') : socket.send(data, { binary: isBinary }),
    ),
  );
  await once(server, 'listening');
  const url = `ws://127.0.0.1:${server.address().port}`;

  class Own extends WebSocket {}
  const socket = new Own(url, ['chat']);
  console.log(socket instanceof WebSocket, socket.readyState === WebSocket.CONNECTING, WebSocket.name);
  await once(socket, 'open');
  console.log(socket.protocol, socket.extensions, socket.readyState);
  for (const [type, data] of [
    ['blob', 'text'],
    ['blob', new Uint8Array(3)],
    ['arraybuffer', new Blob(['x'.repeat(70_000)])],
  ]) {
    socket.binaryType = type;
    socket.send(data);
    const [event] = await once(socket, 'message');
    console.log(event instanceof MessageEvent, String(event.data), event.data.size ?? event.data.byteLength);
  }
  socket.send('bye');
  const [{ code, reason, wasClean }] = await once(socket, 'close');
  console.log(code, reason, wasClean, socket.readyState);

  await new Promise((resolve) => server.close(resolve));
  const [failure] = await once(new WebSocket(url), 'error');
  console.log(failure.type);
}
