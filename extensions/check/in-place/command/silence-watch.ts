import { setTimeout as sleep } from 'node:timers/promises';
import type { RemoteAgent } from '../hub/agents.ts';
import { MAX_STALL_MS } from './damaged-processes.ts';
import type { DamagedProcesses } from './damaged-processes.ts';
import { IdleTests } from './idle-tests.ts';
import type { TestCommand } from './test-command.ts';

/** The processes are inspected only after this long without a request or output. */
const MIN_SILENCE_MS = 1000;
/** A process that does not respond within this time is busy. */
const RESPONSE_MS = 500;
/** Timers are disregarded beyond the longest silence, but never below this delay. */
const MIN_HORIZON_MS = 600_000;

/** The tests have `stalled` if they make no progress even after their damaged processes have been ended. */
type TestsState = 'working' | 'finished' | 'stalled' | 'timed out';

/** Watches a test command from one of its requests until the next, or until one of its processes is ended. */
export class SilenceWatch {
  private readonly command: TestCommand;
  private readonly damaged: DamagedProcesses;
  private readonly maxSilenceMs: number;
  private readonly beganAt = performance.now();
  private idle = new IdleTests(this.beganAt);

  constructor(command: TestCommand, damaged: DamagedProcesses, maxSilenceMs: number) {
    this.command = command;
    this.damaged = damaged;
    this.maxSilenceMs = maxSilenceMs;
  }

  /**
   * Inspects the command's processes. If all are idle, it first ends the damaged ones, and then those whose tests are
   * known to be over, because their runner may have further files to start.
   */
  async inspect(agents: readonly RemoteAgent[]): Promise<TestsState> {
    const { command, damaged, maxSilenceMs } = this;
    const { mayStallTests } = damaged;
    const msSince = (time: number): number => performance.now() - Math.max(this.beganAt, time);
    // A damaged process may print the same error forever.
    if (mayStallTests && msSince(command.output.newTextAt) > Math.min(MAX_STALL_MS, maxSilenceMs))
      return damaged.endAll('silent') ? 'working' : 'stalled';
    const silenceMs = msSince(command.output.wroteAt);
    if (silenceMs > maxSilenceMs) return 'timed out';
    if (silenceMs < MIN_SILENCE_MS) return this.restart();
    const horizonMs = Math.max(maxSilenceMs, MIN_HORIZON_MS);
    const timeout = sleep(RESPONSE_MS, null, { ref: false });
    const statuses = await Promise.all(
      agents.map(async (agent) => (await Promise.race([agent.call('status', horizonMs), timeout])) ?? null),
    );
    const sample = {
      atMs: performance.now(),
      statuses,
      processes: command.processes,
      isDamaged: mayStallTests,
    };
    if (!this.idle.haveFinished(sample)) return 'working';
    // The tests of a damaged process may only seem to be over, as when it hangs before it declares further ones.
    if (damaged.endAll('idle')) return 'working';
    const lingering = agents.filter((_agent, at) => statuses[at]?.tests === 'over');
    for (const agent of lingering) void agent.call('exit');
    if (lingering.length > 0) return this.restart();
    return mayStallTests ? 'stalled' : 'finished';
  }

  private restart(): 'working' {
    this.idle = new IdleTests(performance.now());
    return 'working';
  }
}
