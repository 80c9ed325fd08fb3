import type { BalancedCluster } from './balanced-cluster.ts';
import type { ClientConnection } from './client-connection.ts';
import { MODES } from './haproxy-files.ts';
import { RecordedClient } from './recorded-client.ts';
import type { Attempt, ClientHabits, StoreEvent } from './recorded-client.ts';
import { until } from './until.ts';

/** A client waits this long for an answer: longer than any failover takes, so that it is HAProxy that ends its waiting. */
const TIMEOUT_MS = 30_000;

/** No client writes as often. */
const VALUES = 1_000_000;

/** In each mode. */
const REPEATING = 2;

/** Clients that use the store of a cluster at the same time, and what they have seen. */
export class RecordedLoad {
  readonly history: StoreEvent[] = [];
  readonly attempts: Attempt[] = [];
  readonly keys: readonly number[];
  private readonly cluster: BalancedCluster;
  private readonly clients: RecordedClient[] = [];
  /** The names of those behind HAProxy. */
  private readonly balanced: string[] = [];

  /**
   * In each mode of HAProxy there are clients that repeat what was not answered, and one that does not. `keys`: some that have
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

  /** One more client, which only reads, and asks this very controller. */
  readFrom(id: string): void {
    const name = `reader of ${id} ${this.clients.length}`;
    this.add(this.cluster.connectTo(id, TIMEOUT_MS), { name, repeats: false, onlyReads: true });
  }

  /**
   * By client behind HAProxy, how long after that time it had its first answer to something that it had asked since. Waits for all
   * of them.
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

  /** Ends what the clients do. Then another one reads every key: that shows whether a write was lost. */
  async stop(): Promise<void> {
    await Promise.all(this.clients.splice(0).map((client) => client.stop()));
    const habits = { name: 'last', repeats: true, onlyReads: true } as const;
    const last = new RecordedClient(this.cluster.connect('tcp', TIMEOUT_MS), habits, this);
    for (const key of this.keys) await last.perform({ kind: 'read', key });
    await last.stop();
  }

  private add(connection: ClientConnection, habits: ClientHabits): void {
    const client = new RecordedClient(connection, habits, this);
    this.clients.push(client);
    client.work(VALUES * this.clients.length);
  }
}
