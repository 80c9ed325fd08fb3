import assert from 'node:assert';
import pThrottle from 'p-throttle';

const throttled = pThrottle({ limit: 2, interval: 200, strict: true })(() => Date.now());
const calls = Array.from({ length: 8 }, () => throttled());
// The event loop is busy for a while.
Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 700);
const times = (await Promise.all(calls)).slice(2);
const within = Math.max(...times) - Math.min(...times);
console.log(`${times.length} calls within ${within} ms, where 2 in 200 ms are allowed`);
assert.ok(within < 200);
