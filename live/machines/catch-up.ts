import { setTimeout as pause } from 'node:timers/promises';
import type { MachineTypes } from '../../core/raft/index.ts';
import type { NodeIndex } from '../../sim/index.ts';
import type { HostPort, Offer } from './machine-host.ts';

/**
 * Fetches some of what an offer names. Once all is there, it returns a function that hands over the state for Raft; before that,
 * null. It gives up early when `isOver`.
 */
export type CatchUpStep<M extends MachineTypes> = (
  from: NodeIndex,
  offer: Offer<M>,
  isOver: () => boolean,
) => Promise<(() => unknown) | null>;

const BUSY_MS = 5;

/**
 * Holds the latest snapshot that a leader has offered until its state is here, and then gives it to Raft. To Raft, that is a
 * message which the network has delayed. The leader repeats its offer, and is heard through its heartbeats meanwhile.
 */
export class CatchUp<M extends MachineTypes> {
  private readonly port: HostPort<M>;
  private readonly step: CatchUpStep<M>;
  private latest: { readonly from: NodeIndex; readonly offer: Offer<M> } | null = null;
  private running: Promise<void> | null = null;
  /** How often it has been stopped. */
  private stops = 0;

  constructor(port: HostPort<M>, step: CatchUpStep<M>) {
    this.port = port;
    this.step = step;
  }

  get isRunning(): boolean {
    return this.running !== null;
  }

  offered(from: NodeIndex, offer: Offer<M>): void {
    if (!this.isNeeded(offer) || offer.term < (this.latest?.offer.term ?? 0)) return;
    this.latest = { from, offer };
    this.running ??= this.run();
  }

  /** Forgets the offer. Resolves when nothing is under way any more. */
  async stop(): Promise<void> {
    this.stops += 1;
    this.latest = null;
    await this.running;
  }

  private async run(): Promise<void> {
    try {
      do await this.goOn();
      while (this.latest !== null);
    } catch (error) {
      this.port.halt(`the state of the leader could not be installed: ${String(error)}`);
    }
    this.running = null;
  }

  private async goOn(): Promise<void> {
    const { latest, stops } = this;
    if (latest === null) return;
    const { from, offer } = latest;
    const isOver = (): boolean => this.stops !== stops;
    const handOver = this.isNeeded(offer) ? await this.step(from, offer, isOver) : null;
    if (isOver()) return;
    if (handOver !== null && this.isNeeded(offer)) {
      // Only a member that is idle is sure to install it: nothing can come in between.
      if (!this.port.isIdle()) return pause(BUSY_MS);
      this.port.receive(from, { ...offer, snapshot: { ...offer.snapshot, machine: handOver() } });
    }
    if (this.latest === latest && (handOver !== null || !this.isNeeded(offer))) this.latest = null;
  }

  /** Whether Raft would install it. For all others, the answers to its heartbeats tell the leader enough. */
  private isNeeded({ term, to, snapshot }: Offer<M>): boolean {
    const { durable, commit } = this.port.raft();
    return !durable.removed && to === durable.incarnation && term >= durable.term && snapshot.index > commit;
  }
}
