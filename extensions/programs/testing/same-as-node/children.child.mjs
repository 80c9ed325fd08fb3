import { createServer } from 'node:http';

const [, , kind] = process.argv;
console.log('child', kind, process.env.COLOUR, process.connected, typeof process.send);
if (kind === 'fails') throw new Error('a fault');
if (kind === 'ends') process.exitCode = 4;
if (kind === 'serves') {
  const server = createServer((_request, response) => response.end('from a child')).listen(0, () =>
    process.send({ port: server.address().port }),
  );
  process.on('message', (message) => {
    console.log('told', message);
    process.disconnect();
    server.close();
  });
}
