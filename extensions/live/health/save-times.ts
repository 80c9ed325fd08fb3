/** The duration in milliseconds above which a save is slow. A node handles no input while it saves. */
const SLOW_MS = 500;

/** The duration below which a save is fast. The gap to `SLOW_MS` keeps similar disks from trading leadership. */
const FAST_MS = SLOW_MS / 2;

/** Saves stay slow if this many in a row are slow, and take this long together. A single stall does not count. */
const STREAK = { saves: 3, ms: 3_000 };

/** Classifies a node's disk by the durations of its latest saves. */
export class SaveTimes {
  /** The duration of the last completed save, in milliseconds. */
  lastMs = 0;
  private slowSaves = 0;
  private slowMs = 0;
  /** The time at which the save in progress began, or null. */
  private startedAt: number | null = null;

  get staysSlow(): boolean {
    return this.slowSaves >= STREAK.saves && this.slowMs >= STREAK.ms;
  }

  /** How long the save in progress has taken so far, in milliseconds, or 0. */
  get runningMs(): number {
    return this.startedAt === null ? 0 : performance.now() - this.startedAt;
  }

  /** Whether the last save was fast, and any save in progress still is. */
  get isFast(): boolean {
    return Math.max(this.lastMs, this.runningMs) < FAST_MS;
  }

  async measure(save: () => Promise<void> | undefined): Promise<void> {
    const startedAt = performance.now();
    this.startedAt = startedAt;
    await save();
    this.startedAt = null;
    this.lastMs = performance.now() - startedAt;
    const isSlow = this.lastMs > SLOW_MS;
    this.slowSaves = isSlow ? this.slowSaves + 1 : 0;
    this.slowMs = isSlow ? this.slowMs + this.lastMs : 0;
  }
}
