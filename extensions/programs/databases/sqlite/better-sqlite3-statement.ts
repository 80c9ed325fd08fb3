import type { NativeDatabase } from './better-sqlite3.ts';
import type { PreparedStatement } from './prepared.ts';
import type { ValueConverters } from './values.ts';

/** Matches the text that may follow a single statement: white space, semicolons and comments. */
const NOTHING_MORE = /^(?:[\s;]|\/\*[^]*?(?:\*\/|$)|--[^\n]*)*$/;

/**
 * The format in which a better-sqlite3 statement returns rows: as objects (`flat`), or as its method `pluck`,
 * `expand` or `raw` selects.
 */
type RowFormat = 'flat' | 'pluck' | 'expand' | 'raw';

/**
 * Throws if the connection is closed, is executing a statement, or has an open iterator that the intended use
 * would disturb.
 *
 * An open iterator allows `reads`, allows `writes` only in unsafe mode, and never allows `defines`.
 */
export function requireFree(
  { open, isBusy, iterators, isUnsafe }: NativeDatabase,
  use: 'reads' | 'writes' | 'defines',
): void {
  if (!open) throw new TypeError('The database connection is not open');
  const isRead = iterators > 0 && use !== 'reads' && !(use === 'writes' && isUnsafe);
  if (isBusy || isRead) throw new TypeError('This database connection is busy executing a query');
}

/** A replacement for the native Statement class of better-sqlite3. */
export class NativeStatement {
  readonly reader: boolean;
  readonly readonly: boolean;
  readonly source: string;
  readonly database: object;
  /** Whether the statement has an open iterator. Each busy statement counts once in `db.iterators`. */
  busy = false;
  private readonly db: NativeDatabase;
  private readonly prepared: PreparedStatement;
  /** The position of each named parameter, from 1, by its name without the prefix. */
  private readonly named: ReadonlyMap<string, number>;
  private rowFormat: RowFormat = 'flat';
  private hasSafeIntegers: boolean;
  /** Whether `bind` has fixed the values for good. Otherwise `begin` binds them, and `finish` clears them. */
  private isBound = false;

  constructor(db: NativeDatabase, source: string, database: object, isPragma: boolean) {
    if (typeof source !== 'string') throw new TypeError('Expected first argument to be a string');
    requireFree(db, isPragma ? 'writes' : 'reads');
    const { statement, rest } = db.connection.prepare(source, !isPragma);
    if (statement === null) throw new RangeError('The supplied SQL string contains no statements');
    if (!NOTHING_MORE.test(rest)) {
      statement.finalize();
      throw new RangeError('The supplied SQL string contains more than one statement');
    }
    this.db = db;
    this.source = source;
    this.database = database;
    this.prepared = statement;
    this.hasSafeIntegers = db.hasSafeIntegers;
    this.reader = statement.columnCount > 0 || isPragma;
    this.readonly = statement.isReadonly;
    const names = Array.from({ length: statement.parameterCount }, (_, at) =>
      statement.parameterName(at + 1),
    );
    this.named = new Map(
      names.flatMap((name, at) => (name === null ? [] : [[name.slice(1), at + 1] as const])),
    );
  }

  run(...values: unknown[]): { readonly changes: number; readonly lastInsertRowid: number | bigint } {
    return this.execute(values, 'writes', () => {
      const { calls } = this.db.connection.sqlite.library;
      const { handle } = this.db.connection;
      const before = calls.sqlite3_total_changes(handle);
      this.prepared.step();
      this.prepared.end();
      const id = calls.sqlite3_last_insert_rowid(handle);
      return {
        changes: calls.sqlite3_total_changes(handle) === before ? 0 : calls.sqlite3_changes(handle),
        lastInsertRowid: this.hasSafeIntegers ? id : Number(id),
      };
    });
  }

  get(...values: unknown[]): unknown {
    this.requireReader();
    return this.execute(values, 'reads', () => {
      const row = this.prepared.step() ? this.row() : undefined;
      this.prepared.end();
      return row;
    });
  }

  all(...values: unknown[]): unknown[] {
    this.requireReader();
    return this.execute(values, 'reads', () => {
      const rows = [];
      while (this.prepared.step()) rows.push(this.row());
      this.prepared.end();
      return rows;
    });
  }

  iterate(...values: unknown[]): IterableIterator<unknown> {
    this.requireReader();
    this.begin(values, 'reads');
    this.busy = true;
    this.db.iterators += 1;
    let [isOpen, isLogged] = [true, false];
    const end = (): IteratorResult<unknown> => {
      if (isOpen) {
        isOpen = this.busy = false;
        this.db.iterators -= 1;
        this.finish(() => this.prepared.end());
      }
      return { done: true, value: undefined };
    };
    const iterator = {
      next: (): IteratorResult<unknown> => {
        requireFree(this.db, 'reads');
        if (!isOpen) return end();
        const expanded = isLogged ? undefined : (): string => this.prepared.expanded;
        isLogged = true;
        const hasRow = this.db.whileBusy(() => this.prepared.step(), expanded);
        return hasRow ? { done: false, value: this.row() } : end();
      },
      return: end,
      [Symbol.iterator]: () => iterator,
    };
    return iterator;
  }

