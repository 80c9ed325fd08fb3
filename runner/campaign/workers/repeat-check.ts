import type { Rerun } from '../../../reports/index.ts';
import type { RunResult } from '../../../sim/index.ts';
import type { OpenScenario } from '../../backend/simulation-backend.ts';
import type { Host } from '../../host/host.ts';
import { causesOfNondeterminism, expectSame } from '../../run/execute.ts';
import type { CompletedRun, WorkerPool } from './worker-pool.ts';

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
    const { system } = prepared;
    if (system.kind !== 'processes') {
      const second = this.passed > 1 ? null : await secondResult(seed, pool);
      if (second !== null)
        await expectSame(execution, result, second, () => causesOfNondeterminism(prepared));
      return;
    }
    // Where another thread has made the run, this one may have made none: what a process keeps outside its state would be as new.
    for (let times = this.passed === 1 && pool.size > 1 ? 2 : 1; times > 0; times -= 1) {
      const { result: second, causes } = system.repeat();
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
