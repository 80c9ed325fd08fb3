import { currentProgramOrNull } from '../../runtime/current.ts';
import { statementAction } from '../shared/statement-action.ts';
import type { Connection } from './connection.ts';
import type { Library } from './library.ts';
import { writeValue, readValue } from './values.ts';
import type { ValueConverters, ConversionFailure } from './values.ts';
import { sqliteTapOf } from './sqlite-tap.ts';

const OK = 0;
const ROW = 100;

/** Statements that say how many rows they have changed. */
const CHANGING = /^\s*(?:insert|update|delete|replace)\b/i;

/** Most rows of a result that the trace has. */
const MAX_TRACED_ROWS = 3;

/** Where a column of a result comes from; null: from no table. */
export interface Column {
  readonly name: string | null;
  readonly column: string | null;
  readonly table: string | null;
  readonly database: string | null;
  readonly type: string | null;
}

/** A statement that can be executed any number of times. */
export class Prepared {
  readonly handle: number;
  private readonly connection: Connection;
  private readonly library: Library;
  private rows = 0;
  private names: readonly string[] | null = null;
  private readonly tracedRows: unknown[] = [];

  constructor(connection: Connection, handle: number) {
    this.connection = connection;
    this.library = connection.sqlite.library;
    this.handle = handle;
  }

  get isReadonly(): boolean {
    return this.library.calls.sqlite3_stmt_readonly(this.handle) !== 0;
  }

  get parameterCount(): number {
    return this.library.calls.sqlite3_bind_parameter_count(this.handle);
  }

  get columnCount(): number {
    return this.library.calls.sqlite3_column_count(this.handle);
  }

  /** The text, with the values that are bound. */
  get expanded(): string {
    const { calls } = this.library;
    const at = calls.sqlite3_expanded_sql(this.handle);
    const text = this.library.text(at === 0 ? calls.sqlite3_sql(this.handle) : at) ?? '';
    calls.sqlite3_free(at);
    return text;
  }

  /** Such as `:id`, by its number, which counts from 1; null: it has none. */
  parameterName(parameter: number): string | null {
    return this.library.text(this.library.calls.sqlite3_bind_parameter_name(this.handle, parameter));
  }

  /** Returns null if SQLite has taken the value. */
  bind(parameter: number, value: unknown): ConversionFailure | null {
    return writeValue(this.library, 'bind', [this.handle, parameter], value);
  }

  clearBindings(): void {
    this.library.calls.sqlite3_clear_bindings(this.handle);
  }

  columns(): readonly Column[] {
    const { calls } = this.library;
    return Array.from({ length: this.columnCount }, (_, at) => ({
      name: this.library.text(calls.sqlite3_column_name(this.handle, at)),
      column: this.library.text(calls.sqlite3_column_origin_name(this.handle, at)),
      table: this.library.text(calls.sqlite3_column_table_name(this.handle, at)),
      database: this.library.text(calls.sqlite3_column_database_name(this.handle, at)),
      type: this.library.text(calls.sqlite3_column_decltype(this.handle, at)),
    }));
  }

  /** The names of the columns. Each execution asks anew, since the tables may have changed. */
  columnNames(): readonly string[] {
    const { calls } = this.library;
    this.names ??= Array.from(
      { length: this.columnCount },
      (_, at) => this.library.text(calls.sqlite3_column_name(this.handle, at)) ?? '',
    );
    return this.names;
  }

  /** Goes on to the next row. Returns whether there is one. */
  step(): boolean {
    if (this.library.calls.sqlite3_step(this.handle) !== ROW) return false;
    this.rows += 1;
    return true;
  }

  /** The values of the row. */
  row(reading: ValueConverters): unknown[] {
    const values = Array.from({ length: this.columnCount }, (_, column) =>
      readValue(this.library, 'column', [this.handle, column], reading),
    );
    if (this.rows <= MAX_TRACED_ROWS) this.tracedRows.push(values);
    return values;
  }

  /** Ends the execution early, if there is one. */
  abandon(): void {
    this.library.calls.sqlite3_reset(this.handle);
    this.tracedRows.length = 0;
    this.names = null;
    this.rows = 0;
  }

  /** Ends the execution, and throws the error that has ended it before. */
  end(): void {
    const { rows } = this;
    const tracedRows = this.tracedRows.splice(0);
    const status = this.library.calls.sqlite3_reset(this.handle);
    this.abandon();
    const failure = status === OK ? null : this.connection.failure();
    this.connection.store.trace(() => {
      const text = this.expanded;
      if (failure !== null) return statementAction(text, `the error "${failure.message}"`);
      if (rows > 0) return statementAction(text, formatResult(rows, tracedRows));
      const changed = this.library.calls.sqlite3_changes(this.connection.handle);
      return statementAction(text, CHANGING.test(text) ? `${formatRows(changed)}, ${text}` : text);
    });
    if (failure !== null) throw failure;
    sqliteTapOf(currentProgramOrNull()?.kernel.tap)?.sqliteExecuted(this.connection, this.expanded);
  }

  finalize(): void {
    this.connection.forget(this);
    this.library.calls.sqlite3_finalize(this.handle);
  }
}

function formatResult(rows: number, tracedRows: readonly unknown[]): string {
  const more = rows > tracedRows.length ? '; …' : '';
  const texts = tracedRows.map((row) => JSON.stringify(row, jsonReplacer).slice(1, -1));
  return `${formatRows(rows)}: ${texts.join('; ')}${more}`;
}

function formatRows(rows: number): string {
  return rows === 1 ? '1 row' : `${rows} rows`;
}

/** For JSON, which has no whole numbers of any size, and for bytes. */
function jsonReplacer(_key: string, value: unknown): unknown {
  return typeof value === 'bigint' ? Number(value) : value instanceof Uint8Array ? '…' : value;
}
