// The ways in which a cluster worker ends, as the primary sees them.
import cluster from 'node:cluster';
import { createServer } from 'node:net';
import { callbackOf, eventOf, printTable } from './tables.lib.mjs';

const roles = [cluster.isPrimary, cluster.isMaster, cluster.isWorker];
if (cluster.isPrimary) {
  cluster.setupMaster({ args: ['own'] });
  console.log(
    roles,
    cluster.settings.silent,
    await callbackOf((done) => cluster.disconnect(done)),
    cluster.disconnect(),
  );
  const endings = {
    signal: (worker) => worker.process.kill('SIGINT'),
    channel: (worker) => worker.process.disconnect(),
    cluster: () => callbackOf((done) => cluster.disconnect(done)),
    disconnect: (worker) => worker.send('disconnect'),
    destroy: (worker) => worker.send('destroy'),
  };
  await printTable(
    'ending',
    async (name) => {
      const worker = cluster.fork();
      const state = () => [
        worker.isConnected(),
        worker.isDead(),
        worker.exitedAfterDisconnect,
        Object.keys(cluster.workers),
      ];
      const before = [await eventOf(worker, 'message'), state()];
      return [
        before,
        await Promise.all([eventOf(worker, 'exit'), eventOf(worker, 'disconnect'), endings[name](worker)]),
        state(),
      ];
    },
    Object.keys(endings),
  );
} else {
  // Only a worker that runs out of work exits with this code.
  process.exitCode = 5;
  for (const server of [createServer(), createServer()])
    await eventOf(server.listen(0, '127.0.0.1'), 'listening');
  cluster.worker.on('message', (method) => cluster.worker[method]());
  cluster.worker.send([roles, process.argv.slice(2), cluster.worker.isConnected()]);
}
