import assert from 'node:assert';
import { setTimeout } from 'node:timers/promises';
import Bottleneck from 'bottleneck';

const limiter = new Bottleneck({ minTime: 300 });
const jobs = Array.from({ length: 5 }, () => limiter.schedule(async () => Date.now()));
await setTimeout(200);
// The event loop is busy for a while.
Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1500);
const times = (await Promise.all(jobs)).slice(1);
const within = Math.max(...times) - Math.min(...times);
console.log(`${times.length} jobs started within ${within} ms, where 300 ms are to lie between two`);
assert.ok(within < 300);
