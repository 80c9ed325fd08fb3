import { createHistogram } from 'node:perf_hooks';
import type { RecordableHistogram } from 'node:perf_hooks';
import { program } from '../../runtime/current.ts';
import { expectInteger, expectObject } from '../internal/argument-errors.ts';
import { refuseOptions } from '../api/refused-options.ts';

/** Milliseconds from process start until Node runs the program; the same on all machines. */
export const BOOT_MS = 20;

/** Milliseconds since the start of the process. */
export function elapsed(): number {
  const { kernel } = program();
  return BOOT_MS + (kernel.read() - kernel.startedAt) / 1000;
}

/** `performance.nodeTiming`: startup milestones and the idle time of the event loop. */
export const nodeTiming = {
  name: 'node',
  entryType: 'node',
  startTime: 0,
  get duration(): number {
    return elapsed();
  },
  nodeStart: 1,
  v8Start: 2,
  environment: 10,
  bootstrapComplete: BOOT_MS,
  /** The time at which the event loop started, in milliseconds; -1 while the main module is still running. */
  get loopStart(): number {
    const { kernel } = program();
    return kernel.now - kernel.busy > kernel.startedAt ? BOOT_MS : -1;
  },
  get loopExit(): number {
    return program().termination.isExiting ? elapsed() : -1;
  },
  get idleTime(): number {
    const { kernel } = program();
    return (kernel.now - kernel.startedAt - kernel.busy) / 1000;
  },
};

Object.defineProperty(nodeTiming, 'toJSON', { value: () => ({ ...nodeTiming }) });

interface Utilization {
  readonly idle: number;
  readonly active: number;
  readonly utilization: number;
}

function utilization(idle: number, active: number): Utilization {
  return { idle, active, utilization: idle + active === 0 ? 0 : active / (idle + active) };
}

/** `performance.eventLoopUtilization`: the fraction of time that the program is busy. */
export function eventLoopUtilization(since?: Utilization, until?: Utilization): Utilization {
  const { loopStart, idleTime: idle } = nodeTiming;
  if (loopStart === -1) return utilization(0, 0);
  if (since !== undefined && until !== undefined)
    return utilization(since.idle - until.idle, since.active - until.active);
  const active = elapsed() - loopStart - idle;
  return utilization(idle - (since?.idle ?? 0), active - (since?.active ?? 0));
}

const DEFAULT_RESOLUTION_MS = 10;
const NANOS_PER_MS = 1e6;

/**
 * Implements `perf_hooks.monitorEventLoopDelay`. Node samples a timer and records its delay. The simulated
 * timer is never late, so each elapsed interval adds one sample equal to the resolution.
 */
export function monitorEventLoopDelay(options: { readonly resolution?: number } = {}): RecordableHistogram {
  const { resolution = DEFAULT_RESOLUTION_MS } = options;
  expectObject('options', options);
  expectInteger('options.resolution', resolution, 1);
  refuseOptions('perf_hooks.monitorEventLoopDelay', options);
  const histogram = createHistogram();
  let since: number | null = null;
  const recordSamples = (): void => {
    const { kernel } = program();
    if (since === null) return;
    const count = Math.floor((kernel.now - since) / 1000 / resolution);
    since += count * resolution * 1000;
    for (let left = Math.min(count, 1000); left > 0; left -= 1) histogram.record(resolution * NANOS_PER_MS);
  };
  const set = (next: number | null): boolean => {
    const isChanged = (since === null) !== (next === null);
    recordSamples();
    if (isChanged) since = next;
    return isChanged;
  };
  // The histogram stays a native one, which can be cloned to another thread.
  const prototype = Object.getPrototypeOf(Object.getPrototypeOf(histogram)) as object;
  for (const name of Object.getOwnPropertyNames(prototype)) {
    if (name === 'constructor') continue;
    const get = (): unknown => {
      recordSamples();
      return Reflect.get(prototype, name, histogram);
    };
    Object.defineProperty(histogram, name, { get, configurable: true });
  }
  return Object.assign(histogram, {
    enable: () => set(program().kernel.now),
    disable: () => set(null),
    [Symbol.dispose]: () => void set(null),
  });
}
