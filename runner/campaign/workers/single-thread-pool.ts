import type { Interrupt } from '../../host/interrupt.ts';
import type { Host } from '../../host/host.ts';
import type { SimulationBackend } from '../../backend/simulation-backend.ts';
import type { WorkerPool, CampaignSetup } from './worker-pool.ts';
import { WorkerTasks } from './worker-tasks.ts';

/** The interval at which the event loop gets a turn, so that Ctrl-C is noticed between short runs. */
const YIELD_EVERY_MS = 20;

/** A pool with one worker: this thread. */
export function singleThreadPool(
  setup: CampaignSetup,
  host: Host,
  backend: Pick<SimulationBackend, 'open'>,
  interrupt: Interrupt,
): WorkerPool {
  const tasks = new WorkerTasks(setup, host, backend, interrupt.yieldNow);
  let yieldedAt = host.clock();
  return {
    size: 1,
    async runs(range) {
      if (host.clock() - yieldedAt >= YIELD_EVERY_MS) {
        await host.yieldNow();
        yieldedAt = host.clock();
      }
      return tasks.runs(range);
    },
    files: (run, isBrief) => tasks.files(run, isBrief),
    // Each run checks for Ctrl-C itself.
    stop: () => undefined,
    close: () => Promise.resolve(),
  };
}
