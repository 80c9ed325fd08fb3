import type { Micros } from './micros.ts';

const MILLION = 1_000_000;

/**
 * A node's local clock, in integer microseconds. It drifts from true time by a number of parts per million
 * that is constant until it is changed. The clock is monotonic, even across crashes and rate
 * changes, and jumps only by `advance`. It stops while the machine is suspended.
 */
export class NodeClock {
  private rate: number;
  /**
   * The true time of the clock's last rate change, or the future time at which a stopped clock resumes.
   * Readings are computed from this time and from `readingAtOrigin`, the clock's reading at it.
   */
  private origin: Micros = 0;
  private readingAtOrigin: Micros;

  /**
   * `offset` is the clock's reading at true time 0. `ppm` is its drift: an integer whose magnitude is well
   * below a million.
   */
  constructor(offset: Micros, ppm: number) {
    this.readingAtOrigin = offset;
    this.rate = ppm;
  }

  /** The current drift in parts per million. */
  get ppm(): number {
    return this.rate;
  }

  /** The true time at which a stopped clock resumes. It is in the past if the clock is running. */
  get resumesAt(): Micros {
    return this.origin;
  }

  /** Whether the clock is stopped at the true time `at`. */
  isStopped(at: Micros): boolean {
    return at < this.origin;
  }

  /**
   * Returns the clock's reading at the true time `at`, which must not precede the last rate change or stop.
   */
  read(at: Micros): Micros {
    const elapsed = at - this.origin;
    if (elapsed < 0) return this.readingAtOrigin;
    return this.rate === 0
      ? this.readingAtOrigin + elapsed
      : this.readingAtOrigin + elapsed + Math.floor((elapsed * this.rate) / MILLION);
  }

  /**
   * Returns the earliest true time at which the clock reads at least `local`. The result is never before the
   * last rate change or the end of a stop.
   */
  trueTimeOf(local: Micros): Micros {
    const wanted = local - this.readingAtOrigin;
    if (wanted <= 0) return this.origin;
    if (this.rate === 0) return this.origin + wanted;
    // The estimate is exact except for rounding, which the two loops correct.
    let at = this.origin + Math.ceil((wanted * MILLION) / (MILLION + this.rate));
    while (this.read(at) < local) at += 1;
    while (at > this.origin && this.read(at - 1) >= local) at -= 1;
    return at;
  }

  /** Moves the clock ahead at once. */
  advance(by: Micros): void {
    this.readingAtOrigin += by;
  }

  /** Changes the clock's drift from the true time `at` on. */
  setPpm(at: Micros, ppm: number): void {
    this.readingAtOrigin = this.read(at);
    this.origin = Math.max(this.origin, at);
    this.rate = ppm;
  }

  /**
   * Stops the clock from the true time `at` until `until`, replacing any earlier stop. If the two times are
   * equal, the clock resumes immediately.
   */
  stop(at: Micros, until: Micros): void {
    this.readingAtOrigin = this.read(at);
    this.origin = until;
  }
}
