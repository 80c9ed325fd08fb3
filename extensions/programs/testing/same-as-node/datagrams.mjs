// UDP datagrams between two sockets of one machine.
import { createSocket } from 'node:dgram';
import { once } from 'node:events';

const server = createSocket('udp4', (message, { port, size, family }) => {
  console.log(String(message), size, family);
  server.send([Buffer.from('to '), message], port);
});
server.bind(0, '127.0.0.1');
await once(server, 'listening');
const { address, family, port } = server.address();
console.log(address, family, port > 0);
const client = createSocket('udp4');
client.send('first', 0, 3, port, 'localhost', (error, bytes) => console.log(error, bytes));
console.log(String((await once(client, 'message'))[0]));
client.connect(port);
await once(client, 'connect');
client.send(Buffer.from('second'));
console.log(String((await once(client, 'message'))[0]), client.remoteAddress().port === port);
client.send(Buffer.alloc(70_000), ({ code }) => {
  console.log(code);
  server.close();
  client.close(() => console.log('closed'));
});
for (const call of [() => client.connect(port), () => createSocket('tcp'), () => server.send('x', 0)])
  try {
    call();
  } catch ({ name, code }) {
    console.log(name, code);
  }
