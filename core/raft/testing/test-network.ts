import type { NodeId } from '../../process/process.ts';
import { assert } from '../types/invariant.ts';
import type { RaftMessage } from '../types/message.ts';
import type { WordList } from './test-machine.ts';

/** A Raft message between the members of a test cluster. */
export type Message = RaftMessage<WordList>;

/** A message in flight, with its sender and receiver. */
export interface InFlightMessage {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Message;
}

/** A network that holds messages in flight until the test delivers or drops them. */
export abstract class TestNetwork {
  /** The messages that have been sent but not yet delivered, oldest first. */
  readonly flights: InFlightMessage[] = [];
  private readonly cut = new Set<string>();

  /** Returns the ids of all nodes. */
  abstract ids(): NodeId[];

  /** Delivers a message to its receiver, even if it has been delivered before. */
  abstract receive(flight: InFlightMessage): void;

  /**
   * Partitions the network, so that no message is delivered between the two groups of nodes in either
   * direction.
   */
  partition(from: readonly NodeId[], to: readonly NodeId[]): void {
    for (const a of from)
      for (const b of to) this.cut.add(`${String(a)}→${String(b)}`).add(`${String(b)}→${String(a)}`);
  }

  /** Cuts a node off from all others. */
  isolate(id: NodeId): void {
    this.partition(
      [id],
      this.ids().filter((other) => other !== id),
    );
  }

  heal(): void {
    this.cut.clear();
  }

  /** Delivers the oldest message in flight that matches the predicate, and returns whether there was one. */
  deliver(matches: (flight: InFlightMessage) => boolean = () => true): boolean {
    const index = this.flights.findIndex((flight) => matches(flight) && !this.isCut(flight));
    const flight = this.flights[index];
    if (flight === undefined) return false;
    this.flights.splice(index, 1);
    this.receive(flight);
    return true;
  }

  /**
   * Delivers all matching messages in order, including those sent in response. Messages that cross a
   * partition are dropped.
   */
  deliverAll(matches: (flight: InFlightMessage) => boolean = () => true): void {
    let delivered = 0;
    for (let i = 0; i < this.flights.length;) {
      const flight = this.flights[i];
      if (flight !== undefined && this.isCut(flight)) this.flights.splice(i, 1);
      else if (flight !== undefined && matches(flight)) {
        this.flights.splice(i, 1);
        this.receive(flight);
        delivered += 1;
        assert(delivered < 10_000, 'the answers to answers come to an end');
        i = 0;
      } else i += 1;
    }
  }

  /** Drops the messages in flight that match the predicate, and returns them. */
  drop(matches: (flight: InFlightMessage) => boolean = () => true): InFlightMessage[] {
    const lost = this.flights.filter(matches);
    const kept = this.flights.filter((flight) => !matches(flight));
    this.flights.splice(0, this.flights.length, ...kept);
    return lost;
  }

  private isCut(flight: InFlightMessage): boolean {
    return this.cut.has(`${String(flight.from)}→${String(flight.to)}`);
  }
}
