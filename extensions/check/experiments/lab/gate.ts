import type { Bytes, ConnectionUser, FailureCode, Transport } from '../../../programs/os/tcp/transport.ts';
import type { Operation, Protocol, Unit } from '../../../programs/calls/protocols/protocol.ts';
import type { Actor, Call, Origin, ServerKind } from './actor.ts';
import type { TrackedConnection, Traffic } from './traffic.ts';

/** What a gate works for. `Cause` is what its lab knows about the origin of a call. */
export interface GateOwner<Cause extends Origin> {
  readonly traffic: Traffic;
  readonly server: ServerKind;
  /** The cause of the data that is being delivered. The gate sets it before it passes data on. */
  readonly causes: { current: Cause | null };
  /** Whether faults may be injected, because the client replaces a broken connection, or the service can be restarted. */
  readonly canBreak: boolean;
  /** Runs an action where the server's side of the connection may be used. */
  onServer(action: () => void): void;
  /** Returns what the server gets in place of a unit. Default: its bytes. */
  substitute?(unit: Unit): Buffer;
  /** An operation goes to the server that belongs to no request of a running experiment. */
  unattributed?(cause: Cause | null, operation: Operation): void;
  /** The server has replied to a call. */
  replied(cause: Cause, call: Call): void;
}

/** A unit that waits to be passed to the server. A null unit stands for the end of the client's data. */
interface Queued<Cause extends Origin = Origin> {
  readonly unit: Unit | null;
  readonly cause: Cause | null;
}

/**
 * A proxy between a server and one client connection. It holds back the calls of a paused request, and breaks
 * the connection to inject a fault.
 *
 * `transport` leads to the client, and `user` is the server. The client's data pass through `received`,
 * `queue` and `forward`, and become calls only there. The server's data pass through `write`, which never
 * delays them, and which updates the three transaction fields at each complete reply.
 */
export class Gate<Cause extends Origin> implements Transport, ConnectionUser, TrackedConnection {
  /** The request whose transaction is open on this connection. */
  transactionOf: Actor | null = null;
  isInTransaction = false;
  /**
   * Whether the open transaction belongs to a test, even if requests make calls in it. Only the in-place hub
   * sets it, and it ends with the transaction. Meanwhile, `transactionOf` is null.
   */
  hasTestTransaction = false;
  private readonly transport: Transport;
  private readonly protocol: Protocol;
  private readonly owner: GateOwner<Cause>;
  private user: ConnectionUser | null = null;
  private readonly queue: Queued<Cause>[] = [];
  /**
   * Units that the server has yet to reply to. Replies are matched by position, so the protocol must return
   * exactly one for each unit with `hasReply`, in order. `call` is null unless a request has made a call.
   */
  private readonly pending: { readonly cause: Cause | null; readonly call: Call | null }[] = [];
  private isClosed = false;

  constructor(transport: Transport, protocol: Protocol, owner: GateOwner<Cause>) {
    this.transport = transport;
    this.protocol = protocol;
    this.owner = owner;
    owner.traffic.connections.add(this);
  }

  /** Whether the server has yet to reply to something. */
  get isAwaitingReply(): boolean {
    return this.pending.length > 0;
  }

  release(): void {
    if (this.queue.length > 0) this.owner.onServer(() => this.pump());
  }

  /** Passes on what may go on. */
  private pump(): void {
    for (let next = this.queue[0]; next !== undefined && !this.isClosed; next = this.queue[0]) {
      const actor = callerOf(next);
      // A shared connection keeps its order: a paused request cannot be overtaken on it.
      if (actor?.isPaused === true && !this.queue.some((each) => callerOf(each)?.isPaused === false)) {
        this.owner.traffic.held(actor);
        return;
      }
      this.queue.shift();
      this.forward(next);
    }
  }

  /** Resets the connection at both ends. */
  cut(): void {
    if (this.isClosed) return;
    this.reset();
    this.user?.failed('ECONNRESET');
  }

