import { machinePathOf } from '../../os/linux/file-urls.ts';
import { setImmediate } from '../../node/timers/timers.ts';
import { unsupportedFunction } from '../../node/unsupported/unsupported.ts';
import { Backup } from './backup.ts';
import { Connection, constantsForNode, textOfCode } from './connection.ts';
import type { ErrorFor } from './connection.ts';
import type { AggregateFunction, ScalarFunction } from './functions.ts';
import {
  StatementSync,
  booleanOf,
  invalidState,
  invalidType,
  nodeError,
  storable,
  valueConverters,
} from './node-sqlite-statement.ts';
import type { StatementOptions } from './node-sqlite-statement.ts';
import type { ConversionFailure } from './values.ts';
import { refuseOptions } from '../../node/api/refused-options.ts';

const READ_ONLY = 1;
const READ_WRITE = 2 | 4;
const ERROR = 1;
const OPTION = { foreignKeys: 1002, defensive: 1010, quotedInData: 1013, quotedInSchema: 1014 };

type Callable = (...values: unknown[]) => unknown;

interface DatabaseOptions extends Partial<StatementOptions> {
  readonly open?: boolean;
  readonly readOnly?: boolean;
  readonly enableForeignKeyConstraints?: boolean;
  readonly enableDoubleQuotedStringLiterals?: boolean;
  readonly defensive?: boolean;
  readonly timeout?: number;
}

interface FunctionOptions {
  readonly useBigIntArguments?: boolean;
  readonly varargs?: boolean;
  readonly deterministic?: boolean;
  readonly directOnly?: boolean;
}

interface AggregateOptions extends FunctionOptions {
  readonly start: unknown;
  readonly step: Callable;
  readonly inverse?: Callable;
  readonly result?: Callable;
}

const SESSIONS = 'Compare the rows themselves, with statements.';
const EXTENSIONS = 'Write its functions in JavaScript: DatabaseSync.function.';

const errorFor: ErrorFor = ({ message, code }) =>
  Object.assign(nodeError(message, 'ERR_SQLITE_ERROR'), { errcode: code, errstr: textOfCode(code) });

/** `DatabaseSync` of `node:sqlite`. */
class DatabaseSync {
  private readonly path: string;
  private readonly options: DatabaseOptions;
  private current: Connection | null = null;

  constructor(path: unknown, options: DatabaseOptions = {}) {
    this.path = pathOf(path);
    if (options.timeout !== undefined && !Number.isInteger(options.timeout))
      throw invalidType('The "options.timeout" argument must be an integer.');
    expectFlags(options);
    this.options = options;
    refuseOptions('sqlite.DatabaseSync', options);
    if (options.open !== false) this.open();
  }

  get isOpen(): boolean {
    return this.current !== null;
  }

  get isTransaction(): boolean {
    return !this.connection.isAutocommit;
  }

  open(): void {
    if (this.current !== null) throw invalidState('database is already open');
    const { readOnly = false, timeout = 0, defensive = true } = this.options;
    const { enableForeignKeyConstraints = true, enableDoubleQuotedStringLiterals = false } = this.options;
    const connection = new Connection(this.path, readOnly ? READ_ONLY : READ_WRITE, errorFor);
    connection.sqlite.library.calls.sqlite3_busy_timeout(connection.handle, timeout);
    connection.configure(OPTION.foreignKeys, enableForeignKeyConstraints);
    connection.configure(OPTION.quotedInData, enableDoubleQuotedStringLiterals);
    connection.configure(OPTION.quotedInSchema, enableDoubleQuotedStringLiterals);
    connection.configure(OPTION.defensive, defensive);
    this.current = connection;
  }

  close(): void {
    this.connection.close();
    this.current = null;
  }

  [Symbol.dispose](): void {
    if (this.isOpen) this.close();
  }

  exec(sql: unknown): void {
    this.connection.execute(textOf('sql', sql));
  }

