import type { Micros } from '../../../../sim/index.ts';
import type { Operation } from '../../../programs/calls/protocols/protocol.ts';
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

/**
 * The calls that requests make to databases and mocks, with their pauses and faults.
 *
 * A gate calls `sendersOf` when operations arrive, `held` while one must wait, `begin` when it passes one on,
 * and `end` at the reply. The gate itself injects the fault, and writes the reply into the call.
 */
export class Traffic {
  /** The calls of the current experiment, in the order in which the servers got them. */
  calls: Call[] = [];
  /** The time at which a server last received a call that no request had caused. */
  backgroundAt: Micros = 0;
  /** The open connections. Each gate adds and removes itself. */
  readonly connections = new Set<TrackedConnection>();
  /** The requests of the current experiment. `Experiment.send` adds them. */
  actors: Actor[] = [];
  private readonly owner: TrafficOwner;
  /**
   * The shapes of the operations that a request has sent together while it was running alone. They survive
   * `clear`, because a race needs what the experiments before it have shown.
   */
  private readonly ownBatches = new Set<string>();

  constructor(owner: TrafficOwner) {
    this.owner = owner;
  }

  get now(): Micros {
    return this.owner.now();
  }

  /** Forgets the requests and the calls of the last experiment. */
  clear(): void {
    this.calls = [];
    this.actors = [];
  }

  /**
   * Attributes operations that have arrived together. A client that shares one connection may send the commands of two
   * requests in one write, which only the first has caused. That one keeps the longest start of the batch that a request
   * is known to send on its own, and the rest belongs to the other request, if that waits for nothing else.
   */
  sendersOf(operations: readonly Operation[], first: Actor): readonly Actor[] {
    const keyOf = (count: number): string =>
      operations
        .slice(0, count)
        .map(({ shape }) => shape)
        .join('\n');
    const others = this.actors.filter((actor) => actor !== first && actor.status === null && !actor.isOver);
    if (others.length === 0 && operations.length > 1) this.ownBatches.add(keyOf(operations.length));
    const other = others.find(({ pending, isHeld }) => pending === undefined && !isHeld);
    if (other === undefined) return operations.map(() => first);
    const lastOwn = operations.findLastIndex((_, at) => at === 0 || this.ownBatches.has(keyOf(at + 1)));
    return operations.map((_, at) => (at <= lastOwn ? first : other));
  }

  /** Records a call that is about to reach its server. Returns it, with the fault to inject. */
  begin(
    { actor, stack, createdAt, isOfMiddleware = false }: Origin,
    operation: Operation,
    server: ServerKind,
    connection: object,
  ): Call {
    const { shape } = operation;
    const name = { shape, occurrence: actor.calls.filter((call) => call.shape === shape).length };
    const call: Call = {
      ...operation,
      ...name,
      by: actor.name,
      server,
      connection: server === 'mongodb' ? actor : connection,
      stack,
      ...(createdAt !== undefined && { createdAt }),
      isOfMiddleware,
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
