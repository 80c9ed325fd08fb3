// Async hooks, and the async context that connections keep.
import {
  AsyncLocalStorage,
  AsyncResource,
  createHook,
  executionAsyncId,
  triggerAsyncId,
} from 'node:async_hooks';
import net from 'node:net';

const told = [];
const timers = new Set();
const hook = createHook({
  init(id, type, trigger) {
    if (!/^(?:Timeout|Immediate|Own)$/.test(type)) return;
    timers.add(id);
    told.push(`${type} by ${trigger === executionAsyncId()}`);
  },
  before: (id) => timers.has(id) && told.push('before'),
  after: (id) => timers.has(id) && told.push('after'),
  destroy: (id) => timers.delete(id),
}).enable();

const own = new AsyncResource('Own');
setTimeout(() => {
  const id = executionAsyncId();
  setImmediate(() => {
    told.push(`triggered ${triggerAsyncId() === id}`);
    own.runInAsyncScope(() => told.push(`inside ${executionAsyncId() === own.asyncId()}`));
    own.emitDestroy();
    setTimeout(() => {
      hook.disable();
      console.log(told.join(', '));
      console.log(timers.size);
      values();
    }, 20);
  });
}, 5);

/** A socket's events run in the context in which it was opened, and a server's in that of its `listen` call. */
function values() {
  const storage = new AsyncLocalStorage();
  const server = net.createServer((socket) => {
    console.log('server', storage.getStore());
    socket.end('answer');
  });
  const opened = () =>
    storage.run('client', () => {
      const socket = net.connect(server.address().port, '127.0.0.1');
      storage.run('listener', () => socket.on('data', () => console.log('data', storage.getStore())));
      socket.on('end', () => console.log('end', storage.getStore()));
      socket.on('close', () => server.close());
    });
  storage.run('server', () => server.listen(0, '127.0.0.1', () => storage.exit(opened)));
}

try {
  createHook({ init: 1 });
} catch ({ code, message }) {
  console.log(code, message);
}
