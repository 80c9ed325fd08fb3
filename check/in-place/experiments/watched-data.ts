import type { Snapshot, Tables } from '../../experiment/flow/step.ts';
import { Stores } from '../../experiment/state/stores.ts';
import type { DatabaseCopy } from '../databases/database-server.ts';
import type { Observer } from '../hub/workspace.ts';

/** The data of the copies that one request of the tests may use. A copy joins as soon as a connection is about to use it. */
export class WatchedData implements Observer {
  readonly stores = new Stores();
  /** The contents of each copy before the request could change it. */
  readonly before: Record<string, Tables> = {};
  /** The first error from reading a copy, or null. */
  failure: unknown = null;
  private readonly added = new Map<DatabaseCopy, Promise<void>>();
  /** The state in which the test continues, once experiments have begun. */
  private checkpoint: {
    readonly data: Record<string, Tables>;
    readonly counters: (() => Promise<void>)[];
  } | null = null;

  get copies(): readonly DatabaseCopy[] {
    return [...this.added.keys()];
  }

  addCopy(copy: DatabaseCopy): Promise<void> {
    const adding =
      this.added.get(copy) ?? this.add(copy).catch((error: unknown) => void (this.failure ??= error));
    this.added.set(copy, adding);
    return adding;
  }

  /** Saves the current state, with sequences and expiry times. */
  async saveCheckpoint(): Promise<void> {
    const counters = await Promise.all(this.copies.map((copy) => copy.saveCounters()));
    this.checkpoint = { data: { ...(await this.stores.read()) }, counters };
  }

  /** Restores the saved state, and returns the names of the tables that still differ from it. */
  async restoreCheckpoint(): Promise<readonly string[]> {
    const { stores, checkpoint } = this;
    if (checkpoint === null) return [];
    await stores.read();
    const restored: Snapshot = await stores.restore(checkpoint.data);
    for (const restore of checkpoint.counters) await restore();
    // The keys of Redis are meant to differ in their expiry times.
    return stores
      .changes(checkpoint.data, restored)
      .flatMap(({ table, kind }) => (kind === 'redis' ? [] : table));
  }

  private async add(copy: DatabaseCopy): Promise<void> {
    const tables = await copy.store.read();
    this.before[copy.key] = tables;
    this.stores.add(copy.key, copy.store);
    if (this.checkpoint === null) return;
    this.checkpoint.data[copy.key] = tables;
    this.checkpoint.counters.push(await copy.saveCounters());
    await this.stores.read();
  }
}
