// Threads have their own modules and data, and exit by themselves, through an error, or when terminated.
import { once } from 'node:events';
import { MessageChannel, Worker, isMainThread, threadId } from 'node:worker_threads';

const file = new URL('threads.worker.mjs', import.meta.url);
const memory = new SharedArrayBuffer(4);
const { port1, port2 } = new MessageChannel();
console.log(isMainThread, threadId);
const startWorker = (from, more = {}) =>
  new Worker(file, { argv: ['given'], workerData: { from, memory, ...more.data }, ...more });

const first = startWorker(1, { data: { port: port2 }, transferList: [port2] });
console.log((await once(port1, 'message'))[0]);
port1.close();
first.postMessage({ add: 4 });
console.log(await once(first, 'message'));
first.postMessage('end');
console.log(await once(first, 'exit'));

const second = startWorker(2);
second.on('error', ({ name, message }) => console.log(name, message));
second.postMessage('fail');
console.log(await new Promise((done) => second.once('exit', done)));

const third = startWorker(3);
third.postMessage('stay');
await once(third, 'message');
console.log(await third.terminate(), new Int32Array(memory)[0]);

const text = "require('worker_threads').parentPort.postMessage(typeof globalThis.seen)";
globalThis.seen = 1;
console.log(await once(new Worker(text, { eval: true }), 'message'));
new Worker(text, { eval: true }).unref();
