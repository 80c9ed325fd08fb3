// Workers share a port, and each gets connections in turn.
import cluster from 'node:cluster';
import http from 'node:http';

const fetchFrom = (port) =>
  new Promise((done) => {
    http.get({ port, host: '127.0.0.1', agent: false }, async (response) =>
      done(String(await response.toArray())),
    );
  });

if (cluster.isPrimary) {
  const ports = new Set();
  const workers = [cluster.fork({ GREETING: 'hello' }), cluster.fork({ GREETING: 'hello' })];
  console.log(Object.keys(cluster.workers).join(), workers[0].isDead());
  let online = 0;
  cluster.on('online', () => (online += 1));
  cluster.on('listening', (_worker, { port }) => ports.add(port));
  cluster.on('message', async (worker, message) => {
    worker.ready = true;
    if (workers.some((each) => !each.ready)) return;
    const answers = [];
    for (let count = 0; count < 4; count += 1) answers.push(await fetchFrom(message.port));
    console.log(answers.sort().join(), online, ports.size);
    workers[1].process.kill('SIGKILL');
  });
  cluster.on('exit', (worker, code, signal) => {
    console.log(
      'exit',
      worker.id,
      code,
      signal,
      worker.exitedAfterDisconnect,
      Object.keys(cluster.workers).length,
    );
    if (worker.id === 2) workers[0].disconnect();
  });
} else {
  const server = http.createServer((_request, response) => {
    response.end(`${process.env.GREETING} ${cluster.worker.id}`);
  });
  server.listen(0, '127.0.0.1', () => process.send({ port: server.address().port }));
}
