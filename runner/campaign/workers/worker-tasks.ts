import { resolve } from 'node:path';
import { evidenceIn } from '../../../reports/index.ts';
import type { FailureFiles } from '../../../reports/index.ts';
import type { OpenScenario, SimulationBackend } from '../../backend/simulation-backend.ts';
import { inputsOfRun } from '../../files/inputs.ts';
import { ProtectedFiles } from '../../files/protected-files.ts';
import { CommandError, asCommandError } from '../../host/command-error.ts';
import type { Host } from '../../host/host.ts';
import { NO_PROGRESS } from '../../host/progress.ts';
import type { YieldNow } from '../../host/slices.ts';
import { showNextRun } from '../../debug/visible-run.ts';
import { execute, repeatWithFiles } from '../../run/execute.ts';
import type { Execution } from '../../run/execute.ts';
import type { NotShrunk, SmallestRun } from '../../shrink/shrink-result.ts';
import { smallestRun } from '../../shrink/smallest-run.ts';
import type { CampaignSetup, CompletedRange, CompletedRun, SeedRange, ShrinkTask } from './worker-pool.ts';

/** Executes the tasks of a campaign one after the other; the scenario is opened once. */
export class WorkerTasks {
  readonly scenario: OpenScenario;
  private readonly setup: CampaignSetup;
  private readonly host: Host;
  private readonly yieldNow: YieldNow;
  private readonly inputs: ProtectedFiles;

  /**
   * Opens the campaign's scenario.
   *
   * @throws {CommandError} as {@link SimulationBackend.open} does, or if the scenario has changed since the
   *   campaign began
   */
  constructor(
    setup: CampaignSetup,
    host: Host,
    backend: Pick<SimulationBackend, 'open'>,
    yieldNow: YieldNow,
  ) {
    this.setup = setup;
    this.host = host;
    this.yieldNow = yieldNow;
    this.scenario = backend.open(setup.scenario, setup.changes);
    if (this.scenario.digest !== setup.digest) {
      const changed = `${setup.scenario} changed while the campaign was starting: start it again`;
      throw new CommandError('scenario', changed);
    }
    const files = inputsOfRun({ scenario: setup.scenario, config: setup.changes.config });
    this.inputs = new ProtectedFiles(files, host.directory);
  }

  /** See {@link WorkerPool.runs}. */
  async runs({ from, to, isRerun }: SeedRange): Promise<CompletedRange> {
    const runs: CompletedRun[] = [];
    try {
      for (let seed = from; seed <= to; seed++) {
        if (isRerun !== true) showNextRun();
        runs.push(await this.run(seed));
      }
      return { runs, fault: null };
    } catch (error) {
      return { runs, fault: asCommandError(error) };
    }
  }

  /** See {@link WorkerPool.files}. */
  async files(run: CompletedRun, isBrief = false): Promise<FailureFiles> {
    const execution = { ...this.execution(run.seed), ...(isBrief && { isBrief }) };
    return repeatWithFiles(() => this.scenario.prepare(run.seed), run, execution);
  }

  /**
   * See {@link CampaignThreads.smallest}. Once `pressed` returns true, the smallest run so far is returned.
   */
  async smallest(
    { seed, violation, shrinkMs, directory }: ShrinkTask,
    pressed: () => boolean,
  ): Promise<SmallestRun | NotShrunk> {
    const { scenario, host } = this;
    const failed = { prepared: scenario.prepare(seed), violation };
    const place = { scenario, rerun: this.setup.rerun, directory: resolve(host.directory, directory) };
    const found = await smallestRun(
      failed,
      place,
      { shrinkMs },
      { ...host, progress: NO_PROGRESS },
      { pressed },
    );
    return 'obstacle' in found ? found : found.smallest;
  }

  private async run(seed: number): Promise<CompletedRun> {
    const executed = await execute(() => this.scenario.prepare(seed, true), this.execution(seed));
    const { report, observations, reached, isVariant } = executed;
    const { plan, result, realMs } = report;
    const inputs = this.scenario.inputs();
    return {
      seed,
      result,
      observations,
      ...(reached && { reached }),
      ...(isVariant && { isVariant }),
      faults: plan.faults.length,
      skipped: plan.skipped?.length ?? 0,
      ...evidenceIn(report),
      ...(Object.keys(inputs).length === 0 ? {} : { inputs }),
      realMs,
    };
  }

  private execution(seed: number): Execution {
    const { out, rerun } = this.setup;
    const { host, yieldNow, inputs } = this;
    return {
      host,
      inputs,
      out,
      trace: false,
      watched: false,
      yieldNow,
      wantsFiles: () => false,
      scenario: this.scenario.name,
      seed,
      rerun,
    };
  }
}
