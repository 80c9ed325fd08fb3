// A program that busy-waits on the clock, or sleeps without yielding to the event loop.
const start = Date.now();
while (Date.now() < start + 20);
const looked = performance.now();
while (performance.now() < looked + 20);
const since = process.hrtime.bigint();
const cells = new Int32Array(new SharedArrayBuffer(4));
console.log(Atomics.wait(cells, 0, 0, 20), Atomics.wait(cells, 0, 1, 20));
console.log(process.hrtime.bigint() - since >= 19_000_000n, Date.now() - start >= 59);
setTimeout(() => console.log('later'), 1);
