import type { Rerun } from '../../../reports/index.ts';
import type { OpenScenario } from '../../backend/simulation-backend.ts';
import type { Host } from '../../host/host.ts';
import { causesOfNondeterminism, expectSame } from '../../run/execute.ts';
import { runQuietly } from '../sample-run.ts';
import type { CompletedRun, WorkerPool } from './worker-pool.ts';

/**
 * Reruns a sample of a campaign's passing seeds to check determinism, without which seeds are meaningless.
 * A failing run that gets a report is repeated for its trace instead.
 *
 * For a user's processes, the sample is the first, tenth, hundredth run and so on, because data kept outside
 * a process's state may only show after many runs.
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

  /**
   * Counts a completed run, and repeats it if it belongs to the sample.
   *
   * @throws {CommandError} of kind `nondeterminism`, or `system` if a process changes a value in place
   */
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
      const second = this.passed > 1 ? null : await runQuietly(seed, pool);
      if (second !== null)
        await expectSame(execution, result, second.result, () => causesOfNondeterminism(prepared));
      return;
    }
    // If another thread made the first run, this thread's modules are still fresh. Repeat twice, so that data
    // kept outside a process's state shows.
    for (let times = this.passed === 1 && pool.size > 1 ? 2 : 1; times > 0; times -= 1) {
      const { result: second, causes } = system.repeat();
      await expectSame(execution, result, second, () => causes);
    }
  }
}
