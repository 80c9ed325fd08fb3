import { withActualCommand } from '../../../reports/index.ts';
import { expectBundledWith } from '../../../runner/backend/expect-mutants.ts';
import { queueAddress } from '../../../runner/backend/queue-address.ts';
import { runWorker } from '../../../runner/campaign/queue/run-worker.ts';
import type { WorkerRequest } from '../../../runner/campaign/queue/run-worker.ts';
import { CommandError } from '../../../runner/host/command-error.ts';
import { EXIT } from '../../exit-code.ts';
import { jobsOf } from '../../options/raw-options.ts';
import type { Request, Subcommand } from '../../subcommand.ts';

/** The subcommand `worker`, which executes runs for campaigns that were started with `--queue`. */
export const WORKER: Subcommand<Request & WorkerRequest & { readonly mutant: string | null }> = {
  name: 'worker',
  about: 'execute runs for campaigns started with --queue',
  accepts: ['queue', 'jobs', 'mutant', 'quiet'],
  describes: { queue: 'the URL of the queue (required)' },
  help: withActualCommand(`Example:
  npm run sim -- --seeds 1..1000000 --queue redis://server:6379     on one machine
  npm run sim -- worker --queue redis://server:6379                 on any number of others

Workers can join and leave at any time: unfinished work is reassigned. Each needs the
same version of Lockstep, and the files that the campaign names, in its working directory.
`),
  read({ raw }) {
    if (raw.queue === undefined)
      throw new CommandError('usage', 'worker needs --queue, the address that the campaign was given');
    return { queue: queueAddress(raw.queue), jobs: jobsOf(raw), mutant: raw.mutant ?? null };
  },
  async execute(request, _show, host, loadBackend) {
    const backend = await loadBackend();
    expectBundledWith(request.mutant, host, backend);
    await runWorker(request, host, backend);
    return EXIT.passed;
  },
};
