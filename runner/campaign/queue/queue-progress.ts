import { COMMAND } from '../../../reports/index.ts';
import type { RunningCampaign } from '../run-source.ts';
import type { SharedSeeds } from './shared-seeds.ts';

/** How often workers are counted. */
const COUNT_EVERY_MS = 5_000;

/** The parts of a running campaign that its progress needs. */
export interface ProgressParts extends Pick<RunningCampaign, 'elapsed'> {
  readonly tally: Pick<RunningCampaign['tally'], 'runs' | 'progress'>;
  readonly progress: Pick<RunningCampaign['progress'], 'update'>;
}

/** Shows how far the workers have got. Its requests run in the background and may fail, so they hold up no result. */
export class QueueProgress {
  private readonly campaign: ProgressParts;
  private readonly shared: SharedSeeds;
  private readonly log: (line: string) => void;
  private state: 'idle' | 'busy' | 'ended' = 'idle';
  private workers: number | null = null;
  private countedAt: number;

  constructor(campaign: ProgressParts, shared: SharedSeeds, log: (line: string) => void) {
    this.campaign = campaign;
    this.shared = shared;
    this.log = (line) => {
      if (this.state !== 'ended') log(line);
    };
    this.countedAt = campaign.elapsed();
  }

  /** Starts an update, unless the last one still waits for the server. */
  refresh(): void {
    if (this.state !== 'idle') return;
    this.state = 'busy';
    void this.update().finally(() => {
      if (this.state === 'busy') this.state = 'idle';
    });
  }

  /** Discards the update that may be in progress. */
  end(): void {
    this.state = 'ended';
  }

  private async update(): Promise<void> {
    const { shared, log } = this;
    const { tally, progress, elapsed } = this.campaign;
    for (const refusal of await shared.refusals().catch(() => [])) log(`a worker cannot join: ${refusal}`);
    if (elapsed() - this.countedAt > COUNT_EVERY_MS) {
      this.countedAt = elapsed();
      const before = this.workers;
      this.workers = await shared.workers();
      if (this.workers === 0 && before !== 0)
        log(`no worker is connected: start ${COMMAND} worker with the same --queue, on any machine`);
    }
    const ahead = await shared.runsAhead().catch(() => 0);
    if (this.state === 'ended') return;
    const { workers } = this;
    progress.update({
      done: tally.runs + ahead,
      elapsedMs: elapsed(),
      ...tally.progress,
      ...(workers !== null && { workers }),
    });
  }
}
