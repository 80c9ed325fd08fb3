import real, { constants } from 'node:perf_hooks';
import { performance } from '../timers/date.ts';
import { monitorEventLoopDelay } from './event-loop-load.ts';
import { PerformanceEntry, PerformanceMark, PerformanceMeasure } from './performance-entries.ts';
import { PerformanceObserver, PerformanceObserverEntryList } from './performance-observer.ts';
import { PerformanceResourceTiming } from './resource-timing.ts';
import type { CreateHistogramOptions, RecordableHistogram } from 'node:perf_hooks';
import { program } from '../../runtime/current.ts';

/** Implements `createHistogram`, whose `recordDelta` measures on the program's clock. */
function createHistogram(options?: CreateHistogramOptions): RecordableHistogram {
  const histogram = real.createHistogram(options);
  let last: number | null = null;
  const value = (): void => {
    const now = program().kernel.read();
    // A histogram holds only positive values.
    if (last !== null) histogram.record(Math.max(1, Math.round((now - last) * 1000)));
    last = now;
  };
  return Object.defineProperty(histogram, 'recordDelta', { value, writable: true, configurable: true });
}

/** The exports of the simulated `node:perf_hooks`. */
export const perfHooks = {
  performance,
  Performance: Reflect.get(globalThis, 'Performance') as unknown,
  PerformanceEntry,
  PerformanceMark,
  PerformanceMeasure,
  PerformanceObserver,
  PerformanceObserverEntryList,
  PerformanceResourceTiming,
  constants,
  createHistogram,
  eventLoopUtilization: performance.eventLoopUtilization,
  importHistogram: Reflect.get(real, 'importHistogram') as unknown,
  timerify: performance.timerify,
  monitorEventLoopDelay,
};
