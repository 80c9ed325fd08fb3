import { Worker, threadId } from 'node:worker_threads';
import { HEARTBEAT, PAUSE_AT, PENDING, WATCHING, shared } from './heartbeat.ts';

const TICK_MS = 100;

/**
 * The number of the watchdog's 100 ms intervals without progress after which it interrupts the watched thread
 * to inspect it. Growth of the process by `MAX_GROWTH_BYTES` also triggers an inspection.
 */
const MAX_STALLED_TICKS = 3;
const MAX_GROWTH_BYTES = 128 * 2 ** 20;

/**
 * The number of the watchdog's 100 ms intervals after which a request to inspect the watched thread is
 * abandoned and made again.
 */
const MAX_WAIT_TICKS = 100;

/**
 * The source code of the watchdog thread. It uses the inspector, which can run code even on a thread that is
 * in an endless loop, but reaches worker threads only through the main thread.
 */
const SOURCE = `
const { workerData: { shared, expression, isMainThread } } = require('node:worker_threads');
let [last, stuck, size, session, waited] = [0, 0, Infinity, null, 0];
const attached = [];
const disconnectIfDone = () => {
  if (Atomics.load(shared, ${PENDING}) !== 0 && (waited += 1) < ${MAX_WAIT_TICKS}) return;
  waited = 0;
  // Sessions with workers would outlive this one, and keep a debugger from closing.
  for (const sessionId of attached.splice(0)) session.post('NodeWorker.detach', { sessionId });
  session?.disconnect();
  session = null;
};
setInterval(() => {
  disconnectIfDone();
  const [beat, rss] = [Atomics.load(shared, ${HEARTBEAT}), process.memoryUsage.rss()];
  [last, stuck, size] = [beat, beat === last ? stuck + 1 : 0, Math.min(size, rss)];
  if (session !== null || beat === 0 || Atomics.load(shared, ${WATCHING}) === 0) return;
  if (stuck < ${MAX_STALLED_TICKS} && rss - size < ${MAX_GROWTH_BYTES}) return;
  const pauseAt = Atomics.load(shared, ${PAUSE_AT});
  if (pauseAt !== 0 && process.uptime() * 10 >= pauseAt) return;
  size = rss;
  Atomics.store(shared, ${PENDING}, 1);
  session = new (require('node:inspector').Session)();
  session.connectToMainThread();
  const done = () => setImmediate(disconnectIfDone);
  if (isMainThread) return session.post('Runtime.evaluate', { expression }, done);
  const message = JSON.stringify({ id: 1, method: 'Runtime.evaluate', params: { expression } });
  session.on('NodeWorker.attachedToWorker', ({ params: { sessionId } }) => {
    if (session === null) return;
    attached.push(sessionId);
    session.post('NodeWorker.sendMessageToWorker', { sessionId, message });
  });
  session.on('NodeWorker.receivedMessageFromWorker', done);
  session.post('NodeWorker.enable', { waitForDebuggerOnStart: false });
}, ${TICK_MS});`;

/**
 * Starts a thread that interrupts this one to call `inspect` during long steps and when the process grows.
 * `inspect` may return a function that stops the step.
 */
export function startWatchdogThread(inspect: () => (() => void) | null): void {
  const key = `lockstep.watchdog.${threadId}`;
  Object.defineProperty(globalThis, Symbol.for(key), {
    configurable: true,
    value() {
      const done = (): void => void Atomics.store(shared, PENDING, 0);
      const stop = inspect();
      if (stop === null) return done();
      // Delay the next inspection, or its message would be terminated instead of the program.
      setTimeout(done);
      stop();
    },
  });
  const workerData = {
    shared,
    expression: `globalThis[Symbol.for('${key}')]?.()`,
    isMainThread: threadId === 0,
  };
  // If the thread fails, runs continue without a watchdog.
  new Worker(SOURCE, { eval: true, workerData, execArgv: [], env: {} }).on('error', () => {}).unref();
}
