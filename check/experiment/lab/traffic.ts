import type { Micros } from '../../../sim/index.ts';
import type { Operation } from '../protocols/protocol.ts';
import { isNamed } from './actor.ts';
import type { Actor, Call, Origin, ServerKind } from './actor.ts';

/** A connection to a server, as {@link Traffic} controls it. */
export interface TrackedConnection {
  /** The request whose transaction is open on this connection. */
  readonly transactionOf: Actor | null;
  /** Passes on the calls that it has held back, as far as they may go on. */
  release(): void;
}

/** What the traffic of a lab reports to. */
export interface TrafficOwner {
  now(): Micros;
  /** The number of the current event, by which a trace refers to a call. */
  event(): number;
  /** The state of an actor has changed. */
  changed(): void;
}

/** The calls that requests make to databases and mocks, with their pauses and faults. */
export class Traffic {
  /** The calls of the current experiment, in the order in which the servers got them. */
  calls: Call[] = [];
  /** The time at which a server last received a call that no request had caused. */
  backgroundAt: Micros = 0;
  readonly connections = new Set<TrackedConnection>();
  private readonly owner: TrafficOwner;

  constructor(owner: TrafficOwner) {
    this.owner = owner;
  }

  /** Records a call that is about to reach its server. Returns it, with the fault to inject. */
  begin({ actor, stack }: Origin, operation: Operation, server: ServerKind): Call {
    const { shape } = operation;
    const name = { shape, occurrence: actor.calls.filter((call) => call.shape === shape).length };
    const call: Call = {
      ...operation,
      ...name,
      by: actor.name,
      server,
      stack,
      event: this.owner.event(),
      result: null,
      isError: false,
      isInTransaction: false,
      wasBlocked: false,
      fault: isNamed(name, actor.fault?.at) ? (actor.fault?.kind ?? null) : null,
    };
    actor.calls.push(call);
    this.calls.push(call);
    actor.recordActivity(this.owner.now());
    if (isNamed(name, actor.pauseAfter)) actor.isPaused = true;
    return call;
  }

  /** Records that a server has replied to a call of this request. */
  end(actor: Actor): void {
    actor.recordActivity(this.owner.now());
  }

  /** Records that the next call of this request is held back. */
  held(actor: Actor): void {
    actor.isHeld = true;
    this.owner.changed();
  }

  /** Records an operation that no request has caused. */
  background(): void {
    this.backgroundAt = this.owner.now();
  }

  /** Lets the calls of a paused request through. */
  resume(actor: Actor): void {
    actor.isPaused = false;
    actor.isHeld = false;
    actor.movedAt = this.owner.now();
    for (const connection of [...this.connections]) connection.release();
  }

  /** Whether one of these requests has a transaction open. */
  hasTransaction(actors: readonly Actor[]): boolean {
    return [...this.connections].some(
      ({ transactionOf }) => transactionOf !== null && actors.includes(transactionOf),
    );
  }
}
