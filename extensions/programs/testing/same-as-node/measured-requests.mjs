// Performance observers see requests, connections and lookups; fetch timings are buffered up to the limit.
import { lookup } from 'node:dns';
import { createServer, get } from 'node:http';
import { PerformanceObserver, monitorEventLoopDelay, performance } from 'node:perf_hooks';
import { outcomeOf } from './outcomes.lib.mjs';

const wait = (ms) => new Promise((done) => setTimeout(done, ms));
const shown = ({ entryType, name, detail }) =>
  [entryType, name, JSON.stringify(detail, (key, value) => (key === 'date' ? undefined : value))]
    .join(' ')
    .replace(/\d{4,}/g, 'PORT');

const server = createServer((_request, response) => response.end('text'));
await new Promise((done) => server.listen(0, '127.0.0.1', done));
const url = `http://127.0.0.1:${server.address().port}/path`;
const heard = [];
const observer = new PerformanceObserver((list) => {
  for (const each of list.getEntries()) heard.push(shown(each));
});
const hear = async (count) => {
  while (heard.length < count) await wait(5);
  console.log(heard.splice(0).join('\n'));
};
observer.observe({ entryTypes: ['http', 'net'] });
get(url, (response) => response.resume());
await hear(3);
observer.observe({ entryTypes: ['dns'] });
lookup('localhost', { family: 4 }, () => {});
await hear(1);
observer.observe({ entryTypes: ['resource'] });
await (await fetch(url)).text();
await hear(1);
observer.disconnect();
const [entry] = performance.getEntriesByType('resource');
console.log(Object.keys(entry.toJSON()).sort().join(), entry.initiatorType, entry.decodedBodySize);
console.log(entry.fetchStart === entry.startTime, entry.responseEnd >= entry.responseStart);
server.close();
server.closeAllConnections();

performance.setResourceTimingBufferSize(1);
performance.addEventListener('resourcetimingbufferfull', ({ type }) => {
  console.log(type, performance.getEntriesByType('resource').length);
  performance.setResourceTimingBufferSize(2);
});
const times = `startTime redirectStartTime redirectEndTime postRedirectStartTime finalServiceWorkerStartTime
  finalNetworkRequestStartTime finalNetworkResponseStartTime endTime encodedBodySize decodedBodySize`;
const timing = Object.fromEntries(times.split(/\s+/).map((name, at) => [name, at]));
for (const name of ['one', 'two'])
  performance.markResourceTiming(
    { ...timing, finalConnectionTimingInfo: null },
    name,
    'fetch',
    globalThis,
    '',
    {},
    200,
    '',
  );
await wait(10);
console.log(performance.getEntriesByType('resource').length);
performance.clearResourceTimings();
console.log(
  performance.getEntriesByType('resource').length,
  outcomeOf(() => performance.setResourceTimingBufferSize()),
  outcomeOf(() => monitorEventLoopDelay(1)),
);
