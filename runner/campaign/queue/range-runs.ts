import { CampaignTally } from '../../../reports/index.ts';
import { asCommandError } from '../../host/command-error.ts';
import type { CommandError } from '../../host/command-error.ts';
import type { Host } from '../../host/host.ts';
import { serializeError } from '../../threads/serialized-error.ts';
import { SlowestSeeds } from '../campaign-page-file.ts';
import { RepeatCheck } from '../workers/repeat-check.ts';
import type { CampaignSetup, MadePart, SeedRange } from '../workers/worker-pool.ts';
import type { WorkerTasks } from '../workers/worker-tasks.ts';
import { packed } from './range-result.ts';

/** No part takes much longer: that is how often progress is seen, and what is lost with a worker. */
export const MAX_MS = 10_000;

/** Makes runs in this thread, and adds them up here: only what they come to has to be passed on. */
export class RangeRuns {
  private readonly tasks: WorkerTasks;
  private readonly host: Host;
  private readonly repeatCheck: RepeatCheck;

  constructor({ rerun }: CampaignSetup, tasks: WorkerTasks, host: Host) {
    this.tasks = tasks;
    this.host = host;
    this.repeatCheck = new RepeatCheck(tasks.scenario, rerun, host);
  }

  /**
   * The first runs of a range, or all of them.
   *
   * @throws {CommandError} of kind `interrupted`
   */
  async part({ from, to }: SeedRange): Promise<MadePart> {
    const { tasks, host } = this;
    const { name, properties } = tasks.scenario;
    const tally = new CampaignTally({ scenario: name, from, to, properties, required: [] });
    const hashes: string[] = [];
    const slowest = new SlowestSeeds();
    const pool = { size: 1, runs: (range: SeedRange) => tasks.runs(range) };
    const start = host.clock();
    let fault: CommandError | null = null;
    try {
      for (let seed = from; seed <= to; seed += 1) {
        if (seed > from && host.clock() - start > MAX_MS) break;
        const made = await tasks.runs({ from: seed, to: seed });
        if (made.fault !== null) throw made.fault;
        for (const run of made.runs) {
          await this.repeatCheck.take(run, pool);
          slowest.add(run);
          tally.add({ ...run, files: {} });
          hashes.push(run.result.hash);
        }
      }
    } catch (error) {
      fault = asCommandError(error);
      if (fault.kind === 'interrupted') throw fault;
    }
    const text = packed({
      state: tally.state(),
      hashes,
      slowest: slowest.list(),
      inputs: tasks.scenario.inputs(),
      fault: fault === null ? null : serializeError(fault),
      realMs: host.clock() - start,
    });
    return { runs: hashes.length, hasFault: fault !== null, text };
  }
}
