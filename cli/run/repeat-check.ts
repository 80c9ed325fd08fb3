import type { Rerun } from '../../reports/index.ts';
import type { RunResult } from '../../sim/index.ts';
import type { WorkerPool, CompletedRun } from '../campaign/workers/worker-pool.ts';
import { expectSame } from './execute.ts';
import type { Host } from '../host.ts';
import type { OpenScenario } from '../simulation-backend.ts';

/**
 * Has some of a campaign's runs that pass made again: each must come out the same, or no seed means anything. Runs that violate a
 * property are made again anyway.
 *
 * Of a user's system these are the first, the tenth, the hundredth and so on. What a process keeps outside its state may show
 * only after many runs.
 */
export class RepeatCheck {
  private readonly scenario: OpenScenario;
  private readonly rerun: Rerun;
  private readonly host: Host;
  private passed = 0;
  private next = 1;

  constructor(scenario: OpenScenario, rerun: Rerun, host: Host) {
    this.scenario = scenario;
    this.rerun = rerun;
    this.host = host;
  }

  /** @throws {CommandError} of kind `nondeterminism`, or `system` if a process changes a value in place */
  async take({ seed, result }: CompletedRun, pool: Pick<WorkerPool, 'size' | 'runs'>): Promise<void> {
    if (result.violation !== null) return;
    this.passed += 1;
    if (this.passed < this.next) return;
    this.next *= 10;
    const { scenario, rerun, host } = this;
    const execution = { scenario: scenario.name, seed, rerun, host };
    const prepared = scenario.prepare(seed);
    if (prepared.repeat === undefined) {
      const second = this.passed > 1 ? null : await secondResult(seed, pool);
      if (second !== null) await expectSame(execution, result, second, () => prepared.suspects?.() ?? []);
      return;
    }
    // Where another thread has made the run, this one may have made none: what a process keeps outside its state would be as new.
    for (let times = this.passed === 1 && pool.size > 1 ? 2 : 1; times > 0; times -= 1) {
      const { result: second, causes } = prepared.repeat();
      await expectSame(execution, result, second, () => causes);
    }
  }
}

/** Null if Ctrl-C was quicker. */
async function secondResult(seed: number, pool: Pick<WorkerPool, 'runs'>): Promise<RunResult | null> {
  const { runs, fault } = await pool.runs({ from: seed, to: seed });
  if (fault !== null && fault.kind !== 'interrupted') throw fault;
  return runs[0]?.result ?? null;
}
