import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import threads from 'node:worker_threads';

const { locks } = threads;
console.log(typeof locks, globalThis.navigator?.locks === locks);

const holding = (label, ms) => async (lock) => {
  console.log('granted', label, lock?.name, lock?.mode);
  await sleep(ms);
  return label;
};
const outcome = (promise) => promise.catch((error) => `${error.name}: ${error.message}`);
const names = async () =>
  Object.entries(await locks.query()).map(
    ([state, all]) => `${state} ${all.map(({ name, mode }) => name + mode)}`,
  );

if (locks) {
  const shared = { mode: 'shared' };
  const queue = [
    locks.request('a', shared, holding(1, 20)),
    locks.request('a', shared, holding(2, 40)),
    locks.request('a', holding(3, 20)),
    locks.request('a', shared, holding(4, 20)),
    locks.request('a', { ifAvailable: true }, holding(5, 1)),
  ];
  console.log('requested', await names());
  console.log(await Promise.all(queue), await names());

  const stolen = outcome(locks.request('b', holding('victim', 60)));
  const aborted = outcome(locks.request('b', { signal: AbortSignal.timeout(5) }, holding('late', 1)));
  await sleep(30);
  console.log(await locks.request('b', { steal: true }, holding('thief', 1)), await stolen, await aborted);

  console.log(await outcome(locks.request('c', () => Promise.reject(new Error('failed')))), await names());
  for (const given of [
    ['-a', {}],
    ['a', { steal: true, ifAvailable: true }],
    ['a', { steal: true, ...shared }],
  ])
    console.log(await outcome(locks.request(...given, () => {})));

  const code = `const { locks, parentPort } = require('node:worker_threads');
    locks.request('d', () => new Promise((resolve) => { parentPort.postMessage('held'); setTimeout(resolve, 200); }));`;
  const worker = new threads.Worker(code, { eval: true });
  await once(worker, 'message');
  console.log(await locks.request('d', { ifAvailable: true }, (lock) => lock));
  const alive = setInterval(() => {}, 100);
  console.log(await locks.request('d', holding('after the thread', 1)));
  clearInterval(alive);
}
