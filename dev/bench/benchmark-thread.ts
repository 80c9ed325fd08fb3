import { once } from 'node:events';
import { Worker, parentPort } from 'node:worker_threads';
import type { Speed } from './benchmark-report.ts';
import type { ControllerLoad } from './controller-load.ts';
import { timeControllers } from './stopwatch.ts';

/** A request for one measurement, sent to the benchmark thread. */
interface MeasurementRequest {
  readonly load: ControllerLoad;
  readonly millis: number;
}

/**
 * Measures controllers in a separate thread, because each thread has its own JIT-compiled code. If
 * controllers and plain Raft members shared a thread, each would slow the other by a sixth, since V8
 * specialises the simulator for all state and message shapes that it has seen. Except in `swarm`, users run
 * only one of the two. No other measurement runs at the same time.
 */
export class BenchmarkThread {
  private readonly worker: Worker;

  /**
   * Starts the thread. `entry` is a module that calls {@link serveMeasurements} when it runs in a worker
   * thread.
   */
  constructor(entry: URL) {
    this.worker = new Worker(entry);
  }

  /** Measures a load for about `millis` milliseconds. Rejects if the thread throws. */
  async measure(load: ControllerLoad, millis: number): Promise<Speed> {
    const request: MeasurementRequest = { load, millis };
    const response = once(this.worker, 'message');
    this.worker.postMessage(request);
    const [speed] = (await response) as [Speed];
    return speed;
  }

  async close(): Promise<void> {
    await this.worker.terminate();
  }
}

/** Handles measurement requests in the benchmark thread until the thread is terminated. */
export function serveMeasurements(): void {
  parentPort?.on('message', ({ load, millis }: MeasurementRequest) => {
    parentPort?.postMessage(timeControllers(load, millis));
  });
}
