import cluster from 'node:cluster';
import { once } from 'node:events';
import { createServer } from 'node:net';

if (cluster.isWorker) {
  const server = createServer().listen({ port: Number(process.env.PORT), exclusive: true });
  server
    .on('listening', () => process.send(server.address().port))
    .on('error', ({ code }) => process.send(code));
} else {
  const portOf = async (PORT) => (await once(cluster.fork({ PORT }), 'message'))[0];
  const first = await portOf(0);
  console.log((await portOf(0)) === first, await portOf(first));
  for (const worker of Object.values(cluster.workers)) worker.process.kill();
}
