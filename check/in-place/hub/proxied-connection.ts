import type { Bytes, ConnectionUser, Transport } from '../../../programs/os/tcp/connection.ts';
import type { Micros } from '../../../sim/index.ts';
import type { Actor, Origin } from '../../experiment/lab/actor.ts';
import { Gate } from '../../experiment/lab/gate.ts';
import type { Traffic } from '../../experiment/lab/traffic.ts';
import type { Redirection } from '../databases/database-server.ts';
import { TaskQueue } from '../databases/peer.ts';
import type { Peer } from '../databases/peer.ts';
import type { DatabaseKind, WriteOrigin } from '../messages/messages.ts';

/** The workspace of a proxied connection, which attributes its writes to requests and may delay them. */
export interface ConnectionOwner {
  readonly now: Micros;
  readonly traffic: Traffic;
  /** Attributes a write to a request. `write` is null for a native client, which does not say what has caused it. */
  originOf(write: WriteOrigin | null, connection: ProxiedConnection): Origin | null;
  /** Returns a promise if the write must wait until the experiments are over. */
  barrierFor(origin: Origin | null, connection: ProxiedConnection): Promise<void> | null;
  /** Reports that data have passed in either direction. */
  moved(): void;
  failed(error: unknown): void;
}

/** Describes the client that has opened a connection. */
export interface Opener {
  readonly kind: DatabaseKind;
  /** The agent id of the client's process, or of the parent process if the client is native. */
  readonly agent: string;
  /** Whether the client replaces the connection if it breaks. */
  readonly isPooled: boolean;
}

const ignore = (): void => undefined;

/** A connection of the tests to a copy, with a {@link Gate} between its two sockets. */
export class ProxiedConnection {
  readonly opener: Opener;
  readonly gate: Gate<Origin>;
  /** The request that has most recently sent a call on this connection. */
  lastActor: Actor | null = null;
  /** The time of the last write on this connection that no request had caused. */
  backgroundAt: Micros = 0;
  private readonly causes: { current: Origin | null } = { current: null };
  private readonly owner: ConnectionOwner;
  private readonly delayed = new TaskQueue();
  private delayedCount = 0;

  constructor(client: Peer, redirection: Redirection, opener: Opener, owner: ConnectionOwner) {
    this.opener = opener;
    this.owner = owner;
    const { server } = redirection;
    const gate = new Gate<Origin>(clientSide(client), redirection.protocol, {
      traffic: owner.traffic,
      server: opener.kind,
      causes: this.causes,
      canBreak: opener.isPooled && opener.kind !== 'redis',
      onServer: (action) => action(),
      replied: ignore,
    });
    this.gate = gate;
    gate.use(serverSide(redirection, (error) => owner.failed(error)));
    server.flowTo((data) => {
      for (const reply of redirection.regroup?.(data) ?? [data]) gate.write(reply);
      owner.moved();
    });
    client.flowTo((data, write) => this.received(data, write));
    const onClose = ({ socket }: Peer, action: () => void): unknown =>
      socket.closed ? action() : socket.once('close', action);
    onClose(server, () => gate.close());
    onClose(client, () => void this.delayed.run(() => gate.ended()));
  }

  /** Whether a transaction or a statement is in progress. Clients of Redis and MongoDB also wait for replies when they are idle. */
  get isBusy(): boolean {
    const { gate, opener } = this;
    return (
      gate.isInTransaction ||
      (gate.isAwaitingReply && (opener.kind === 'postgres' || opener.kind === 'mariadb'))
    );
  }

  private received(data: Buffer, write: WriteOrigin | null): void {
    const { owner } = this;
    const origin = owner.originOf(write, this);
    const deliver = (): void => {
      this.causes.current = origin;
      this.lastActor = origin?.actor ?? null;
      if (origin === null) this.backgroundAt = owner.now;
      this.gate.received(data);
      owner.moved();
    };
    const barrier = owner.barrierFor(origin, this);
    if (barrier === null && this.delayedCount === 0) {
      deliver();
      return;
    }
    this.delayedCount += 1;
    void this.delayed.run(async () => {
      await barrier;
      this.delayedCount -= 1;
      deliver();
    });
  }
}

function clientSide(client: Peer): Transport {
  return {
    use: ignore,
    resume: ignore,
    write(data: Bytes) {
      client.write(data);
      return true;
    },
    end: () => client.socket.end(),
    close: () => client.socket.end(),
    reset: () => client.socket.resetAndDestroy(),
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
