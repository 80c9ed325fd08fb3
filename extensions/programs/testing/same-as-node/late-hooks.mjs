// Async hooks that are enabled in a promise callback see only the program's own resources.
import { createHook } from 'node:async_hooks';

const told = [];
Promise.resolve().then(() => {
  createHook({ init: (id, type) => told.push(type) }).enable();
  process.nextTick(() => {});
});
process.on('exit', () => console.log(told.join()));
