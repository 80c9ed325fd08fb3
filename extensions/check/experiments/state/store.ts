import type { Tables } from '../flow/step.ts';
import type { Schema } from './schema.ts';

/** A row as JSON. */
export type Row = Readonly<Record<string, unknown>>;

/**
 * The kind of data in a table. A collection of MongoDB counts as `sql`, because it is compared in the same
 * way.
 */
export type DataKind = 'sql' | 'redis' | 'mock' | 'mail';

/** A table as it is compared. */
export interface TableView {
  /** The name that reports use. */
  readonly name: string;
  readonly rows: readonly Row[];
  /** The columns whose values the database assigns from a counter. */
  readonly serial?: readonly string[];
  /** Whether a restore also sets those counters back, so that the same ids are assigned again. */
  readonly reusesIds?: boolean;
}

/** The data of one database or mock. `read` and `write` must be called in a step of its node. */
export interface Store {
  readonly kind: DataKind;
  /**
   * Whether a schema decides which tables exist. Otherwise a table appears with its first row, so a new
   * simulation may lack it.
   */
  readonly hasFixedTables: boolean;
  /** The schema at the time of the last `read`. */
  readonly schema?: Schema;
  read(): Promise<Tables> | Tables;
  /** Replaces the rows of the named tables with those in `target`. */
  write(target: Tables, tables: readonly string[]): Promise<void> | void;
  view(table: string, text: string): TableView;
  /** Creates a store for each further database of the same server, by the name of the database. */
  otherDatabases?(): Promise<ReadonlyMap<string, Store>>;
}
