// Paused sockets buffer incoming data, and do not keep the program alive.
import net from 'node:net';

const ports = [];
const server = net.createServer({ pauseOnConnect: true }, (socket) => {
  ports.push(socket.remotePort);
  setTimeout(() => {
    console.log('read so far', socket.bytesRead);
    socket.on('data', (data) => console.log(`${data.length > 0}`)).on('end', () => socket.end());
  }, 20);
  setTimeout(() => socket.resume(), 40);
});
server.listen(0, '127.0.0.1', () => {
  const { port } = server.address();
  const client = net.connect(port, '127.0.0.1', () => {
    ports.push(client.localPort);
    client.end('request');
  });
  client.on('close', () => {
    console.log('same port', ports[0] === ports[1], client.localAddress === undefined);
    intoOwnBuffer(port);
  });
  client.resume();
});

/** The program supplies its own read buffers, and pauses after each one. */
function intoOwnBuffer() {
  const buffers = [Buffer.alloc(2), Buffer.alloc(3)];
  const sender = net.createServer((socket) => socket.end('abcdefgh'));
  let [text, asked] = ['', 0];
  const callback = function (size, buffer) {
    text += buffer.toString('latin1', 0, size);
    setTimeout(() => this.resume(), 5);
    return false;
  };
  sender.listen(0, '127.0.0.1', () => {
    const onread = { buffer: () => buffers[asked++ % 2], callback };
    const socket = net.connect({ port: sender.address().port, host: '127.0.0.1', onread });
    socket.on('end', () => {
      console.log(text, asked > 3);
      sender.close();
      server.close();
      // This socket is never read, and the program exits anyway.
      const quiet = net.createServer((other) => other.unref()).unref();
      quiet.listen(0, '127.0.0.1', () => net.connect(quiet.address().port, '127.0.0.1').pause());
    });
  });
}
