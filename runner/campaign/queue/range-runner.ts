import { CampaignTally } from '../../../reports/index.ts';
import { asCommandError } from '../../host/command-error.ts';
import type { CommandError } from '../../host/command-error.ts';
import type { Host } from '../../host/host.ts';
import { serializeError } from '../../threads/serialized-error.ts';
import { SlowestSeeds } from '../campaign-page-file.ts';
import { sampleOf } from '../sample-run.ts';
import type { SampleRun } from '../sample-run.ts';
import { RepeatCheck } from '../workers/repeat-check.ts';
import type { CampaignSetup, PartialRangeResult, SeedRange } from '../workers/worker-pool.ts';
import type { WorkerTasks } from '../workers/worker-tasks.ts';
import { packResult } from './range-result.ts';

/**
 * The time after which a worker returns a partial result. It bounds both the delay of progress reports and
 * the work lost with a worker.
 */
export const MAX_MS = 10_000;

/** Executes seed ranges in this thread and tallies them locally, so that only the totals have to be sent. */
export class RangeRunner {
  private readonly tasks: WorkerTasks;
  private readonly host: Host;
  private readonly repeatCheck: RepeatCheck;

  constructor({ rerun }: CampaignSetup, tasks: WorkerTasks, host: Host) {
    this.tasks = tasks;
    this.host = host;
    this.repeatCheck = new RepeatCheck(tasks.scenario, rerun, host);
  }

  /**
   * Executes the runs of a range, or only the first ones if they exceed {@link MAX_MS}.
   *
   * @throws {CommandError} of kind `interrupted`
   */
  async part({ from, to }: SeedRange): Promise<PartialRangeResult> {
    const { tasks, host } = this;
    const { name, properties } = tasks.scenario;
    const tally = new CampaignTally({ scenario: name, from, to, properties, required: [] });
    const hashes: string[] = [];
    const slowest = new SlowestSeeds();
    const pool = { size: 1, runs: (range: SeedRange) => tasks.runs(range) };
    const start = host.clock();
    let fault: CommandError | null = null;
    let sample: SampleRun | undefined;
    try {
      for (let seed = from; seed <= to; seed += 1) {
        if (seed > from && host.clock() - start > MAX_MS) break;
        const completed = await tasks.runs({ from: seed, to: seed });
        if (completed.fault !== null) throw completed.fault;
        for (const run of completed.runs) {
          await this.repeatCheck.take(run, pool);
          slowest.add(run);
          tally.add({ ...run, files: {} });
          hashes.push(run.result.hash);
          sample = sampleOf(run);
        }
      }
    } catch (error) {
      fault = asCommandError(error);
      if (fault.kind === 'interrupted') throw fault;
    }
    const text = packResult({
      state: tally.state(),
      hashes,
      ...(sample && { sample }),
      slowest: slowest.list(),
      inputs: tasks.scenario.inputs(),
      fault: fault === null ? null : serializeError(fault),
      realMs: host.clock() - start,
    });
    return { runs: hashes.length, hasFault: fault !== null, text };
  }
}