  prepare(sql: unknown, options: Partial<StatementOptions> = {}): StatementSync {
    const { connection } = this;
    expectFlags(options);
    const chosen = { ...this.options, ...options };
    return new StatementSync(connection, textOf('sql', sql), {
      readBigInts: chosen.readBigInts ?? false,
      returnArrays: chosen.returnArrays ?? false,
      allowBareNamedParameters: chosen.allowBareNamedParameters ?? true,
      allowUnknownNamedParameters: chosen.allowUnknownNamedParameters ?? false,
    });
  }

  function(name: unknown, ...given: unknown[]): void {
    const call = given.pop() as Callable;
    const [options = {}] = given as [FunctionOptions?];
    const title = textOf('name', name);
    if (typeof call !== 'function') throw invalidType('The "function" argument must be a function.');
    this.define({
      call: (...values) => storable(call(...values)),
      ...optionsOf(title, options, call.length),
    });
  }

  aggregate(name: unknown, options: AggregateOptions): void {
    const title = textOf('name', name);
    const { start, step, inverse = null, result = (value: unknown) => value } = options;
    if (start === undefined)
      throw invalidType('The "options.start" argument must be a function or a primitive value.');
    if (typeof step !== 'function') throw invalidType('The "options.step" argument must be a function.');
    if (inverse !== null && typeof inverse !== 'function')
      throw invalidType('The "options.inverse" argument must be a function.');
    const begin = typeof start === 'function' ? (start as () => unknown) : (): unknown => start;
    const finish = (total: unknown): unknown => storable(result(total));
    this.define({
      start: begin,
      step,
      inverse,
      result: finish,
      ...optionsOf(title, options, Math.max(step.length, inverse?.length ?? 0) - 1),
    });
  }

  location(schema = 'main'): string | null {
    const { library } = this.connection.sqlite;
    const { handle } = this.connection;
    const path = library.withText(schema, (text) =>
      library.text(library.calls.sqlite3_db_filename(handle, text)),
    );
    return path === '' ? null : path;
  }

  serialize(schema = 'main'): Uint8Array {
    return new Uint8Array(this.connection.content(textOf('dbName', schema)));
  }

  deserialize(content: unknown, { dbName = 'main' } = {}): void {
    const { connection } = this;
    if (!(content instanceof Uint8Array)) throw invalidType('The "buffer" argument must be a Uint8Array.');
    if (content.length === 0)
      throw nodeError('The "buffer" argument must not be empty.', 'ERR_INVALID_ARG_VALUE', TypeError);
    const schema = textOf('options.dbName', dbName);
    connection.finalizeStatements();
    connection.load(content, false, schema);
  }

  enableDefensive(isOn: boolean): void {
    this.connection.configure(OPTION.defensive, isOn);
  }

  createTagStore(capacity = 1000): SQLTagStore {
    return new SQLTagStore(this, capacity);
  }

  /** The open connection, for this module's internal use. */
  get connection(): Connection {
    if (this.current === null) throw invalidState('database is not open');
    return this.current;
  }

  private define(definition: ScalarFunction | AggregateFunction): void {
    if (this.connection.sqlite.functions.define(this.connection.handle, definition) !== 0)
      throw this.connection.failure();
  }
}

for (const [name, hint] of Object.entries({
  createSession: SESSIONS,
  applyChangeset: SESSIONS,
  setAuthorizer: 'Check the statements before they are prepared.',
  enableLoadExtension: EXTENSIONS,
  loadExtension: EXTENSIONS,
  createModule: 'Insert the rows into a temporary table.',
}))
  Object.defineProperty(DatabaseSync.prototype, name, {
    value: unsupportedFunction(`DatabaseSync.${name}`, hint),
  });

/** `SQLTagStore` of `node:sqlite`: an LRU cache of prepared statements for tagged templates. */
class SQLTagStore {
  readonly capacity: number;
  readonly db: DatabaseSync;
  private readonly statements = new Map<string, StatementSync>();

  constructor(db: DatabaseSync, capacity: number) {
    this.db = db;
    this.capacity = capacity;
  }

  get size(): number {
    return this.statements.size;
  }

