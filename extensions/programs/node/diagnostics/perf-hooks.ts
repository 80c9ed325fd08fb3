import real, { constants, createHistogram } from 'node:perf_hooks';
import { performance } from '../timers/date.ts';
import { monitorEventLoopDelay } from './event-loop-load.ts';
import { PerformanceEntry, PerformanceMark, PerformanceMeasure } from './performance-entries.ts';
import { PerformanceObserver, PerformanceObserverEntryList } from './performance-observer.ts';
import { PerformanceResourceTiming } from './resource-timing.ts';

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
