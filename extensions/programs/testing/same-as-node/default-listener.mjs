// A server without an address also listens on IPv6, so it sees its IPv4 peers by their mapped addresses.
import { once } from 'node:events';
import { createServer } from 'node:http';

const ports = new Set();
const server = createServer({ keepAliveTimeout: 2000 }, ({ socket }, response) => {
  ports.add(socket.remotePort);
  response.end(`${socket.remoteAddress} ${socket.remoteFamily} ${socket.localAddress}`);
}).listen(0);
await once(server, 'listening');
const { address, family, port } = server.address();
console.log(address, family);

// `fetch` does not reuse a connection that the server closes within 2 s.
for (let count = 0; count < 3; count += 1) {
  console.log(await (await fetch(`http://127.0.0.1:${port}/`)).text());
  await new Promise((resolve) => setTimeout(resolve, 20));
}
console.log(ports.size);
server.close();
