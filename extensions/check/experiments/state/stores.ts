import type { OpenReader } from '../../../programs/databases/shared/contents/test-server.ts';
import type { Admin } from '../../../programs/runtime/admin.ts';
import { SEQUENCES } from '../flow/step.ts';
import type { Snapshot, Tables } from '../flow/step.ts';
import { ANY_TABLE } from '../../../programs/calls/protocols/protocol.ts';
import type { Operation } from '../../../programs/calls/protocols/protocol.ts';
import { plainTableName } from '../../../programs/calls/protocols/sql.ts';
import { MariadbStore } from './mariadb-store.ts';
import { MockStore } from './mock-store.ts';
import { MongodbStore } from './mongodb-store.ts';
import { PostgresStore } from './postgres-store.ts';
import { RedisStore } from './redis-store.ts';
import { SqliteStore } from './sqlite-store.ts';
import { expandJson } from './exact-values.ts';
import type { DataKind, Row, Store, TableView } from './store.ts';

/**
 * The rows of one table that an experiment has removed and added. An update counts as a removed and an added
 * row.
 */
export interface TableChange extends Pick<TableView, 'serial' | 'reusesIds'> {
  readonly table: string;
  readonly kind: DataKind;
  readonly removed: readonly Row[];
  readonly added: readonly Row[];
}

/** Runs some work where a store may be used, such as in a step of its node. */
export type StoreAccess = <T>(work: () => T | Promise<T>) => Promise<T>;

interface Entry {
  readonly store: Store;
  readonly access: StoreAccess;
  /** Whether the further databases of its server have been added. */
  isExplored: boolean;
}

/** The data of all databases and mocks of a lab. */
export class Stores {
  /** By node name. That of SQLite has the path of the file, and that of a further database has its name. */
  private readonly entries = new Map<string, Entry>();
  /** The contents of each store when it was first read. `latest` holds those of the last read. */
  private readonly initial: Record<string, Tables> = {};
  private readonly latest: Record<string, Tables> = {};
  /**
   * The last restored snapshot, and the snapshot that was read back afterwards. The same rows may have
   * another text there.
   */
  private restored: { readonly from: Snapshot; readonly as: Snapshot } = { from: {}, as: {} };

  get hasSqlite(): boolean {
    return [...this.entries.values()].some(({ store }) => store instanceof SqliteStore);
  }

  get(key: string): Store | undefined {
    return this.entries.get(key)?.store;
  }

  add(key: string, store: Store, access: StoreAccess = async (work) => work()): void {
    this.entries.set(key, { store, access, isExplored: store.otherDatabases === undefined });
  }

  /** The objects that hold data and are not compared, such as `materialized view totals`. */
  get uncompared(): readonly string[] {
    return [...new Set([...this.entries.values()].flatMap(({ store }) => store.schema?.uncompared ?? []))];
  }

  /** Returns an operation with the tables behind the views, parent tables and functions that it names. */
  resolve<T extends Operation>(operation: T): T {
    const { reads, writes } = [...this.entries.values()].reduce(
      (resolved, { store }) => ({ ...resolved, ...store.schema?.accessOf(resolved) }),
      operation,
    );
    const isTable = (name: string): boolean => name !== ANY_TABLE;
    return { ...operation, reads: reads.filter(isTable), writes: writes.filter(isTable) };
  }

  /**
   * Names the tables of a snapshot that requests with these reads and writes need, as `node table`. The tables of
   * Redis and of a mock are needed together.
   */
  neededTables(snapshot: Snapshot, used: readonly string[]): readonly string[] {
    return Object.entries(snapshot).flatMap(([key, tables]) => {
      const wanted = this.get(key)?.schema?.withReferenced(used);
      const isNeeded = (table: string): boolean =>
        wanted === undefined ? used.includes(key) : table === SEQUENCES || wanted.has(plainTableName(table));
      return Object.keys(tables).flatMap((table) => (isNeeded(table) ? `${key} ${table}` : []));
    });
  }