  private forward(queued: Queued<Cause>): void {
    const { unit, cause } = queued;
    const { owner } = this;
    owner.causes.current = cause;
    if (unit === null) {
      this.user?.ended();
      return;
    }
    const { operation } = unit;
    const isCall = operation !== null && cause !== null && callerOf(queued) !== null;
    const call = isCall ? owner.traffic.begin(cause, operation, owner.server, this) : null;
    if (operation !== null && call === null) {
      owner.traffic.background();
      owner.unattributed?.(cause, operation);
    }
    if (call !== null && !owner.canBreak) Object.assign(call, { fault: null, isUnbreakable: true });
    if (call?.fault === 'break-before') {
      this.cut();
      return;
    }
    if (unit.hasReply) this.pending.push({ cause, call });
    else if (call !== null) call.result = '';
    this.user?.received(owner.substitute?.(unit) ?? unit.bytes);
  }

  // The following methods implement `Transport`, which the server uses.

  use(user: ConnectionUser): void {
    this.user = user;
    this.transport.use(this);
  }

  write(data: Bytes): boolean {
    if (this.isClosed) return true;
    const { causes } = this.owner;
    const [first] = this.pending;
    let isLost = false;
    for (const reply of this.protocol.replies(
      typeof data === 'string' ? Buffer.from(data, 'latin1') : data,
    )) {
      const { cause = null, call = null } = this.pending.shift() ?? {};
      this.isInTransaction = reply.isInTransaction && this.protocol.hasSessions !== true;
      this.hasTestTransaction &&= this.isInTransaction;
      this.transactionOf =
        this.isInTransaction && !this.hasTestTransaction
          ? (this.transactionOf ?? cause?.actor ?? null)
          : null;
      if (call === null || cause === null) continue;
      this.owner.traffic.end(cause.actor);
      this.owner.replied(cause, Object.assign(call, reply));
      isLost ||= call.fault !== null;
    }
    // A reply is attributed to the request that made the call, even if another request has unblocked it.
    if (first !== undefined) causes.current = first.cause;
    if (!isLost) return this.transport.write(data);
    this.cut();
    return true;
  }

  end(): void {
    this.transport.end();
  }

  resume(): void {
    this.transport.resume();
  }

  close(): void {
    this.forget();
    this.transport.close();
  }

  reset(): void {
    this.forget();
    this.transport.reset();
  }

  // The following methods implement `ConnectionUser`, which receives the client's data.

  connected(): void {
    this.user?.connected();
  }

  received(data: Buffer): boolean {
    const cause = this.owner.causes.current;
    const units = this.protocol.split(data);
    const operations = units.flatMap(({ operation }) => operation ?? []);
    const senders = cause === null ? [] : this.owner.traffic.sendersOf(operations, cause.actor);
    for (const unit of units) {
      const actor = unit.operation === null ? undefined : senders[operations.indexOf(unit.operation)];
      const isOthers = cause !== null && actor !== undefined && actor !== cause.actor;
      this.queue.push({
        unit,
        cause: isOthers ? { ...cause, actor, stack: [], createdAt: undefined } : cause,
      });
    }
    this.pump();
    return true;
  }

  ended(): void {
    this.queue.push({ unit: null, cause: this.owner.causes.current });
    this.pump();
  }

  drained(): void {
    this.user?.drained();
  }

  failed(code: FailureCode): void {
    this.forget();
    this.user?.failed(code);
  }

  hasRef(): boolean {
    return this.user?.hasRef() === true;
  }

  private forget(): void {
    this.isClosed = true;
    this.owner.traffic.connections.delete(this);
  }
}

/** Returns the request that a queued unit belongs to, or null if the unit is background work or no call. */
function callerOf({ unit, cause }: Queued): Actor | null {
  return (unit?.operation ?? null) === null || cause === null || cause.actor.isOver ? null : cause.actor;
}
