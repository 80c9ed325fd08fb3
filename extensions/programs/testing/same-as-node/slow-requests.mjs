// A server times out requests that arrive too slowly, and serves others in the meantime.
import http from 'node:http';
import net from 'node:net';

const options = { headersTimeout: 400, requestTimeout: 1200, connectionsCheckingInterval: 50 };
const server = http.createServer(options, (request, response) => {
  request.on('error', ({ code }) => console.log(request.url, code));
  request.resume().on('end', () => response.end(request.url));
});
const exchange = (parts) =>
  new Promise((done) => {
    const socket = net.connect(server.address().port);
    let text = '';
    // A part that crosses the server's close resets the connection.
    socket.on('error', () => {});
    socket.on('data', (data) => (text += data)).on('close', () => done(text.split('\r\n')[0]));
    parts.forEach((part, at) => setTimeout(() => socket.writable && socket.write(part), at * 240));
  });
const head = (path) => `POST ${path} HTTP/1.1\r\nHost: a\r\nConnection: close\r\nContent-Length: 2\r\n\r\n`;
server.listen(0, async () => {
  console.log(
    await exchange(['GET / HTTP/1.1\r\n', 'Host: a\r\n', 'X: 1\r\n', 'Y: 2\r\n', 'Z: 3\r\n', '\r\n']),
  );
  console.log(await exchange([head('/slow'), 'a', 'b']));
  console.log(await exchange([head('/endless'), 'a']));
  console.log(await exchange([]));
  server.close();
});
