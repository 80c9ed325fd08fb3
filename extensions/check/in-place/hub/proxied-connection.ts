import type { Bytes, ConnectionUser, Transport } from '../../../programs/api/transport.ts';
import { SECOND } from '../../../../sim/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import type { Actor, Origin } from '../../experiments/lab/actor.ts';
import { Gate } from '../../experiments/lab/gate.ts';
import type { Traffic } from '../../experiments/lab/traffic.ts';
import { tableOfKey } from '../../experiments/state/redis-store.ts';
import type { DatabaseCopy, Redirection } from '../databases/database-server.ts';
import { Peer, TaskQueue } from '../databases/peer.ts';
import { REDIS_NODE } from '../databases/redis/redis-copy.ts';
import type { DatabaseKind, WriteOrigin } from '../../agent/messages/messages.ts';

/** The workspace of a proxied connection, which attributes its writes to requests and may delay them. */
export interface ConnectionOwner {
  readonly traffic: Traffic;
  /** Attributes a write to a request. `write` is null for a native client, which does not say what has caused it. */
  originOf(write: WriteOrigin | null, connection: ProxiedConnection): Origin | null;
  /** Returns a promise if the write must wait, such as until the experiments are over. */
  barrierFor(origin: Origin | null, connection: ProxiedConnection): Promise<void> | null;
  waitUntil(isMet: () => boolean, timeout: Micros): Promise<boolean>;
  /** Whether experiments are running, so that all that reaches a server may be theirs. */
  readonly isFrozen: boolean;
  /** Reports that a command of an experiment has been blocked. */
  blocked(description: string): void;
  /** Reports a statement that writes for a request of the tests which is no longer watched. */
  wroteLate(request: number): void;
  /** Reports that data have passed in either direction. */
  moved(): void;
  /** Reports that Lockstep has broken a connection of the process with this agent id. */
  markDamaged(agent: string): void;
  failed(error: unknown): void;
}

/** Describes the client that has opened a connection. */
export interface Opener {
  readonly kind: DatabaseKind;
  /** The agent id of the client's process, or of the parent process if the client is native. */
  readonly agent: string;
  /** Whether the client replaces the connection if it breaks. */
  readonly isPooled: boolean;
  /** The copies that the connection has used. */
  readonly copies: ReadonlySet<DatabaseCopy>;
}

/** An open transaction. Each has its own object, which tells it from a later one on the same connection. */
export interface Transaction {
  /** The request that has begun it, or null for a test or for background work. */
  readonly owner: Actor | null;
}

/** How long Lockstep waits for a statement of the client before it uses the connection itself. */
const MAX_BORROW_WAIT = 10 * SECOND;

const ignore = (): void => undefined;

/**
 * A connection of the tests to a copy, with a {@link Gate} between its two sockets.
 *
 * The client's writes reach the gate in order, because none bypasses `delayed` while another waits there. None reaches
 * it while Lockstep has borrowed the connection, because a delayed write queues in `loans` too. A write may overtake
 * a loan that has not begun, and the loan then waits for its reply.
 */
export class ProxiedConnection {
  readonly opener: Opener;
  readonly gate: Gate<Origin>;
  /** The request that has caused the last write on this connection, or null if none has caused it. */
  lastActor: Actor | null = null;
  /** For Redis, the tables that may be named in the writes which no request has caused. Each experiment clears them. */
  readonly backgroundTables = new Set<string>();
  /**
   * The open transaction, or null. It is recomputed from the gate whenever the server sends the client data.
   */
  transaction: Transaction | null = null;
  private readonly server: Peer;
  /** Receives the server's data while Lockstep uses the connection itself. */
  private borrower: Peer | null = null;
  private readonly loans = new TaskQueue();
  /** The peer through which Lockstep reads, once it has used the connection. It gets only what `server` pushes to it. */
  private ownPeer: Peer | undefined;
  /** The origin of the write that the gate is receiving. The gate stores it with each unit that it queues. */
  private readonly causes: { current: Origin | null } = { current: null };
  /** Whether an experiment has caused the last write, which may come after its end. */
  private isOfExperiment = false;
  /** The request of the tests that has caused the last write, if it is not watched. */
  private unwatchedRequest: number | undefined;
  private readonly owner: ConnectionOwner;
  private readonly delayed = new TaskQueue();
  /** The number of writes in `delayed` that have not been delivered. */
  private delayedCount = 0;

