import { isAnyArrayBuffer } from 'node:util/types';
import type { Connection } from './connection.ts';
import type { PreparedStatement } from './prepared.ts';
import type { ValueConverters } from './values.ts';

/** Options for how a statement returns rows and accepts named parameters. */
export interface StatementOptions {
  readBigInts: boolean;
  returnArrays: boolean;
  allowBareNamedParameters: boolean;
  allowUnknownNamedParameters: boolean;
}

type Row = Readonly<Record<string, unknown>> | unknown[];

/** Creates an error with one of Node's own error codes. */
export function nodeError(message: string, code: string, Kind: ErrorConstructor = Error): Error {
  return Object.assign(new Kind(message), { code });
}

/** Creates an `ERR_INVALID_STATE` error. */
export function invalidState(message: string): Error {
  return nodeError(message, 'ERR_INVALID_STATE');
}

/** Creates an `ERR_INVALID_ARG_TYPE` error. */
export function invalidType(message: string): Error {
  return nodeError(message, 'ERR_INVALID_ARG_TYPE', TypeError);
}

/** Returns a value that must be a boolean. @throws Node's error otherwise */
export function booleanOf(name: string, value: unknown): boolean {
  if (typeof value !== 'boolean') throw invalidType(`The "${name}" argument must be a boolean.`);
  return value;
}

/**
 * Returns the value converters of `node:sqlite`. Without `readBigInts`, integers become numbers, and an
 * unsafe one throws.
 */
export function valueConverters(readBigInts: boolean): ValueConverters {
  return {
    integer(value) {
      if (readBigInts) return value;
      if (Number.isSafeInteger(Number(value))) return Number(value);
      const message = `Value is too large to be represented as a JavaScript number: ${value}`;
      throw nodeError(message, 'ERR_OUT_OF_RANGE', RangeError);
    },
    blob: (bytes) => new Uint8Array(bytes),
  };
}

/** Converts the values that `node:sqlite` accepts, both as parameters and as results, and `better-sqlite3` does not. */
export function storable(value: unknown): unknown {
  return isAnyArrayBuffer(value) ? new Uint8Array(value) : (value ?? null);
}

/** Creates an object without a prototype, as Node returns for rows. */
function nullPrototypeObject(
  entries: readonly (readonly [string, unknown])[],
): Readonly<Record<string, unknown>> {
  const record = Object.create(null) as Record<string, unknown>;
  for (const [name, value] of entries) record[name] = value;
  return record;
}

/** Maps the names of parameters without their prefixes to the full ones. @throws Node's error if two are the same */
function fullNamesByBare(names: readonly (string | null)[]): ReadonlyMap<string, string> {
  const byBare = new Map<string, string>();
  for (const name of names.filter((each) => each !== null)) {
    const first = byBare.getOrInsert(name.slice(1), name);
    if (first !== name)
      throw invalidState(
        `Cannot create bare named parameter '${name.slice(1)}' because of conflicting names '${first}' and '${name}'.`,
      );
  }
  return byBare;
}

function resultOf(done: boolean, value: Row | null): IteratorResult<Row> {
  return Object.assign(Object.create(null), { done, value }) as IteratorResult<Row>;
}

/** `StatementSync` of `node:sqlite`. */
export class StatementSync {
  private readonly connection: Connection;
  private readonly prepared: PreparedStatement;
  private readonly source: string;
  private readonly options: StatementOptions;
  /** The number of executions so far. Starting a new one invalidates the iterator of the previous one. */
  private executions = 0;

  constructor(connection: Connection, source: string, options: StatementOptions) {
    const { statement } = connection.prepare(source, true);
    if (statement === null)
      throw nodeError('The SQL query contains no statements.', 'ERR_INVALID_ARG_VALUE', TypeError);
    this.connection = connection;
    this.prepared = statement;
    this.source = source;
    this.options = options;
  }

  get sourceSQL(): string {
    return this.source;
  }

  get expandedSQL(): string {
    this.requireOpen();
    return this.prepared.expanded;
  }

  run(...values: unknown[]): {
    readonly changes: number | bigint;
    readonly lastInsertRowid: number | bigint;
  } {
    this.begin(values);
    while (this.prepared.step());
    this.prepared.end();
    const { calls } = this.connection.sqlite.library;
    const { integer } = valueConverters(this.options.readBigInts);
    return {
      changes: integer(BigInt(calls.sqlite3_changes(this.connection.handle))),
      lastInsertRowid: integer(calls.sqlite3_last_insert_rowid(this.connection.handle)),
    };
  }

