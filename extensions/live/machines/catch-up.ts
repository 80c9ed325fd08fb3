import { setTimeout as pause } from 'node:timers/promises';
import type { MachineTypes } from '../../../core/raft/index.ts';
import type { NodeIndex } from '../../../sim/index.ts';
import type { HostPort, SnapshotOffer } from './machine-host.ts';

/**
 * Fetches one part of the state that a leader's snapshot offer (an InstallSnapshot request) refers to.
 * Resolves with null while the state is incomplete, and then with a function that returns the state for Raft.
 * It stops early when `isOver` returns true.
 */
export type CatchUpStep<M extends MachineTypes> = (
  from: NodeIndex,
  offer: SnapshotOffer<M>,
  isOver: () => boolean,
) => Promise<(() => unknown) | null>;

const BUSY_MS = 5;

/**
 * The pauses after failed fetches, in milliseconds. They double from `first` to `max`. A pause is spent in `slice`s, so
 * that a stop or a new leader ends it.
 */
const BACKOFF = { first: 250, max: 32_000, slice: 100 };

/**
 * Holds back a leader's latest snapshot offer until the state that it refers to has been fetched, and then
 * delivers it to Raft. To Raft, this looks like a message delayed by the network. Meanwhile the leader
 * repeats its offer, and its heartbeats still arrive.
 */
export class CatchUp<M extends MachineTypes> {
  private readonly port: HostPort<M>;
  private readonly step: CatchUpStep<M>;
  private latest: { readonly from: NodeIndex; readonly offer: SnapshotOffer<M> } | null = null;
  private running: Promise<void> | null = null;
  /**
   * The number of calls to `stop`. A fetch in progress detects its cancellation by a change of this counter.
   */
  private stops = 0;
  /** The pause after the last failure in a leader's term, and its end. It is null once a snapshot is installed. */
  private backoff: { readonly term: number; readonly ms: number; readonly until: number } | null = null;

  constructor(port: HostPort<M>, step: CatchUpStep<M>) {
    this.port = port;
    this.step = step;
  }

  get isRunning(): boolean {
    return this.running !== null;
  }

  onOffer(from: NodeIndex, offer: SnapshotOffer<M>): void {
    if (!this.isNeeded(offer) || offer.term < (this.latest?.offer.term ?? 0)) return;
    this.latest = { from, offer };
    this.running ??= this.run();
  }

  /** Delays the next step after a failure that is likely to repeat. Returns the delay in milliseconds. */
  backOff(): number {
    const term = this.latest?.offer.term ?? 0;
    const ms = this.backoff?.term === term ? Math.min(2 * this.backoff.ms, BACKOFF.max) : BACKOFF.first;
    this.backoff = { term, ms, until: performance.now() + ms };
    return ms;
  }

  /** Discards the current offer. Resolves when no fetch is in progress any more. */
  async stop(): Promise<void> {
    this.stops += 1;
    this.latest = null;
    await this.running;
  }

  private async run(): Promise<void> {
    try {
      do await this.fetchNext();
      while (this.latest !== null);
    } catch (error) {
      this.port.halt(`the state of the leader could not be installed: ${String(error)}`);
    }
    this.running = null;
  }

  private async fetchNext(): Promise<void> {
    const { latest, stops } = this;
    if (latest === null) return;
    const { from, offer } = latest;
    if (this.backoff?.term === offer.term && performance.now() < this.backoff.until)
      return pause(BACKOFF.slice);
    const isOver = (): boolean => this.stops !== stops;
    const handOver = this.isNeeded(offer) ? await this.step(from, offer, isOver) : null;
    if (isOver()) return;
    if (handOver !== null && this.isNeeded(offer)) {
      // The snapshot is delivered only to an idle member, so that no other input can come first and prevent
      // its installation.
      if (!this.port.isIdle()) return pause(BUSY_MS);
      this.backoff = null;
      this.port.receive(from, { ...offer, snapshot: { ...offer.snapshot, machine: handOver() } });
    }
    if (this.latest === latest && (handOver !== null || !this.isNeeded(offer))) this.latest = null;
  }

  /**
   * Returns whether Raft would install the snapshot of an InstallSnapshot request: the request is current and
   * addressed to this member, and the snapshot is ahead of its commit index. Other requests need no response,
   * because the leader learns enough from heartbeat responses.
   */
  private isNeeded({ term, to, snapshot }: SnapshotOffer<M>): boolean {
    const { durable, commit } = this.port.raft();
    return !durable.removed && to === durable.incarnation && term >= durable.term && snapshot.index > commit;
  }
}