  bind(...values: unknown[]): this {
    if (this.isBound) throw new TypeError('The bind() method can only be invoked once per statement object');
    requireFree(this.db, 'reads');
    this.requireIdle();
    this.bindOrClear(values);
    this.isBound = true;
    return this;
  }

  pluck(isOn = true): this {
    return this.setRowFormat('pluck', isOn);
  }

  expand(isOn = true): this {
    return this.setRowFormat('expand', isOn);
  }

  raw(isOn = true): this {
    return this.setRowFormat('raw', isOn);
  }

  safeIntegers(isOn = true): this {
    this.requireIdle();
    this.hasSafeIntegers = isOn;
    return this;
  }

  columns(): ReturnType<PreparedStatement['columns']> {
    this.requireReader('The columns() method is only for statements that return data');
    requireFree(this.db, 'reads');
    return this.prepared.columns();
  }

  private setRowFormat(format: Exclude<RowFormat, 'flat'>, isOn: boolean): this {
    this.requireReader(`The ${format}() method is only for statements that return data`);
    this.requireIdle();
    if (isOn) this.rowFormat = format;
    else if (this.rowFormat === format) this.rowFormat = 'flat';
    return this;
  }

  private execute<T>(values: readonly unknown[], use: 'reads' | 'writes', action: () => T): T {
    this.begin(values, use);
    return this.finish(() => this.db.whileBusy(action, () => this.prepared.expanded));
  }

  private begin(values: readonly unknown[], use: 'reads' | 'writes'): void {
    requireFree(this.db, use);
    this.requireIdle();
    if (!this.isBound) this.bindOrClear(values);
    else if (values.length > 0) throw new TypeError('This statement already has bound parameters');
  }

  private finish<T>(action: () => T): T {
    try {
      return action();
    } finally {
      if (!this.isBound) this.prepared.clearBindings();
    }
  }

  private requireReader(otherwise = 'This statement does not return data. Use run() instead'): void {
    if (!this.reader) throw new TypeError(otherwise);
  }

  private requireIdle(): void {
    if (this.busy) throw new TypeError('This statement is busy executing a query');
  }

  private row(): unknown {
    const integer = this.hasSafeIntegers ? (value: bigint) => value : Number;
    const values = this.prepared.row({ integer, blob: (bytes) => bytes } satisfies ValueConverters);
    if (this.rowFormat === 'raw') return values;
    if (this.rowFormat === 'pluck') return values[0];
    if (this.rowFormat === 'flat')
      return Object.fromEntries(this.prepared.columnNames().map((name, at) => [name, values[at]]));
    const tables: Record<string, Record<string, unknown>> = {};
    for (const [at, { name, table }] of this.prepared.columns().entries())
      (tables[table ?? '$'] ??= {})[name ?? ''] = values[at];
    return tables;
  }

  /**
   * Binds positional values, which may be in arrays, and named values from one object. Clears the bindings if
   * that fails.
   */
  private bindOrClear(given: readonly unknown[]): void {
    try {
      this.bindAll(given);
    } catch (error) {
      this.prepared.clearBindings();
      throw error;
    }
  }

  private bindAll(given: readonly unknown[]): void {
    let last = 0;
    let count = 0;
    const bindNext = (value: unknown): void => {
      do last += 1;
      while (this.prepared.parameterName(last) !== null);
      if (last > this.prepared.parameterCount)
        throw new RangeError('Too many parameter values were provided');
      this.bindOne(last, value);
      count += 1;
    };
    let hasNames = false;
    for (const value of given) {
      if (Array.isArray(value)) value.forEach(bindNext);
      else if (!isPlain(value)) {
        if (typeof value === 'object' && value !== null && !ArrayBuffer.isView(value) && this.named.size > 0)
          throw new TypeError('Named parameters can only be passed within plain objects');
        bindNext(value);
      } else {
        if (hasNames) throw new TypeError('You cannot specify named parameters in two different objects');
        hasNames = true;
        for (const [name, parameter] of this.named) {
          if (!Object.hasOwn(value, name)) throw new RangeError(`Missing named parameter "${name}"`);
          this.bindOne(parameter, value[name]);
          count += 1;
        }
      }
    }
    const missing = this.prepared.parameterCount - count;
    if (missing > 0 && !hasNames && this.named.size > 0) throw new TypeError('Missing named parameters');
    if (missing > 0) throw new RangeError('Too few parameter values were provided');
    if (missing < 0) throw new RangeError('Too many parameter values were provided');
  }

  private bindOne(parameter: number, value: unknown): void {
    const failure = this.prepared.bind(parameter, value ?? null);
    if (failure === 'size') throw new RangeError('The bound string, buffer, or bigint is too big');
    if (failure === 'type')
      throw new TypeError('SQLite3 can only bind numbers, strings, bigints, buffers, and null');
  }
}

function isPlain(value: unknown): value is Readonly<Record<string, unknown>> {
  if (typeof value !== 'object' || value === null) return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === Object.prototype || prototype === null;
}
