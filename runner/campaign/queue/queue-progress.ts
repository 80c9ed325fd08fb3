import { COMMAND } from '../../../reports/index.ts';
import { CommandError } from '../../host/command-error.ts';
import type { RunningCampaign } from '../run-source.ts';
import type { SharedSeeds } from './shared-seeds.ts';

/** How often workers are counted. */
const COUNT_EVERY_MS = 5_000;

/** How long a campaign waits for a worker after one has refused to join. */
const AFTER_REFUSAL_MS = 300_000;

/** Ends a campaign that only unsuitable workers have tried to join. */
export class NoWorkerError extends CommandError {
  constructor(refusal: string) {
    super('usage', `no worker has joined in the five minutes since one could not: ${refusal}`, {
      notes: ['Correct that worker, and start it again. The same command then continues this campaign.'],
    });
  }
}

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
  /** The first refusal since a worker last took part, with its time and the number of runs by then. */
  private refusal: { readonly text: string; readonly at: number; readonly runs: number } | null = null;
  private error: NoWorkerError | null = null;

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

  /** @throws {NoWorkerError} if the wait for a worker after a refusal is over */
  expectWorker(): void {
    if (this.error !== null) throw this.error;
  }

  /** Discards the update that may be in progress. */
  end(): void {
    this.state = 'ended';
  }

  private async update(): Promise<void> {
    const { shared, log } = this;
    const { tally, progress, elapsed } = this.campaign;
    for (const text of await shared.refusals().catch(() => [])) {
      log(`a worker cannot join: ${text}`);
      this.refusal ??= { text, at: elapsed(), runs: tally.runs };
    }
    await this.checkRefusal();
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

  private async checkRefusal(): Promise<void> {
    const { refusal, shared, campaign } = this;
    if (refusal === null || campaign.elapsed() - refusal.at < AFTER_REFUSAL_MS) return;
    const workers = await shared.workers();
    // A server that does not respond says nothing about the workers.
    const hasWorker = workers === null ? await shared.isInProgress().catch(() => null) : workers > 0;
    if (hasWorker === null) return;
    if (hasWorker || campaign.tally.runs > refusal.runs) this.refusal = null;
    else this.error = new NoWorkerError(refusal.text);
  }
}
