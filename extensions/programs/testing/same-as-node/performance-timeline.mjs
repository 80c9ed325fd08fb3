// Queries and observers of the performance timeline, timed functions, and the resource timing buffer.
import {
  PerformanceEntry,
  PerformanceMark,
  PerformanceMeasure,
  PerformanceObserver,
  createHistogram,
} from 'node:perf_hooks';
import { attributesOf, callbackOf, noop, printTable } from './tables.lib.mjs';

const turn = () => new Promise((done) => setImmediate(done));
const namesOf = (entries) => entries.map(({ entryType, name }) => `${entryType} ${name}`);
function fill() {
  performance.clearMarks();
  performance.clearMeasures();
  performance.mark('b', { startTime: 30 });
  performance.mark('a', { startTime: 10 });
  performance.measure('a', { start: 20, end: 25 });
}

const [list, first] = await callbackOf((done) => {
  new PerformanceObserver(done).observe({ entryTypes: ['mark', 'measure'] });
  fill();
});
first.disconnect();
for (const source of [performance, list]) {
  await printTable(
    'by name',
    (name, type) => namesOf(source.getEntriesByName(name, type)),
    ['a', 'b'],
    [undefined, 'mark', 'measure'],
  );
  await printTable('by type', (type) => namesOf(source.getEntriesByType(type)), ['mark', 'measure']);
}
await printTable('no argument', (name) => performance[name](), [
  'getEntriesByType',
  'setResourceTimingBufferSize',
]);
await printTable('measure', (given) => performance.measure('m', ...given).toJSON(), [
  ['a', 'b'],
  [undefined, 'b'],
  [null, 'b'],
  [{}, 'b'],
  [{ end: 'b' }],
  [{ start: 'a', end: 12, detail: [1] }],
]);
await printTable('open measure', (from) => performance.measure('m', from).startTime, [
  undefined,
  null,
  'a',
  { start: 3 },
  { duration: 3 },
]);
console.log(performance.measure('m', 'nodeStart').startTime === performance.nodeTiming.nodeStart);
await printTable(
  'clear',
  (method, name) => (fill(), performance[method](name), namesOf(performance.getEntries())),
  ['clearMarks', 'clearMeasures'],
  [undefined, 'a', 'b'],
);
await printTable(
  'class',
  (name) => {
    const type = { PerformanceEntry, PerformanceMark, PerformanceMeasure }[name];
    return [
      performance.getEntries().map((each) => each instanceof type),
      attributesOf(type.prototype, Symbol.toStringTag),
    ];
  },
  ['PerformanceEntry', 'PerformanceMark', 'PerformanceMeasure'],
);
await printTable('constructor', () => new PerformanceEntry());
console.log(new PerformanceMark('c', { detail: [1] }).detail);

await printTable(
  'observer',
  async (buffered, next) => {
    fill();
    const calls = [];
    const observer = new PerformanceObserver((entries) => calls.push(namesOf(entries.getEntries())));
    observer.observe({ type: 'mark', buffered });
    performance.mark('c', { startTime: 40 });
    if (next === 'disconnect') observer.disconnect();
    else if (next !== 'nothing') observer.observe(next);
    performance.measure('d');
    await turn();
    observer.disconnect();
    return calls;
  },
  [undefined, true],
  ['nothing', 'disconnect', { type: 'measure' }, { type: 'measure', buffered: true }],
);
await printTable('after disconnect', () => {
  first.observe({ type: 'mark' });
  fill();
  return [namesOf(first.takeRecords()), first.disconnect()];
});

first.observe({ entryTypes: ['mark'], buffered: true });
console.log(namesOf(first.takeRecords()), first.disconnect());

await printTable('histogram', (histogram) => performance.timerify(noop, { histogram }).name, [
  undefined,
  null,
  {},
]);
await printTable('timed property', (key) => attributesOf(performance.timerify(noop), key), [
  'name',
  'length',
]);
const histogram = createHistogram();
const timed = (callee) => performance.timerify(callee, { histogram });
first.observe({ type: 'function' });
console.log(
  timed(Math.max)(1, 2),
  new (timed(Set))([3]),
  first.takeRecords().map(({ name, detail }) => [name, detail]),
);
const pending = timed(turn)();
console.log(histogram.count, await pending, await turn(), histogram.count);
first.disconnect();

await printTable(
  'full buffer',
  async (limit) => {
    performance.clearResourceTimings();
    performance.setResourceTimingBufferSize(2);
    let events = 0;
    const onFull = () => {
      events += 1;
      performance.setResourceTimingBufferSize(limit);
    };
    const add = (startTime) =>
      performance.markResourceTiming({ startTime, endTime: 9 }, `${startTime}`, 'fetch', globalThis, '');
    const buffered = () => namesOf(performance.getEntriesByType('resource'));
    performance.addEventListener('resourcetimingbufferfull', onFull);
    const entries = [1, 2, 3, 4, 5].map(add);
    const states = [buffered(), await turn(), buffered(), add(6).name, buffered(), await turn()];
    performance.removeEventListener('resourcetimingbufferfull', onFull);
    return [states, events, entries[0] instanceof PerformanceEntry];
  },
  [1, 2, 3],
);
