import type { Micros } from '../../../sim/index.ts';
import type { ClusterMonitor, Payload, View } from '../cluster.ts';
import type { Heartbeats } from '../documented/observation.ts';
import type { StatusLimits } from '../documented/status-limits.ts';

/** The error of a timer, which is rounded on a drifting clock. */
const ROUNDING: Micros = 1_000;

/** The fewest heartbeats that a link remembers. */
const MIN_REMEMBERED = 64;

/** The simulator's record of the heartbeats between controllers. It reads none of their fields. */
export class HeartbeatRecord implements ClusterMonitor {
  readonly sendsOf = ['heartbeat'];
  readonly deliversOf = ['heartbeat'];
  private readonly view: View;
  private readonly limits: StatusLimits;
  /** At the index `from * nodeCount + to`. */
  private readonly links: (LinkRecord | undefined)[];
  private readonly disks: DiskWaits[];

  constructor(view: View, limits: StatusLimits) {
    this.view = view;
    this.limits = limits;
    this.links = Array.from({ length: view.nodeCount * view.nodeCount });
    this.disks = Array.from({ length: view.nodeCount }, () => new DiskWaits(view));
  }

  of(from: number, to: number): LinkRecord {
    const { view, limits, disks } = this;
    return (this.links[from * view.nodeCount + to] ??= new LinkRecord(
      view,
      limits,
      disks[from] ?? new DiskWaits(view),
    ));
  }

  onSend(from: number, to: number, { kind }: Payload): void {
    if (kind === 'heartbeat') this.of(from, to).onSend();
  }

  onLost(from: number, to: number): void {
    this.of(from, to).onLost();
  }

  onDeliver(from: number, to: number, { kind }: Payload, sentAt: Micros): void {
    if (kind === 'heartbeat') this.of(from, to).onDeliver(sentAt);
  }

  onSaving(node: number): void {
    this.disks[node]?.begin();
  }

  onDurable(node: number): void {
    this.disks[node]?.end();
  }

  onStop(node: number): void {
    this.disks[node]?.end();
  }
}

/** Sums up the time for which a node has waited for its disk. */
class DiskWaits {
  private readonly clock: Pick<View, 'now'>;
  private ended: Micros = 0;
  private since: Micros | null = null;

  constructor(clock: Pick<View, 'now'>) {
    this.clock = clock;
  }

  get total(): Micros {
    return this.ended + (this.since === null ? 0 : this.clock.now - this.since);
  }

  begin(): void {
    this.since ??= this.clock.now;
  }

  end(): void {
    this.ended = this.total;
    this.since = null;
  }
}

/** The recent heartbeats on one link. */
class LinkRecord implements Heartbeats {
  private readonly clock: Pick<View, 'now'>;
  private readonly limits: StatusLimits;
  private readonly disk: DiskWaits;
  private readonly remembered: number;
  /** When each heartbeat was sent and has arrived, in the order of arrival. */
  private readonly sent: Micros[] = [];
  private readonly arrived: Micros[] = [];
  /** The last heartbeat: when it was sent, and for how long the sender had waited for its disk by then. */
  private lastSentAt: Micros = -Infinity;
  private lastWaited: Micros = 0;
  /** The last time at which a heartbeat was sent late for no reason, less the interval and the waits that preceded it. */
  private skippedUntil: Micros = -Infinity;
  /** When the last heartbeat was sent that was lost, or that a save has delayed. */
  private disturbedAt: Micros = -Infinity;

  constructor(clock: Pick<View, 'now'>, limits: StatusLimits, disk: DiskWaits) {
    this.clock = clock;
    this.limits = limits;
    this.disk = disk;
    this.remembered = MIN_REMEMBERED + Math.ceil((2 * limits.partialPartition) / limits.interval);
  }

  onSend(): void {
    const { now } = this.clock;
    const { interval, wait } = this.limits;
    const dueAfter = this.dueAfter();
    if (this.lastSentAt < dueAfter) this.skippedUntil = dueAfter;
    const delay = Math.min(now - this.lastSentAt - interval, this.disk.total - this.lastWaited);
    if (delay > wait) this.disturbedAt = now;
    this.lastSentAt = now;
    this.lastWaited = this.disk.total;
  }

  /** The simulator reports the loss of a message right after it was sent. */
  onLost(): void {
    if (this.lastSentAt === this.clock.now) this.disturbedAt = this.lastSentAt;
  }

  onDeliver(sentAt: Micros): void {
    const { sent, arrived, remembered } = this;
    sent.push(sentAt);
    arrived.push(this.clock.now);
    if (sent.length < 2 * remembered) return;
    sent.splice(0, remembered);
    arrived.splice(0, remembered);
  }

  newestAt(time: Micros): Micros {
    return Math.max(...this.sent.slice(0, this.countBy(time)));
  }

  longestSilence(after: Micros, until: Micros): Micros {
    const times = this.arrived.slice(Math.max(0, this.countBy(after) - 1), this.countBy(until));
    return Math.max(0, ...times.slice(1).map((time, at) => time - (times[at] ?? time)));
  }

  arrivals(): ReturnType<Heartbeats['arrivals']> {
    return this.arrived.map((at, index) => ({ sentAt: this.sent[index] ?? at, at }));
  }

  isDisturbed(since: Micros): boolean {
    const { sent, arrived, clock } = this;
    const { interval, latency, wait } = this.limits;
    const isLate = (sentAt: Micros, at: number): boolean =>
      sentAt >= since && (arrived[at] ?? sentAt) - sentAt > latency + wait;
    // A heartbeat that still waits for a disk, at either end, has no arrival yet.
    const isAwaited =
      clock.now - Math.max(since, this.newestAt(clock.now)) > interval + latency + 2 * wait + ROUNDING;
    return this.disturbedAt >= since || isAwaited || sent.some(isLate);
  }

  isOnSchedule(since: Micros): boolean {
    return this.skippedUntil <= since && this.dueAfter() <= Math.max(since, this.lastSentAt);
  }

  /** Returns the time since which a heartbeat must have been sent by now. */
  private dueAfter(): Micros {
    return this.clock.now - this.limits.interval - (this.disk.total - this.lastWaited) - ROUNDING;
  }

  /** Returns the number of the heartbeats on record that had arrived by this time. */
  private countBy(time: Micros): number {
    return this.arrived.findLastIndex((each) => each <= time) + 1;
  }
}