  get(texts: readonly string[], ...values: unknown[]): unknown {
    return this.statementOf(texts).get(...values);
  }

  all(texts: readonly string[], ...values: unknown[]): unknown {
    return this.statementOf(texts).all(...values);
  }

  iterate(texts: readonly string[], ...values: unknown[]): unknown {
    return this.statementOf(texts).iterate(...values);
  }

  run(texts: readonly string[], ...values: unknown[]): unknown {
    return this.statementOf(texts).run(...values);
  }

  clear(): void {
    this.statements.clear();
  }

  private statementOf(texts: readonly string[]): StatementSync {
    const sql = texts.join('?');
    const statement = this.statements.get(sql) ?? this.db.prepare(sql);
    // Reinsert the statement, so that the least recently used one is evicted first.
    this.statements.delete(sql);
    this.statements.set(sql, statement);
    const [oldest] = this.statements.keys();
    if (this.statements.size > this.capacity && oldest !== undefined) this.statements.delete(oldest);
    return statement;
  }
}

interface BackupOptions {
  readonly source?: string;
  readonly rate?: number;
  readonly progress?: (progress: ReturnType<Backup['transfer']>) => void;
}

/** The default number of pages that a backup copies before it yields to the event loop. */
const RATE = 100;

async function backup(
  database: DatabaseSync,
  path: unknown,
  { source = 'main', rate = RATE, progress = () => undefined }: BackupOptions = {},
): Promise<number> {
  const copy = new Backup(database.connection, source, pathOf(path));
  for (;;) {
    await new Promise((resolve) => setImmediate(resolve));
    const state = copy.transfer(rate);
    if (copy.isDone) return state.totalPages;
    progress(state);
  }
}

/** Creates the simulated `node:sqlite` module. */
export function nodeSqlite(): object {
  const Statement = function StatementSync(): never {
    throw nodeError('Illegal constructor', 'ERR_ILLEGAL_CONSTRUCTOR');
  };
  Object.defineProperty(Statement, 'prototype', { value: StatementSync.prototype });
  return {
    Database: DatabaseSync,
    DatabaseSync,
    Statement,
    StatementSync: Statement,
    backup,
    constants: constantsForNode(),
  };
}

function pathOf(path: unknown): string {
  const text =
    path instanceof URL
      ? machinePathOf(path)
      : path instanceof Uint8Array
        ? Buffer.from(path).toString()
        : path;
  if (typeof text !== 'string' || text.includes('\0'))
    throw invalidType('The "path" argument must be a string, Uint8Array, or URL without null bytes.');
  return text;
}

/** The options of all functions that must be booleans. */
const FLAGS = `allowBareNamedParameters allowUnknownNamedParameters defensive deterministic directOnly
  enableDoubleQuotedStringLiterals enableForeignKeyConstraints open readBigInts readOnly returnArrays useBigIntArguments
  varargs`.split(/\s+/);

function expectFlags(options: object): void {
  for (const [name, value] of Object.entries(options))
    if (value !== undefined && FLAGS.includes(name)) booleanOf(`options.${name}`, value);
}

function textOf(name: string, value: unknown): string {
  if (typeof value !== 'string') throw invalidType(`The "${name}" argument must be a string.`);
  return value;
}

function optionsOf(name: string, options: FunctionOptions, count: number): Omit<ScalarFunction, 'call'> {
  expectFlags(options);
  const { useBigIntArguments = false, varargs = false, deterministic = false, directOnly = false } = options;
  return {
    name,
    count: varargs ? -1 : count,
    isDeterministic: deterministic,
    isDirectOnly: directOnly,
    converters: valueConverters(useBigIntArguments),
    conversionError(failure: ConversionFailure, value: unknown) {
      const message =
        failure === 'size'
          ? 'BigInt value is too large for SQLite'
          : value instanceof Promise
            ? 'Asynchronous user-defined functions are not supported'
            : 'Returned JavaScript value cannot be converted to a SQLite value';
      return errorFor({ message, code: ERROR });
    },
  };
}