  constructor(client: Peer, redirection: Redirection, opener: Opener, owner: ConnectionOwner) {
    this.opener = opener;
    this.owner = owner;
    const { server } = redirection;
    const transport = clientSide(client, () => owner.markDamaged(opener.agent));
    const gate = new Gate<Origin>(transport, redirection.protocol, {
      traffic: owner.traffic,
      server: opener.kind,
      causes: this.causes,
      canBreak: opener.isPooled && opener.kind !== 'redis',
      onServer: (action) => action(),
      replied: ignore,
      substitute: (unit) => {
        if (this.unwatchedRequest !== undefined && (unit.operation?.writes.length ?? 0) > 0)
          owner.wroteLate(this.unwatchedRequest);
        const isOfExperiment = owner.isFrozen || this.isOfExperiment;
        // The channels of Redis belong to no database, so even the tests' own messages would reach other subscribers.
        const isConfined = isOfExperiment || opener.kind === 'redis';
        const substitute = isConfined ? redirection.confine(unit) : null;
        if (substitute === null) return unit.bytes;
        if (substitute.blocked === undefined) return substitute.bytes;
        // The tests' own set-up may need a command for the whole server.
        if (!isOfExperiment) return unit.bytes;
        owner.blocked(`the command ${substitute.blocked}`);
        return substitute.bytes;
      },
    });
    this.gate = gate;
    this.server = server;
    gate.use(serverSide(redirection, (error) => owner.failed(error)));
    server.flowTo((data) => {
      if (this.borrower !== null) return this.borrower.push(data, null);
      for (const reply of redirection.regroup?.(data) ?? [data]) gate.write(reply);
      this.transaction = gate.isInTransaction ? (this.transaction ?? { owner: gate.transactionOf }) : null;
      owner.moved();
    });
    client.flowTo((data, write) => this.received(data, write));
    const onClose = ({ socket }: Peer, action: () => void): unknown =>
      socket.closed ? action() : socket.once('close', action);
    onClose(server, () => gate.close());
    onClose(client, () => void this.delayed.run(() => gate.ended()));
  }

  /** Whether a statement, or a transaction that is not set aside, is in progress. Clients of Redis and MongoDB also wait for replies when they are idle. */
  get isBusy(): boolean {
    const { gate, opener } = this;
    return (
      (gate.isInTransaction && !gate.hasTestTransaction) ||
      (gate.isAwaitingReply && (opener.kind === 'postgres' || opener.kind === 'mariadb'))
    );
  }

  /** Declares that the open transaction is a test's, so that experiments neither wait for it nor break it. */
  setTransactionAside(): void {
    this.gate.hasTestTransaction = true;
    this.gate.transactionOf = null;
  }

  /**
   * Lets Lockstep exchange its own messages with the server. The client sees nothing of them, and its writes wait.
   *
   * @throws {Error} if a statement of the client does not end in time
   */
  borrow<T>(work: (server: Peer) => Promise<T>): Promise<T> {
    return this.loans.run(async () => {
      const isFree = (): boolean => !this.gate.isAwaitingReply || this.server.socket.destroyed;
      if (!(await this.owner.waitUntil(isFree, MAX_BORROW_WAIT)))
        throw new Error("the connection of the tests' transaction is in use");
      this.borrower = this.ownPeer ??= new Peer(this.server.socket);
      return work(this.borrower).finally(() => (this.borrower = null));
    });
  }

  private received(data: Buffer, write: WriteOrigin | null): void {
    const { owner } = this;
    const origin = owner.originOf(write, this);
    const deliver = (): void => {
      this.causes.current = origin;
      this.isOfExperiment = write?.isOfExperiment === true;
      this.unwatchedRequest =
        origin === null && !this.isOfExperiment ? (write?.request ?? undefined) : undefined;
      this.lastActor = origin?.actor ?? null;
      if (origin === null && this.opener.kind === 'redis')
        for (const word of String(data).split(/\s+/)) this.backgroundTables.add(tableOfKey(REDIS_NODE, word));
      this.gate.received(data);
      owner.moved();
    };
    const barrier = owner.barrierFor(origin, this);
    if (barrier === null && this.delayedCount === 0 && this.borrower === null) {
      deliver();
      return;
    }
    this.delayedCount += 1;
    void this.delayed.run(async () => {
      await barrier;
      await this.loans.run(deliver);
      this.delayedCount -= 1;
    });
  }
}

function clientSide(client: Peer, onReset: () => void): Transport {
  return {
    use: ignore,
    resume: ignore,
    write(data: Bytes) {
      client.write(data);
      return true;
    },
    end: () => client.socket.end(),
    close: () => client.socket.end(),
    reset() {
      onReset();
      client.socket.resetAndDestroy();
    },
  };
}

/**
 * Creates the server's side of a gate, which rewrites each protocol unit before sending it. If rewriting fails, the
 * connection is closed.
 */
function serverSide(redirection: Redirection, failed: (error: unknown) => void): ConnectionUser {
  const { server } = redirection;
  const queue = new TaskQueue();
  return {
    received(unit: Buffer) {
      queue
        .run(async () => {
          try {
            server.write(await redirection.rewrite(unit));
          } catch (error) {
            server.socket.destroy();
            throw error;
          }
        })
        .catch(failed);
      return true;
    },
    ended: () => void queue.run(() => server.socket.end()),
    failed: () => void queue.run(() => server.socket.end()),
    connected: ignore,
    drained: ignore,
    hasRef: () => true,
  };
}