  /**
   * Takes a snapshot of all stores.
   *
   * @throws {Error} if a table is locked
   */
  async read(): Promise<Snapshot> {
    for (const [key, entry] of [...this.entries]) {
      const { store, access } = entry;
      if (entry.isExplored) continue;
      for (const [name, other] of (await access(() => store.otherDatabases?.())) ?? [])
        this.add(`${key} ${name}`, other, access);
      entry.isExplored = true;
    }
    for (const [key, { store, access }] of [...this.entries]) {
      this.latest[key] = await access(() => store.read());
      this.initial[key] ??= this.latest[key];
    }
    return { ...this.latest };
  }

  /**
   * Restores a snapshot, and returns it as it is read back. A table that the snapshot lacks gets its initial
   * rows.
   *
   * @throws {Error} if a table is locked, or the rows do not fit it
   */
  async restore(snapshot: Snapshot): Promise<Snapshot> {
    const from: Record<string, Tables> = {};
    for (const [key, { store, access }] of [...this.entries]) {
      const now = this.latest[key];
      if (now === undefined) continue;
      const { hasFixedTables } = store;
      const target = hasFixedTables
        ? { ...this.initial[key], ...snapshot[key] }
        : (snapshot[key] ?? this.initial[key] ?? {});
      const [source, readBack] = [this.restored.from[key], this.restored.as[key]];
      const tables = Object.keys(hasFixedTables ? now : { ...now, ...target }).filter(
        (table) =>
          now[table] !== target[table] &&
          (source?.[table] !== target[table] || readBack?.[table] !== now[table]),
      );
      await access(() => store.write(target, tables));
      from[key] = target;
    }
    this.restored = { from, as: await this.read() };
    return this.restored.as;
  }

  /** Whether a snapshot has the rows that the stores had when they were first read. */
  isInitial(snapshot: Snapshot): boolean {
    return this.changes(this.initial, snapshot).length === 0;
  }

  /** Returns the rows that were removed and added between two snapshots, for each table. */
  changes(before: Snapshot, after: Snapshot): readonly TableChange[] {
    const changes = new Map<string, TableChange>();
    for (const [key, { store }] of this.entries) {
      for (const table of Object.keys({ ...before[key], ...after[key] })) {
        const [old = '[]', now = '[]'] = [before[key]?.[table], after[key]?.[table]];
        if (old === now) continue;
        const { name, rows, ...ids } = store.view(table, now);
        const { removed, added } = difference(store.view(table, old).rows, rows);
        const known = changes.get(name) ?? { ...ids, table: name, kind: store.kind, removed: [], added: [] };
        if (removed.length + added.length > 0)
          changes.set(name, {
            ...known,
            removed: [...known.removed, ...removed.map(expandRow)],
            added: [...known.added, ...added.map(expandRow)],
          });
      }
    }
    return [...changes.values()];
  }
}

/** The store for a database or a mock. `clock` returns milliseconds since 1970. */
export function storeOf(admin: Admin, node: string, clock: () => number): Store {
  switch (admin.kind) {
    case 'postgres':
      return new PostgresStore(admin);
    case 'mariadb':
      return new MariadbStore(admin);
    case 'mongodb':
      return new MongodbStore(admin);
    case 'redis':
      return new RedisStore(admin, node, clock);
    case 'http':
    case 'smtp':
      return new MockStore(admin, node);
  }
}

/** Reads a database of a recording. Its sessions are temporary, or are borrowed from the tests. */
export const readerOf: OpenReader = (admin) => {
  const store =
    admin.kind === 'postgres'
      ? new PostgresStore({ ...admin, mayBePooled: true })
      : storeOf(admin, admin.kind, Date.now);
  return async () => {
    const { [SEQUENCES]: sequences = '{}', ...tables } = await store.read();
    return { tables, sequences: JSON.parse(sequences) as Record<string, string> };
  };
};

const expandRow = (row: Row): Row => expandJson(row) as Row;

/** Compares two lists of rows as multisets. */
function difference(before: readonly Row[], after: readonly Row[]): Pick<TableChange, 'removed' | 'added'> {
  const unmatched = Map.groupBy(before, (row) => JSON.stringify(row));
  const added = after.filter((row) => unmatched.get(JSON.stringify(row))?.pop() === undefined);
  return { removed: [...unmatched.values()].flat(), added };
}
