import { isMainThread, parentPort, threadId, workerData } from 'node:worker_threads';

let count = workerData.from;
// The worker prints nothing itself, because its lines would interleave at random with the main thread's.
const about = { isMainThread, threadId, count, given: process.argv[2] };
workerData.port?.postMessage(['through a port of its own', new Map([[1, new Date(0)]]), about]);
parentPort.on('message', (message) => {
  if (message === 'fail') throw new RangeError('failed');
  if (message === 'end') parentPort.close();
  if (message === 'stay') setInterval(() => {}, 1000);
  count += message.add ?? 0;
  parentPort.postMessage({ threadId, count, shared: Atomics.add(new Int32Array(workerData.memory), 0, 1) });
});
