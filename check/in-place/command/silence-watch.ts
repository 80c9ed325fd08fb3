import { setTimeout as sleep } from 'node:timers/promises';
import type { RemoteAgent } from '../hub/agents.ts';
import { IdleTests } from './idle-tests.ts';
import type { TestCommand } from './test-command.ts';

/** The processes are inspected only after this long without a request or output. */
const MIN_SILENCE_MS = 1000;
/** A process that does not respond within this time is busy. */
const RESPONSE_MS = 500;
/** Timers are disregarded beyond the longest silence, but never below this delay. */
const MIN_HORIZON_MS = 600_000;

/** Watches a test command from one of its requests until the next. */
export class SilenceWatch {
  private readonly command: TestCommand;
  private readonly maxSilenceMs: number;
  private readonly beganAt = performance.now();
  private idle = new IdleTests(this.beganAt);

  constructor(command: TestCommand, maxSilenceMs: number) {
    this.command = command;
    this.maxSilenceMs = maxSilenceMs;
  }

  /**
   * Inspects the command's processes. If all are idle, it first ends those whose tests are known to be over, because
   * their runner may have further files to start.
   */
  async inspect(agents: readonly RemoteAgent[]): Promise<'working' | 'finished' | 'timed out'> {
    const { command, maxSilenceMs } = this;
    const silenceMs = performance.now() - Math.max(this.beganAt, command.wroteAt);
    if (silenceMs > maxSilenceMs) return 'timed out';
    if (silenceMs < MIN_SILENCE_MS) return this.restart();
    const horizonMs = Math.max(maxSilenceMs, MIN_HORIZON_MS);
    const timeout = sleep(RESPONSE_MS, null, { ref: false });
    const statuses = await Promise.all(
      agents.map(async (agent) => (await Promise.race([agent.call('status', horizonMs), timeout])) ?? null),
    );
    if (!this.idle.haveFinished({ atMs: performance.now(), statuses, processes: command.processes }))
      return 'working';
    const lingering = agents.filter((_agent, at) => statuses[at]?.tests === 'over');
    for (const agent of lingering) void agent.call('exit');
    return lingering.length === 0 ? 'finished' : this.restart();
  }

  private restart(): 'working' {
    this.idle = new IdleTests(performance.now());
    return 'working';
  }
}
