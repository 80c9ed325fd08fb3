// Assigned and deleted globals are visible as bare names. `console` and `process` have the same shape as Node's.
import { Console } from 'node:console';
import { createRequire } from 'node:module';
import { outcomeOf } from './outcomes.lib.mjs';

const real = { fetch, performance, setTimeout, process, console };
globalThis.fetch = () => 'own';
globalThis.performance = { now: () => 'never' };
Object.defineProperty(globalThis, 'setTimeout', {
  value: () => 'at once',
  writable: true,
  configurable: true,
});
console.log(fetch(), performance.now(), setTimeout());
delete globalThis.fetch;
console.log(typeof fetch, 'fetch' in globalThis);
for (const [name, value] of Object.entries(real)) globalThis[name] = value;
console.log(fetch === real.fetch, setTimeout === real.setTimeout);
console.log(outcomeOf(() => (globalThis.crypto = 5)) === 5, typeof crypto);
for (const name of ['process', 'performance', 'crypto', 'queueMicrotask', 'NaN', 'structuredClone']) {
  const { get, set, writable, enumerable, configurable } = Object.getOwnPropertyDescriptor(globalThis, name);
  console.log(name, typeof get, typeof set, writable, enumerable, configurable);
}
const fs = createRequire(import.meta.url)('node:fs');
for (const name of ['promises', 'constants', 'readFile']) {
  const { get, set, writable, enumerable } = Object.getOwnPropertyDescriptor(fs, name);
  console.log(name, typeof get, typeof set, writable, enumerable);
}

console.log(console instanceof Console, Object.getPrototypeOf(console).constructor === Object);
console.log(console.profile(), console.timeStamp(), typeof console.context());
console.log(process.constructor.name, process instanceof process.constructor, String(process));
for (const code of ['5', 'text', '', null, true, 1.5, 3])
  console.log(
    outcomeOf(() => {
      process.exitCode = code;
      return process.exitCode;
    }),
  );
console.log(outcomeOf(() => process.exit('text')));
const names = ['version', 'pid', 'platform', 'config'];
console.log(names.map((name) => Object.getOwnPropertyDescriptor(process, name).writable));
for (const given of [['a', 5], ['a', 'b', 5], ['a', []], [{}], ['a', { code: 5 }], []])
  console.log(outcomeOf(() => process.emitWarning(...given)));
process.title = 7;
process.stdout.destroy();
console.log(process.title);
process.exitCode = '0';
