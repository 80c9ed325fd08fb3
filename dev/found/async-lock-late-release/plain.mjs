import assert from 'node:assert';
import { setTimeout } from 'node:timers/promises';
import AsyncLock from 'async-lock';

const lock = new AsyncLock({ maxExecutionTime: 1000 });
let running = 0;
let most = 0;
const quick = async () => {
  most = Math.max(most, (running += 1));
  await setTimeout(600);
  running -= 1;
};
// The first task loses the lock after 1 s, and returns while the second has it.
await Promise.allSettled([() => setTimeout(1300), quick, quick].map((task) => lock.acquire('key', task)));
console.log(`${most} tasks that kept to their time ran at once`);
assert.equal(most, 2);
