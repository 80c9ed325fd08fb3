import type { CampaignProgress } from '../../reports/index.ts';

/** How far work has come. Fields that only campaigns have are described where they are set. */
export interface WorkDone extends Partial<CampaignProgress> {
  readonly done: number;
  readonly failures: number;
  /** Since the start of the work. */
  readonly elapsedMs: number;
  /** Workers on this and other machines; absent: this command does the work. */
  readonly workers?: number;
}

/** Shows the progress of long work. */
export interface Progress {
  update(work: WorkDone): void;
  /** Takes the display away. Calling it again does nothing. */
  end(): void;
}
