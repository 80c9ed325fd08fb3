import type { Snapshot, Tables } from '../../experiments/flow/step.ts';
import type { Call } from '../../experiments/lab/actor.ts';
import { Stores } from '../../experiments/state/stores.ts';
import type { Store } from '../../experiments/state/store.ts';
import type { DatabaseCopy } from '../databases/database-server.ts';
import type { ProxiedConnection, Transaction } from '../hub/proxied-connection.ts';
import type { Observer } from '../hub/workspace.ts';
import { SharedTransaction, inSharedTransaction } from './shared-transaction.ts';

/**
 * The data of the copies that one request of the tests may use. A copy joins as soon as a connection is about
 * to use it.
 *
 * `RequestWatcher` creates it before the request runs, and the workspace then calls the `Observer` methods.
 * At the response, `leaveEndedTransaction` comes first, because it decides what `obstacleOf` and
 * `changedTables` see. Experiments run between `saveCheckpoint` and `restoreCheckpoint`.
 */
export class WatchedData implements Observer {
  readonly stores = new Stores();
  /** The contents of each copy before the request could change it. */
  readonly before: Record<string, Tables> = {};
  /** The transaction of the tests in which the request runs, if any. */
  shared: SharedTransaction | null = null;
  /** The transactions that were open before the request. */
  readonly earlierTransactions: ReadonlySet<Transaction>;
  /** The connections that the request and its copies have written to. */
  private readonly used = new Set<ProxiedConnection>();
  /** The errors of `add`, which never rejects. `changedTables` throws the first one. */
  private readonly failures = new Map<DatabaseCopy, unknown>();
  private readonly added = new Map<DatabaseCopy, Promise<void>>();
  /**
   * The state in which the test continues, once experiments have begun. A copy that joins later is added with
   * the contents that it has then.
   */
  private checkpoint: {
    readonly data: Record<string, Tables>;
    readonly counters: (() => Promise<void>)[];
  } | null = null;

  constructor(connections: Iterable<ProxiedConnection>) {
    this.earlierTransactions = new Set([...connections].flatMap(({ transaction }) => transaction ?? []));
  }

  get copies(): readonly DatabaseCopy[] {
    return [...this.added.keys()];
  }

  addCopy(copy: DatabaseCopy): Promise<void> {
    return this.added.getOrInsertComputed(copy, () => this.add(copy, copy.store));
  }

  /** If the request enters an earlier transaction, the data are read again, as that transaction sees them. */
  beforeWrite(connection: ProxiedConnection): Promise<void> | null {
    const { transaction, opener } = connection;
    this.used.add(connection);
    const isEarlier = transaction !== null && this.earlierTransactions.has(transaction);
    if (!isEarlier || this.shared !== null || this.checkpoint !== null) return null;
    this.shared = new SharedTransaction(connection);
    connection.setTransactionAside();
    const [copy] = opener.copies;
    const { shared } = this;
    if (opener.kind !== 'postgres' || copy === undefined) return null;
    // In an aborted transaction, both steps fail, and `add` records that.
    return shared
      .save('request')
      .catch(() => undefined)
      .then(() => this.add(copy, shared.store));
  }

  /** Leaves a transaction that has ended before the response. It was that of background work, since a test's lasts longer. */
  leaveEndedTransaction(calls: readonly Call[]): void {
    if (this.shared?.hasEndedOnItsOwn(calls) !== true) return;
    for (const copy of this.shared.connection.opener.copies) this.stores.add(copy.key, copy.store);
    this.shared = null;
  }

  shares(connection: ProxiedConnection): boolean {
    return this.shared?.connection === connection;
  }

  /** Says why the tests' transaction rules out a verdict on these calls, if it does. */
  obstacleOf(calls: readonly Call[]): string | null {
    const hasEntered = [...this.used].some(
      (each) => each.gate.hasTestTransaction && !this.shares(each) && each.lastActor !== null,
    );
    const reason = hasEntered
      ? 'its writes cannot be seen'
      : (this.shared?.obstacleOf(calls, this.used) ?? null);
    return reason === null ? null : inSharedTransaction(reason);
  }

  /**
   * Returns the tables that have changed since the start of the request.
   *
   * @throws {Error} if a copy cannot be read now, or could not then
   */
  async changedTables(): Promise<readonly string[]> {
    if (this.failures.size > 0) throw [...this.failures.values()][0];
    return this.stores.changes(this.before, await this.stores.read()).map(({ table }) => table);
  }

  /** Saves the current state, with sequences and expiry times. */
  async saveCheckpoint(): Promise<void> {
    const counters = await Promise.all(this.copies.map((copy) => copy.saveCounters()));
    this.checkpoint = { data: { ...(await this.stores.read()) }, counters };
    await this.shared?.save('checkpoint');
  }

  /**
   * Restores a snapshot. In the tests' transaction, rows are written as long as that works, because the test then gets its
   * own transaction back. Otherwise, as with a deferred trigger, each restore starts from the savepoint before the request.
   */
  async restore(snapshot: Snapshot): Promise<Snapshot> {
    const { shared, stores } = this;
    if (shared?.isRewound === true) await shared.rollBack().then(() => stores.read());
    return stores.restore(snapshot).catch((error: unknown) => {
      if (shared === null || shared.isRewound) throw error;
      shared.isRewound = true;
      return this.restore(snapshot);
    });
  }

  /**
   * Restores the saved state, and returns the names of the tables that still differ from it. It reads first,
   * because `Stores.restore` writes only the tables that differ from the last read.
   */
  async restoreCheckpoint(): Promise<readonly string[]> {
    const { stores, checkpoint } = this;
    if (checkpoint === null) return [];
    await this.shared?.rollBack();
    await stores.read();
    const restored: Snapshot = await stores.restore(checkpoint.data);
    // That also undoes the settings which the restore has made.
    if (this.shared?.isRewound === false) await this.shared.rollBack();
    for (const restore of checkpoint.counters) await restore();
    // The keys of Redis are meant to differ in their expiry times.
    return stores
      .changes(checkpoint.data, restored)
      .flatMap(({ table, kind }) => (kind === 'redis' ? [] : table));
  }

  private async add(copy: DatabaseCopy, store: Store): Promise<void> {
    this.failures.delete(copy);
    try {
      const tables = await store.read();
      this.before[copy.key] = tables;
      this.stores.add(copy.key, store);
      if (this.checkpoint === null) return;
      this.checkpoint.data[copy.key] = tables;
      this.checkpoint.counters.push(await copy.saveCounters());
      await this.stores.read();
    } catch (error) {
      this.failures.set(copy, error);
    }
  }
}
