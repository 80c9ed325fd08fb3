import { createHistogram } from 'node:perf_hooks';
import { expect, it } from 'vitest';
import { inProgram } from '../testing/in-program.ts';
import { performance } from '../timers/date.ts';
import { emitEntry } from './performance-entries.ts';
import { PerformanceObserver } from './performance-observer.ts';
import { recordFetchTiming, timeOfRequest } from './resource-timing.ts';

const near = (value: number): unknown => expect.closeTo(value, 6);

it('times functions, operations and requests on the virtual clock', () =>
  inProgram(({ kernel }) => {
    const observer = new PerformanceObserver(() => undefined);
    observer.observe({ entryTypes: ['function', 'dns', 'resource'] });
    const [startTime, histogram] = [timeOfRequest(), createHistogram()];
    performance.timerify(() => kernel.spend(3000), { histogram })();
    emitEntry('dns', 'lookup', startTime, {});
    recordFetchTiming('http://app/', startTime, { bytes: 5, status: 200 });
    const timing = { startTime, duration: near(3) };
    expect(observer.takeRecords()).toMatchObject([
      timing,
      timing,
      {
        ...timing,
        fetchStart: startTime,
        responseEnd: near(startTime + 3),
        encodedBodySize: 5,
        transferSize: 305,
      },
    ]);
    expect(histogram.max / 1e6).toBeCloseTo(3);
  }));

it('drops the timing of a request while the buffer is full', () =>
  inProgram(() => {
    performance.setResourceTimingBufferSize(2);
    for (const name of 'abc') recordFetchTiming(name, 0, 0);
    performance.clearResourceTimings('a');
    for (const name of 'de') recordFetchTiming(name, 0, 0);
    expect(performance.getEntries().map(({ name }) => name)).toEqual(['b', 'd']);
  }));
