import type { BalancedCluster } from './balanced-cluster.ts';
import type { ClientConnection } from './client-connection.ts';
import { MODES } from './haproxy-files.ts';
import { RecordedClient } from './recorded-client.ts';
import type { Attempt, ClientProfile, StoreEvent } from './recorded-client.ts';
import { until } from './until.ts';

/**
 * A client's request timeout in milliseconds. It is longer than any failover, so that HAProxy ends the wait
 * rather than the client.
 */
const TIMEOUT_MS = 30_000;

/** The size of each client's range of written values. No client writes this many. */
const VALUES = 1_000_000;

/** The number of clients that retry, for each mode of HAProxy. */
const REPEATING = 2;

/** A set of concurrent clients of a cluster's store, with their recorded history. */
export class RecordedLoad {
  readonly history: StoreEvent[] = [];
  readonly attempts: Attempt[] = [];
  readonly keys: readonly number[];
  private readonly cluster: BalancedCluster;
  private readonly clients: RecordedClient[] = [];
  /** The names of the clients that connect through HAProxy. */
  private readonly balanced: string[] = [];

  /**
   * Starts the clients. Each mode of HAProxy gets clients that retry, and one that does not. `keys` must have
   * no values yet.
   */
  constructor(cluster: BalancedCluster, keys: readonly number[]) {
    this.cluster = cluster;
    this.keys = keys;
    for (const mode of MODES) {
      for (let count = 0; count <= REPEATING; count += 1) {
        const name = `${mode} ${count}`;
        this.balanced.push(name);
        this.add(cluster.connect(mode, TIMEOUT_MS), { name, repeats: count > 0 });
      }
    }
  }

  /** Adds a read-only client that connects directly to this controller. */
  readFrom(id: string): void {
    const name = `reader of ${id} ${this.clients.length}`;
    this.add(this.cluster.connectTo(id, TIMEOUT_MS), { name, repeats: false, onlyReads: true });
  }

  /**
   * Waits until each client behind HAProxy has been served a request sent after `since`, and resolves with
   * the time that took for each.
   */
  servedAfter(since: number): Promise<ReadonlyMap<string, number>> {
    return until(
      () => {
        const waits = new Map<string, number>();
        for (const { client, sentAt, endedAt, isServed } of this.attempts)
          if (isServed && sentAt >= since && this.balanced.includes(client) && !waits.has(client))
            waits.set(client, endedAt - since);
        return waits.size === this.balanced.length ? waits : null;
      },
      () => 'HAProxy has not followed the leader: there are clients that it does not serve',
    );
  }

  /** Stops the clients, and then reads every key once more, so that a lost write shows in the history. */
  async stop(): Promise<void> {
    await Promise.all(this.clients.splice(0).map((client) => client.stop()));
    const profile = { name: 'last', repeats: true, onlyReads: true } as const;
    const last = new RecordedClient(this.cluster.connect('tcp', TIMEOUT_MS), profile, this);
    for (const key of this.keys) await last.perform({ kind: 'read', key });
    await last.stop();
  }

  private add(connection: ClientConnection, profile: ClientProfile): void {
    const client = new RecordedClient(connection, profile, this);
    this.clients.push(client);
    client.work(VALUES * this.clients.length);
  }
}
