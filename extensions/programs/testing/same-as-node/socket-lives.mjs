// The events of sockets and servers over their lifetime, and their properties at each point.
import { once } from 'node:events';
import { Socket, connect, createServer } from 'node:net';
import { setTimeout as wait } from 'node:timers/promises';

const HOST = '127.0.0.1';
let chapter = '';

function formatValue(value) {
  if (value instanceof Error) return `${value.code} ${value.message.replace(/\d{4,}/, 'PORT')}`;
  return typeof value === 'object' || value > 1000 ? typeof value : String(value);
}

/** Prints every event of an emitter. */
function printEvents(name, emitter) {
  const emit = emitter.emit.bind(emitter);
  emitter.emit = (event, ...values) => {
    // It is nondeterministic which end closes first, and how much has arrived at a server's first read.
    if (name !== 'accepted' || !['close', 'readable'].includes(event))
      console.log(chapter, name, event, ...values.map(formatValue));
    return emit(event, ...values);
  };
  return emitter;
}

const seen = (socket) =>
  console.log(
    chapter,
    ...['pending', 'readyState', 'timeout', 'bufferSize', 'remoteFamily', 'localFamily', 'remoteAddress'].map(
      (name) => `${name}=${socket[name]}`,
    ),
  );

async function pair(options = {}) {
  const server = printEvents('server', createServer(options)).listen(0, HOST);
  await once(server, 'listening');
  const client = printEvents('client', connect(server.address().port, HOST));
  const [accepted] = await once(server, 'connection');
  return { server, client, accepted: printEvents('accepted', accepted) };
}

const chapters = {
  async unconnected() {
    const socket = printEvents('socket', new Socket());
    seen(socket);
    socket.end();
    await wait(5);
    socket.on('error', () => {}).resetAndDestroy();
    await wait(5);
    seen(socket);
  },
  async connected() {
    const { server, client, accepted } = await pair();
    seen(client);
    seen(accepted);
    client.write('first', () => console.log('written'));
    client.end('last', () => console.log('ended'));
    await wait(20);
    accepted.resume();
    await wait(20);
    seen(client);
    seen(accepted);
    server.close();
  },
  async 'closed early'() {
    const { server, client, accepted } = await pair();
    client.destroy();
    accepted.resume();
    await wait(20);
    server.close(() => console.log('closed'));
    server.close((error) => console.log(formatValue(error)));
  },
  async listening() {
    const server = printEvents('server', createServer());
    server.close((error) => console.log(formatValue(error)));
    await wait(5);
    server.listen(0, HOST);
    console.log(server.listening, server.address());
    await once(server, 'listening');
    const other = printEvents('other', createServer()).on('error', (error) =>
      console.log(Object.keys(error)),
    );
    other.listen(server.address().port, HOST);
    await wait(5);
    server.close();
  },
  async 'looks up'() {
    const lookup = (host, options, done) => {
      console.log(host, options);
      done(new Error('nobody knows'));
    };
    printEvents('client', connect({ host: 'somewhere', port: 1, lookup })).on('error', () => {});
    await wait(5);
  },
};

for (const [name, run] of Object.entries(chapters)) {
  chapter = `${name}:`;
  await run();
  await wait(20);
}
