import type { SimulationBackend } from '../backend/simulation-backend.ts';
import { CAMPAIGN_JOB } from '../campaign/workers/campaign-threads.ts';
import type { Host, StartThreads } from '../host/host.ts';
import { serveTasks } from '../threads/thread-pool.ts';
import type { ThreadData } from '../threads/thread-pool.ts';

import type * as fc from 'fast-check';

/** Starts workers for a campaign that run in this thread, and finish in the order that the scheduler decides. */
export function fakeThreads(
  host: Host,
  backend: SimulationBackend,
  scheduler: Pick<fc.Scheduler, 'schedule'>,
): StartThreads {
  return ({ size, data }) => {
    const workers = Array.from({ length: size }, () =>
      serveTasks(data as ThreadData, [CAMPAIGN_JOB], { host, backend }),
    );
    let turn = 0;
    let busy = 0;
    return Promise.resolve({
      async run(task) {
        busy += 1;
        if (busy > size) throw new Error(`${busy} tasks are under way at a time`);
        const worker = workers[turn++ % size];
        if (worker === undefined) throw new Error('a pool has at least one worker');
        const response = await worker(structuredClone(task));
        await scheduler.schedule(Promise.resolve(), JSON.stringify(task).slice(0, 60));
        busy -= 1;
        return structuredClone(response);
      },
      destroy: () => Promise.resolve(),
    });
  };
}
