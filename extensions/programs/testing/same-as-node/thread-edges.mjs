import { once } from 'node:events';
import { MessageChannel, Worker, postMessageToThread } from 'node:worker_threads';

const listener = new Worker("process.on('workerMessage', () => {}); setInterval(() => {}, 1000)", {
  eval: true,
});
const alive = setInterval(() => {}, 1000);
console.log('a new thread gets a message', await postMessageToThread(listener.threadId, 1));
clearInterval(alive);
listener.on('exit', () => console.log('the exit of an unreferenced thread is never seen')).unref();

const { port1, port2 } = new MessageChannel();
const warned = once(process, 'warning');
port2.postMessage(null, [port1]);
console.log((await warned)[0].message);

const channel = new MessageChannel();
new Worker('', { eval: true, workerData: channel.port2, transferList: [channel.port2] });
await once(
  channel.port1.on('message', () => {}),
  'close',
);
console.log('a port closes with the thread that has its other end');

try {
  new Worker('', { eval: true, workerData: () => {} });
} catch ({ name }) {
  console.log(name, 'leaves nothing that keeps the program alive');
}
