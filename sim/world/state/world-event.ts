import type { Micros } from '../../primitives/clock/micros.ts';
import type { Queued } from '../../primitives/clock/event-queue.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';

/** A message, a request or a response. */
export type Payload<T extends ProcessTypes> = T['Message'] | T['Request'] | T['Response'];

/**
 * The kind of an event. Kinds are small integers, because they are compared and hashed for every event.
 * `WorldState.mark` gives a kind four bits, and renumbering a hashed kind changes the hashes of runs.
 */
type EventKind = number;

/**
 * A message, or the response to a client's request, arrives. The event's `number` is the index of its kind.
 */
export const MESSAGE: EventKind = 1;
/** A client's request arrives over the network. */
export const CLIENT_REQUEST: EventKind = 2;
/** A timer is due. The event's `number` is the timer's index. */
export const TIMER: EventKind = 3;
/** A save becomes durable, unless the event is stale (see {@link SimulatedNode.saving}). */
export const DURABLE: EventKind = 4;
/** A node is powered on. The event's `number` is the node's `run` counter at the time of scheduling. */
export const START: EventKind = 5;
/** A fault of the plan is injected. The event's `number` is its index in the plan. */
export const FAULT: EventKind = 6;
/** A fault's duration has elapsed. The event's `number` is the fault's serial number. */
export const FAULT_END: EventKind = 7;
/** A flapping link or node changes its state. The event's `number` is the fault's serial number. */
export const FLAP: EventKind = 8;
/** A request of the plan is due. The event's `number` is its index in the plan. */
export const PLAN_REQUEST: EventKind = 9;
/** A pause ends, unless the node has since been paused for longer or has restarted. */
export const RESUME: EventKind = 10;
/** The chaos phase ends, and the recovery begins. */
export const RECOVERY: EventKind = 11;
/**
 * The event kind for a message or request that is dropped. It is only mixed into the run's hash, and never
 * enters the event queue.
 */
export const DROP: EventKind = 12;
/**
 * The event kind for a node that goes down. It is only mixed into the run's hash, and never enters the event
 * queue.
 */
export const STOP: EventKind = 13;
/**
 * The event kind that marks the old arrival of a message which {@link expediteMessages} has rescheduled. Such
 * an event stays in the queue, but is not mixed into the run's hash.
 */
export const OUTDATED: EventKind = 14;
/** The requests of monitors are sent. This event is not a step, and is not mixed into the run's hash. */
export const PROBES: EventKind = 15;
/** The routine of the acceptance phase continues. This event is not a step, and is not mixed into the run's hash. */
export const ACCEPTANCE: EventKind = 16;

/**
 * An entry of the event queue. Its `kind` determines which fields are meaningful. Events are reused through
 * an {@link EventPool}.
 */
export class WorldEvent<T extends ProcessTypes> implements Queued<WorldEvent<T>> {
  time: Micros = 0;
  /** The link of the one list that holds the event: in the queue, an inbox, a clogged link or the pool. */
  next: WorldEvent<T> | null = null;
  kind: EventKind = 0;
  /** The index of the node that the event affects. */
  node = 0;
  /** The index of the sender, or -1 for a request that no node has sent, such as one of the plan. */
  from = 0;
  number = 0;
  /**
   * A counter that reveals a stale event: for a message, how often its link had been cut when it was sent
   * (the link's `epoch`); for a timer, its `generation` when it fired.
   *
   * For a `FLAP`, it is 1 to go down and 0 to come up.
   */
  stamp = 0;
  sentAt: Micros = 0;
  /** For a message or a client's request: the number of the event that sent it. */
  cause = 0;
  /**
   * The time at which the last byte of a message left its sender. It is later than `sentAt` if the bandwidth
   * is limited.
   */
  leftAt: Micros = 0;
  payload: Payload<T> | undefined = undefined;
}

/** A pool of reusable events, so that a run allocates only as many as are ever pending at once. */
export class EventPool<T extends ProcessTypes> {
  private free: WorldEvent<T> | null = null;

  /** Returns an event whose other numbers may be left from its last use. Set all that its kind needs. */
  take(time: Micros, kind: EventKind, node: number): WorldEvent<T> {
    const event = this.free;
    if (event === null) {
      const fresh = new WorldEvent<T>();
      fresh.time = time;
      fresh.kind = kind;
      fresh.node = node;
      return fresh;
    }
    this.free = event.next;
    event.next = null;
    event.time = time;
    event.kind = kind;
    event.node = node;
    return event;
  }

  /** Returns an event to the pool. Read its fields first, because the next `take` reuses it. */
  release(event: WorldEvent<T>): void {
    event.payload = undefined;
    event.next = this.free;
    this.free = event;
  }
}
