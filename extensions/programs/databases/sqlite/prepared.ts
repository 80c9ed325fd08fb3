import { recordSqliteCall } from '../../calls/sqlite-calls.ts';
import { currentProgramOrNull } from '../../runtime/current.ts';
import type { Kernel } from '../../runtime/kernel.ts';
import { noteRow } from '../shared/row-credentials.ts';
import { statementAction } from '../shared/statement-action.ts';
import type { Connection } from './connection.ts';
import type { Library } from './library.ts';
import { writeValue, readValue } from './values.ts';
import type { ValueConverters, ConversionFailure } from './values.ts';
import { sqliteTapOf } from './sqlite-tap.ts';

const OK = 0;
const ROW = 100;

/** Matches statements that report a number of changed rows. */
const CHANGING = /^\s*(?:insert|update|delete|replace)\b/i;

/** The maximum number of result rows that the trace shows. */
const MAX_TRACED_ROWS = 3;

/** A result column's name and origin. The origin fields are null if it does not come from a table. */
export interface Column {
  readonly name: string | null;
  readonly column: string | null;
  readonly table: string | null;
  readonly database: string | null;
  readonly type: string | null;
}

/** A prepared SQLite statement, which can be executed any number of times. */
export class PreparedStatement {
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

  /** The statement's text with its bound values filled in. */
  get expanded(): string {
    const { calls } = this.library;
    const at = calls.sqlite3_expanded_sql(this.handle);
    const text = this.library.text(at === 0 ? calls.sqlite3_sql(this.handle) : at) ?? '';
    calls.sqlite3_free(at);
    return text;
  }

  /** Returns the name, such as `:id`, of the parameter with a 1-based index, or null if it has none. */
  parameterName(parameter: number): string | null {
    return this.library.text(this.library.calls.sqlite3_bind_parameter_name(this.handle, parameter));
  }

  /** Binds a value to a parameter. Returns the reason if it cannot be converted, and otherwise null. */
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

  /** Returns the column names. They are reread for each execution, because the schema may have changed. */
  columnNames(): readonly string[] {
    const { calls } = this.library;
    this.names ??= Array.from(
      { length: this.columnCount },
      (_, at) => this.library.text(calls.sqlite3_column_name(this.handle, at)) ?? '',
    );
    return this.names;
  }

  /** Advances to the next row, and returns whether there is one. */
  step(): boolean {
    if (this.library.calls.sqlite3_step(this.handle) !== ROW) return false;
    this.rows += 1;
    return true;
  }

  /** Returns the values of the current row. */
  row(converters: ValueConverters): unknown[] {
    const values = Array.from({ length: this.columnCount }, (_, column) =>
      readValue(this.library, 'column', [this.handle, column], converters),
    );
    if (this.rows > MAX_TRACED_ROWS) return values;
    this.tracedRows.push(values);
    noteRow(this.columnNames(), values);
    return values;
  }

  /** Resets the statement, discarding any execution in progress. */
  abandon(): void {
    this.library.calls.sqlite3_reset(this.handle);
    this.tracedRows.length = 0;
    this.names = null;
    this.rows = 0;
  }

  /** Finishes the execution and traces it. Throws its error if it failed. */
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
    const kernel = currentProgramOrNull()?.kernel;
    if (kernel === undefined || kernel.isObserved) return;
    if (kernel.tap === null) this.recordCall(kernel, rows, tracedRows);
    else sqliteTapOf(kernel.tap)?.sqliteExecuted(this.connection, this.expanded);
  }

  private recordCall(kernel: Kernel, rows: number, firstRows: readonly unknown[]): void {
    const { connection, expanded } = this;
    const changed = CHANGING.test(expanded) ? this.library.calls.sqlite3_changes(connection.handle) : 0;
    recordSqliteCall(kernel, connection, expanded, {
      get result() {
        return rows > 0 ? formatResult(rows, firstRows) : formatRows(changed);
      },
      isError: false,
      isInTransaction: !connection.isAutocommit,
      rows: { keys: firstRows.map((row) => String((row as readonly unknown[])[0])), changed },
    });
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

/** A JSON replacer for bigints and byte arrays. */
function jsonReplacer(_key: string, value: unknown): unknown {
  return typeof value === 'bigint' ? Number(value) : value instanceof Uint8Array ? '…' : value;
}
