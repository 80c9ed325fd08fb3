import type { Micros } from '../../primitives/clock/micros.ts';
import type { MicrosRange } from '../../primitives/plan/fault-plan.ts';
import type { ExpectedCondition } from './fault-tracker.ts';

/**
 * The fidelity monitor's record of a link's current and past conditions, against which a delivery is checked
 * by its send time.
 */
export class LinkRecord {
  private readonly usual: MicrosRange;
  private usualLoss: number;
  private readonly usualDuplicate: number;

  cut = false;
  clogged = false;
  loss: number;
  duplicate: number;
  /** The times at which the link was last cut and then restored. `restoredAt` is Infinity while it is cut. */
  cutAt: Micros = -1;
  restoredAt: Micros = -1;
  /**
   * The times at which the link was last clogged and then unclogged. `unclogAt` is Infinity while it is
   * clogged.
   */
  cloggedAt: Micros = -1;
  unclogAt: Micros = -1;
  /**
   * `min` and `max` bound the latency since `changedAt`. `everMin` and `everMax` bound all latencies that the
   * link has had.
   */
  min: Micros;
  max: Micros;
  changedAt: Micros = -1;
  everMin: Micros;
  everMax: Micros;
  /** The time of the last `redeliver`. A message that was sent until then may be a copy of any age. */
  redeliveredAt: Micros = -1;
  /** The latest send time of any message that was delivered. */
  lastSentAt: Micros = -1;
  /**
   * The time of the last cut, clog or latency change, or Infinity while the link is cut or clogged. A message
   * that was sent later and has an ordinary delay needs no further check.
   */
  quietSince: Micros = -1;
  /** The message whose deliveries are being counted: see {@link DuplicateTracker}. */
  readonly sample = { sentAt: -1, until: -1, sends: 0, seen: 0, rate: 0 };

  constructor(usual: MicrosRange, usualLoss: number, usualDuplicate: number) {
    this.usual = usual;
    this.usualLoss = usualLoss;
    this.loss = usualLoss;
    this.usualDuplicate = usualDuplicate;
    this.duplicate = usualDuplicate;
    [this.min, this.max] = usual;
    [this.everMin, this.everMax] = usual;
  }

  /**
   * Returns the latest allowed arrival time of a message on a FIFO link. When the latency changes, a delayed
   * message arrives no later than a new one would.
   */
  latestInOrder(sentAt: Micros): Micros {
    return Math.max(sentAt, this.changedAt) + Math.max(this.max, this.usual[1]);
  }

  /** It takes effect with the next update. */
  endUsualLoss(): void {
    this.usualLoss = 0;
  }

  update(expected: ExpectedCondition, now: Micros): void {
    if (expected.cut !== this.cut) {
      this.cut = expected.cut;
      if (this.cut) this.cutAt = now;
      this.restoredAt = this.cut ? Infinity : now;
    }
    if (expected.clogged !== this.clogged) {
      this.clogged = expected.clogged;
      if (this.clogged) this.cloggedAt = now;
      this.unclogAt = this.clogged ? Infinity : now;
    }
    this.loss = Math.max(expected.loss, this.usualLoss);
    this.duplicate = Math.max(expected.duplicate, this.usualDuplicate);
    const [min, max] = expected.latency ?? this.usual;
    if (min !== this.min || max !== this.max) {
      this.min = min;
      this.max = max;
      this.changedAt = now;
      this.everMin = Math.min(this.everMin, min);
      this.everMax = Math.max(this.everMax, max);
    }
    this.quietSince = Math.max(this.restoredAt, this.unclogAt, this.changedAt);
  }
}
