// The arguments that module functions reject, and the warnings that Node's own code emits.
import { EventEmitter } from 'node:events';
import { builtinModules, createRequire, isBuiltin } from 'node:module';
import { performance } from 'node:perf_hooks';

const require = createRequire(import.meta.url);
const calls = {
  nothing: () => require(''),
  number: () => require(5),
  unknown: () => require('node:unknown'),
  place: () => createRequire('here'),
  mark: () => performance.mark(),
  timeout: () => AbortSignal.timeout(-1),
};
for (const [name, call] of Object.entries(calls))
  try {
    console.log(name, call());
  } catch ({ code, message }) {
    console.log(name, code, message);
  }
await import('node:unknown').catch(({ code }) => console.log(code));
console.log(isBuiltin('fs'), isBuiltin('unknown'), builtinModules.includes('inspector'));
console.log(typeof WebSocket, typeof EventSource, 'Temporal' in globalThis);

process.on('warning', ({ name, message }) => console.log(name, message));
const emitter = new EventEmitter();
for (let count = 0; count < 11; count += 1) emitter.on('order', () => {});
