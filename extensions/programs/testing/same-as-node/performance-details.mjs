// `performance` validates its arguments, and returns entries in order of their start times.
import { PerformanceMark, PerformanceObserver, performance } from 'node:perf_hooks';
import { outcomeOf } from './outcomes.lib.mjs';

console.log(performance instanceof EventTarget, String(performance), Object.keys(performance).length);
for (const given of [
  [],
  ['a', 5],
  ['a', { startTime: -1 }],
  ['a', { startTime: 'x' }],
  ['nodeStart'],
  ['a', null],
])
  console.log(outcomeOf(() => performance.mark(...given)));
console.log(
  outcomeOf(() => new PerformanceMark()),
  new PerformanceMark('own', { startTime: 3 }).startTime,
);
performance.clearMarks();
performance.mark('A', { startTime: 10 });
performance.mark('B', { startTime: 30 });
for (const given of [
  [],
  [Symbol('name')],
  ['m', 'A', 'B'],
  ['m', { start: 'A', duration: 7 }],
  ['m', { end: 'B', duration: 7 }],
  ['m', { start: 1, end: 2, duration: 3 }],
  ['m', { start: 1 }, 'B'],
  ['m', { start: -1, end: 1 }],
  ['m', 'missing'],
])
  console.log(
    outcomeOf(() => {
      const { startTime, duration } = performance.measure(...given);
      return `${startTime} ${duration}`;
    }),
  );
console.log(performance.getEntries().map(({ name, startTime }) => `${name} ${startTime}`));
console.log(
  outcomeOf(() => performance.getEntriesByName()),
  performance.getEntriesByName('A', 'measure'),
);

const observer = new PerformanceObserver((list) =>
  console.log(
    list.constructor.name,
    list.getEntries().map(({ name }) => name),
  ),
);
for (const options of [undefined, {}, { entryTypes: 5 }, { entryTypes: ['mark'], type: 'mark' }])
  console.log(outcomeOf(() => observer.observe(options)));
observer.observe({ entryTypes: ['mark', 'measure'] });
console.log(outcomeOf(() => observer.observe({ type: 'mark' })));
performance.mark('late', { startTime: 9 });
performance.mark('early', { startTime: 8 });
await new Promise((done) => setTimeout(done, 10));
observer.disconnect();
