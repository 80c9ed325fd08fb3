// After a timer or immediate throws, the next one runs before the ticks that the failed one has queued.
import { setInterval as intervals, setTimeout as wait, scheduler } from 'node:timers/promises';
import { outcomeOf } from './outcomes.lib.mjs';

process.on('uncaughtException', ({ message }) => console.log('uncaught', message));
process.on('unhandledRejection', ({ message }) => console.log('unhandled', message));
process.on('rejectionHandled', (promise) => console.log('handled', promise === late));
const fail = (name) => {
  process.nextTick(() => console.log('tick after', name));
  Promise.resolve().then(() => console.log('promise after', name));
  throw new Error(name);
};
for (const start of [setImmediate, (callback) => setTimeout(callback, 1)]) {
  start(() => console.log('first'));
  start(() => fail('second'));
  start(() => console.log('third'));
  start(() => console.log('fourth'));
  // All four must be due together, even if a real clock has ticked between their starts.
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 5);
  await wait(20);
}
const late = Promise.reject(new Error('late'));
await wait(5);
late.catch(() => console.log('caught'));
await wait(5);

const timer = setTimeout(() => console.log('never'), 1.5);
console.log(timer._idleTimeout, timer._repeat, timer._destroyed, typeof timer._onTimeout);
timer.close();
timer.refresh();
console.log(timer._idleTimeout, timer._destroyed, setInterval(() => {}, 5).unref()._repeat);
for (const options of [5, { signal: 5 }, { ref: 5 }]) {
  await wait(1, 1, options).catch(({ code, message }) => console.log(code, message));
  await intervals(1, 1, options)
    .next()
    .catch(({ code, message }) => console.log(code, message));
}
console.log(outcomeOf(() => new scheduler.constructor()));
const stop = new AbortController();
const each = intervals(1, 'value', { signal: stop.signal });
console.log((await each.next()).value);
stop.abort('enough');
await each.next().catch(({ name, cause }) => console.log(name, cause));
console.log((await each.next()).done);
