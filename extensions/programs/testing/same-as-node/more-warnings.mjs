// Warnings about overlong delays and calls without effect, which are written to stderr.
import net from 'node:net';
import { performance, PerformanceEntry, PerformanceResourceTiming } from 'node:perf_hooks';
import { setTimeout as wait } from 'node:timers/promises';
import { BroadcastChannel } from 'node:worker_threads';
import { outcomeOf } from './outcomes.lib.mjs';

process.on('warning', ({ name, code, message }) => console.log(name, code, message));
clearTimeout(setTimeout(() => {}, 2 ** 32));
net._setSimultaneousAccepts?.();
net._setSimultaneousAccepts?.();
await wait(5);

const channel = new BroadcastChannel('nobody hears it');
console.log(outcomeOf(() => channel.postMessage(Symbol('text'))));
channel.close();

const timer = setTimeout(() => {
  const count = () => process.getActiveResourcesInfo().filter((type) => type === 'Timeout').length;
  const before = count();
  clearTimeout(timer);
  console.log(before, count());
}, 1);
await wait(5);

const times = `startTime redirectStartTime redirectEndTime postRedirectStartTime finalServiceWorkerStartTime
  finalNetworkRequestStartTime finalNetworkResponseStartTime endTime encodedBodySize decodedBodySize`;
const timing = Object.fromEntries(times.split(/\s+/).map((name) => [name, 0]));
const entry = performance.markResourceTiming(
  { ...timing, finalConnectionTimingInfo: null },
  'name',
  'fetch',
  globalThis,
  '',
);
console.log(entry instanceof PerformanceEntry, entry instanceof PerformanceResourceTiming, String(entry));
