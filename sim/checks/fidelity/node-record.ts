import type { Micros } from '../../primitives/clock/micros.ts';
import type { MicrosRange } from '../../primitives/plan/fault-plan.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import { ArmedFaultTracker } from './armed-fault-tracker.ts';
import { DiskTracker } from './disk-tracker.ts';
import { ClockStopTracker } from './clock-stop-tracker.ts';
import { TimerTracker } from './timer-tracker.ts';

const MILLION = 1_000_000;

/**
 * The expected condition of a node, which `FidelityMonitor` builds from its hooks. Times are true times,
 * except for `lastReading`, and -1 means that there is none.
 */
export class NodeRecord<T extends ProcessTypes> {
  readonly node: NodeIndex;
  up = false;
  /** Whether a signal has killed the node's process, so that its host may still refuse requests. */
  isKilled = false;
  stoppedAt: Micros = -1;
  readonly disk = new DiskTracker<T>();
  readonly timers = new TimerTracker();
  readonly armed = new ArmedFaultTracker();
  /** The end of the latest pause. It stays set after the pause, because `wasJustUnblocked` needs it. */
  pausedUntil: Micros = -1;
  private readonly clockStops = new ClockStopTracker();
  /** Whether a save has started and is not yet durable. */
  isSaving = false;
  /** The time at which the node's last save became durable. */
  private freedAt: Micros = -1;
  /** The time before which the input of the current step cannot have been waiting, or -1 if that is unknown. */
  inputSince: Micros = -1;
  /** The start of the last save that took time, which later saves may share. */
  private groupBegan: Micros = -1;
  /** The largest absolute drift, in ppm, that the node's clock may have had since its last check. */
  maxPpm: number;

  /** The earliest time for the next check of the node's clock. */
  clockDueAt: Micros = 0;

  private readonly usualPpm: number;
  private ppm: number;
  private readonly usualLatency: MicrosRange;
  /**
   * The latency under the active slow-disk faults, or null. The monitor rebuilds it when faults change: it
   * calls `resetDiskLatency`, then `slowDisk` for each fault, and `refreshSave` last.
   */
  private slowest: MicrosRange | null = null;
  /** The minimum and maximum duration of the save in progress. */
  private saveMin: Micros = 0;
  private saveMax: Micros = 0;
  private saveBegan: Micros = -1;
  private lastCheckAt: Micros = -1;
  private lastReading: Micros = 0;

  constructor(node: NodeIndex, latency: MicrosRange, ppm: number) {
    this.node = node;
    this.usualLatency = latency;
    this.usualPpm = ppm;
    this.ppm = ppm;
    this.maxPpm = ppm;
  }

  start(): void {
    this.up = true;
    this.isKilled = false;
  }

  stop(now: Micros): void {
    this.up = false;
    this.stoppedAt = now;
    this.timers.clearAll();
    this.armed.onStop();
    this.isSaving = false;
    this.groupBegan = -1;
    this.inputSince = -1;
    this.pausedUntil = -1;
    this.clockStops.end(now);
  }

  /** Records that the node is paused until `until`. Its clock stops too if `clockStops` is true. */
  pause(now: Micros, until: Micros, clockStops: boolean): void {
    this.pausedUntil = Math.max(this.pausedUntil, until);
    if (clockStops) this.clockStops.begin(now, until);
  }

  /** Records that the node resumes now. */
  wake(now: Micros): void {
    this.pausedUntil = now;
    this.clockStops.end(now);
  }

  /** Whether the node's save or pause ended at this very instant, so that its inputs may have been queued. */
  wasJustUnblocked(now: Micros): boolean {
    return this.freedAt === now || this.pausedUntil === now;
  }

  /** Applies a `heal: all`: ends a pause, and resets the clock's drift. */
  heal(now: Micros): void {
    if (this.pausedUntil > now) this.wake(now);
    this.setDrift(this.usualPpm);
  }

  beginSave(now: Micros): void {
    this.isSaving = true;
    this.saveBegan = now;
    const [min, max] = this.latency;
    this.saveMin = min;
    this.saveMax = max;
  }

  /**
   * Updates the bounds of the save in progress after the active faults have changed. If the disk is faster
   * now, the save takes no longer than a new one would.
   */
  refreshSave(now: Micros): void {
    const [min, max] = this.latency;
    const elapsed = now - this.saveBegan;
    this.saveMin = Math.min(this.saveMin, elapsed + min);
    this.saveMax = Math.min(this.saveMax, elapsed + max);
  }

  /**
   * Records that the save in progress is durable. Returns a description of the mismatch, or null if there is
   * none.
   *
   * With group commit, a save may take no time if it shares the previous one: its input was waiting when that save
   * began, and the node has only now become free.
   */
  endSave(now: Micros, groupCommit = false): string | null {
    if (!this.up) return 'the node is down';
    if (!this.isSaving) return 'no save is in progress';
    this.isSaving = false;
    const took = now - this.saveBegan;
    const isShared =
      groupCommit && this.groupBegan >= Math.max(0, this.inputSince) && this.wasJustUnblocked(now);
    this.freedAt = now;
    if (took > 0) this.groupBegan = this.saveBegan;
    else if (isShared) return null;
    return took < this.saveMin || took > this.saveMax
      ? `it took ${took} µs, not ${this.saveMin} to ${this.saveMax}`
      : null;
  }

  private get latency(): MicrosRange {
    return this.slowest ?? this.usualLatency;
  }

  resetDiskLatency(): void {
    this.slowest = null;
  }

  slowDisk(latency: MicrosRange): void {
    const [min, max] = this.slowest ?? [0, 0];
    this.slowest = [Math.max(min, latency[0]), Math.max(max, latency[1])];
  }

  setDrift(ppm: number): void {
    this.ppm = Math.abs(ppm);
    this.maxPpm = Math.max(this.maxPpm, this.ppm);
  }

  /**
   * Compares the progress of the node's clock with true time since the last check. Returns a description of
   * the mismatch, or null if there is none.
   */
  checkClock(now: Micros, local: Micros): string | null {
    const elapsed = now - this.lastCheckAt - this.clockStops.takeStoppedTime(now);
    const localElapsed = local - this.lastReading;
    const first = this.lastCheckAt < 0;
    this.lastCheckAt = now;
    this.lastReading = local;
    if (first) return null;
    // Two microseconds for rounding at either end.
    const slack = 2 + (elapsed * this.maxPpm) / MILLION;
    const deviation = localElapsed - elapsed;
    this.maxPpm = Math.max(this.usualPpm, this.ppm);
    return deviation > slack || deviation < -slack
      ? `${localElapsed} µs shown while ${elapsed} µs passed`
      : null;
  }
}
