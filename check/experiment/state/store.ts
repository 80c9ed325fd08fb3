import type { Tables } from '../flow/step.ts';

/** A row as JSON. */
export type Row = Readonly<Record<string, unknown>>;

/** What kind of data a table holds. A collection of MongoDB is compared as an SQL table is. */
export type DataKind = 'sql' | 'redis' | 'mock' | 'mail';

/** The data of one database or mock. `read` and `write` must be called in a step of its node. */
export interface Store {
  readonly kind: DataKind;
  /** Whether a schema decides which tables exist. Otherwise a table appears with its first row, and a new world may lack it. */
  readonly hasFixedTables: boolean;
  read(): Promise<Tables> | Tables;
  /** Gives these tables the rows of `target`. */
  write(target: Tables, tables: readonly string[]): Promise<void> | void;
  /** The name that reports have for a table, and its rows as they are compared. */
  view(table: string, text: string): { readonly name: string; readonly rows: readonly Row[] };
}

/** From here on, serial ids are above those of any test data. */
export const FIRST_SERIAL_ID = 1_000_000;