  get(...values: unknown[]): Row | undefined {
    this.begin(values);
    return this.toEnd(() => (this.prepared.step() ? this.row() : undefined));
  }

  all(...values: unknown[]): Row[] {
    this.begin(values);
    return this.toEnd(() => {
      const rows = [];
      while (this.prepared.step()) rows.push(this.row());
      return rows;
    });
  }

  iterate(...values: unknown[]): IterableIterator<Row> {
    this.begin(values);
    const own = this.executions;
    let isOver = false;
    const end = (): IteratorResult<Row> => {
      if (!isOver && own === this.executions && this.connection.hasStatement(this.prepared))
        this.prepared.end();
      isOver = true;
      return resultOf(true, null);
    };
    return Object.assign(Object.create(Iterator.prototype) as IterableIterator<Row>, {
      next: () => {
        if (isOver) return end();
        this.requireOpen();
        if (own !== this.executions) throw invalidState('iterator was invalidated');
        if (!this.prepared.step()) return end();
        return resultOf(false, this.row());
      },
      return: end,
    });
  }

  columns(): Readonly<Record<string, unknown>>[] {
    this.requireOpen();
    return this.prepared
      .columns()
      .map(({ column, database, name, table, type }) =>
        nullPrototypeObject(Object.entries({ column, database, name, table, type })),
      );
  }

  setReadBigInts(isOn: boolean): void {
    this.options.readBigInts = booleanOf('readBigInts', isOn);
  }

  setReturnArrays(isOn: boolean): void {
    this.options.returnArrays = booleanOf('returnArrays', isOn);
  }

  setAllowBareNamedParameters(isOn: boolean): void {
    this.options.allowBareNamedParameters = booleanOf('allowBareNamedParameters', isOn);
  }

  setAllowUnknownNamedParameters(isOn: boolean): void {
    this.options.allowUnknownNamedParameters = booleanOf('enabled', isOn);
  }

  [Symbol.dispose](): void {
    this.close();
  }

  close(): void {
    this.requireOpen();
    this.prepared.finalize();
  }

  private toEnd<T>(action: () => T): T {
    let result: T;
    try {
      result = action();
    } catch (error) {
      this.prepared.abandon();
      throw error;
    }
    this.prepared.end();
    return result;
  }

  private requireOpen(): void {
    if (!this.connection.hasStatement(this.prepared)) throw invalidState('statement has been finalized');
  }

  private begin(values: readonly unknown[]): void {
    this.requireOpen();
    this.executions += 1;
    this.prepared.abandon();
    this.prepared.clearBindings();
    const [first] = values;
    const hasNames = typeof first === 'object' && first !== null && !ArrayBuffer.isView(storable(first));
    if (hasNames) this.bindNamed(first as Readonly<Record<string, unknown>>);
    let parameter = 0;
    for (const value of hasNames ? values.slice(1) : values) {
      do parameter += 1;
      while (this.prepared.parameterName(parameter)?.startsWith('?') === false);
      this.bind(parameter, value);
    }
  }

  private bindNamed(values: Readonly<Record<string, unknown>>): void {
    const names = Array.from({ length: this.prepared.parameterCount }, (_, at) =>
      this.prepared.parameterName(at + 1),
    );
    const bareNames = fullNamesByBare(this.options.allowBareNamedParameters ? names : []);
    for (const [name, value] of Object.entries(values)) {
      const parameter = names.indexOf(bareNames.get(name) ?? name);
      if (parameter !== -1) this.bind(parameter + 1, value);
      else if (!this.options.allowUnknownNamedParameters)
        throw invalidState(`Unknown named parameter '${name}'`);
    }
  }

  private bind(parameter: number, value: unknown): void {
    const failure = this.prepared.bind(
      parameter,
      typeof value === 'boolean' ? BigInt(value) : storable(value),
    );
    if (failure === 'size')
      throw nodeError('BigInt value is too large to bind.', 'ERR_INVALID_ARG_VALUE', TypeError);
    if (failure === 'type')
      throw invalidType(`Provided value cannot be bound to SQLite parameter ${parameter}.`);
    if (parameter > this.prepared.parameterCount) throw this.connection.failure();
  }

  private row(): Row {
    const values = this.prepared.row(valueConverters(this.options.readBigInts));
    if (this.options.returnArrays) return values;
    return nullPrototypeObject(this.prepared.columnNames().map((name, at) => [name, values[at]]));
  }
}
