// The handler of an uncaught error runs in the async context in which the error was thrown.
import { AsyncLocalStorage, createHook, executionAsyncId } from 'node:async_hooks';
import { randomBytes } from 'node:crypto';
import { readFile } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';

const storage = new AsyncLocalStorage();
const ids = new Map();
createHook({ init: (id, type) => ids.set(id, type) }).enable();
process.on('uncaughtException', ({ message }) =>
  console.log(message, storage.getStore(), ids.get(executionAsyncId())),
);
const fail = (message) => () => {
  throw new Error(message);
};
const starts = {
  timer: (callback) => setTimeout(callback, 1),
  immediate: (callback) => setImmediate(callback),
  bytes: (callback) => randomBytes(1, callback),
  file: (callback) => readFile('/none', callback),
};
for (const [name, start] of Object.entries(starts)) {
  storage.run(`as ${name} began`, () => start(fail(name)));
  await wait(20);
}
