import { unsupportedFunction } from '../../node/unsupported/unsupported.ts';
import { Backup } from './backup.ts';
import { Connection, nameOfCode } from './connection.ts';
import type { ErrorFor } from './connection.ts';
import { NativeStatement, requireFree } from './better-sqlite3-statement.ts';
import type { ConversionFailure } from './values.ts';

const READ_ONLY = 1;
const READ_WRITE = 2;
const CREATE = 4;
const FOREIGN_KEYS = 1002;
const DEFENSIVE = 1010;
const OK = 0;

type Callable = (...values: unknown[]) => unknown;
type ErrorClass = new (message: string, code: string) => Error;

/** The arguments that better-sqlite3's JavaScript layer passes to the native constructor. */
type ConstructorArgs = readonly [
  file: string,
  name: string,
  memory: boolean,
  readonly: boolean,
  mustExist: boolean,
  timeout: number,
  logger: ((sql: string) => void) | null,
  content: Buffer | null,
  descriptor?: number | null,
];

/**
 * Replaces the native addon of better-sqlite3, with the same classes, checks and messages. It uses the
 * defaults with which the package compiles SQLite.
 */
class NativeDatabase {
  readonly memory: boolean;
  readonly readonly: boolean;
  readonly name: string;
  open = true;
  /** Whether a statement is executing, which may have called a user-defined function. */
  isBusy = false;
  /** The number of open iterators. `NativeStatement.iterate` counts them, and `requireFree` checks them. */
  iterators = 0;
  isUnsafe = false;
  /** Whether integers are read as bigints. Statements and functions copy it when they are created. */
  hasSafeIntegers = false;
  readonly connection: Connection;
  private readonly logger: ((sql: string) => void) | null;

  constructor(
    errorFor: ErrorFor,
    ...[file, name, memory, readonly, mustExist, timeout, logger, content, descriptor]: ConstructorArgs
  ) {
    if (typeof descriptor === 'number')
      unsupportedFunction('better-sqlite3 on a file descriptor', 'Open the database by its path.')();
    this.logger = logger;
    this.memory = memory;
    this.readonly = readonly;
    this.name = name;
    const flags = readonly ? READ_ONLY : READ_WRITE | (mustExist ? 0 : CREATE);
    // The package treats URLs as plain file names.
    this.connection = new Connection(file.startsWith('file:') ? `./${file}` : file, flags, errorFor);
    this.connection.sqlite.library.calls.sqlite3_busy_timeout(this.connection.handle, timeout);
    this.connection.configure(FOREIGN_KEYS, true);
    this.connection.configure(DEFENSIVE, true);
    if (content !== null) this.connection.load(content, readonly);
  }

  get inTransaction(): boolean {
    return this.open && !this.connection.isAutocommit;
  }

  prepare(sql: string, database: object, isPragma: boolean, isExplain = false): NativeStatement {
    if (isExplain)
      unsupportedFunction('better-sqlite3.explain', 'Prepare a statement that begins with EXPLAIN.')();
    return new NativeStatement(this, sql, database, isPragma);
  }

  exec(sql: string): void {
    requireFree(this, 'writes');
    this.whileBusy(() => this.connection.execute(sql, (statement) => this.logger?.(statement.expanded)));
  }

  /**
   * Runs an action during which no other statement may start. `expanded` returns the statement's text for the
   * program's logger.
   */
  whileBusy<T>(action: () => T, expanded?: () => string): T {
    this.isBusy = true;
    try {
      if (this.logger !== null && expanded !== undefined) this.logger(expanded());
      return action();
    } finally {
      this.isBusy = false;
      this.connection.useLogDefaults();
    }
  }

  function(
    ...[call, name, count, safeIntegers, isDeterministic, isDirectOnly]: [
      Callable,
      string,
      number,
      number,
      boolean,
      boolean,
    ]
  ): void {
    requireFree(this, 'defines');
    this.define({ call, ...this.optionsOf(name, count, safeIntegers), isDeterministic, isDirectOnly });
  }

  aggregate(
    ...[start, step, inverse, result, name, count, safeIntegers, isDeterministic, isDirectOnly]: [
      unknown,
      Callable,
      Callable | null,
      Callable | null,
      string,
      number,
      number,
      boolean,
      boolean,
    ]
  ): void {
    requireFree(this, 'defines');
    this.define({
      start: typeof start === 'function' ? (start as () => unknown) : () => start,
      step,
      inverse,
      result: result ?? ((value) => value),
      ...this.optionsOf(name, count, safeIntegers),
      isDeterministic,
      isDirectOnly,
    });
  }

  readonly table = unsupportedFunction('db.table', 'Insert the rows into a temporary table.');

  readonly loadExtension = unsupportedFunction(
    'db.loadExtension',
    'Write its functions in JavaScript: db.function.',
  );

  serialize(schema: string): Buffer {
    requireFree(this, 'defines');
    return this.connection.content(schema);
  }

  backup(_database: object, schema: string, path: string): NativeBackup {
    return new NativeBackup(this, schema, path);
  }

  close(): void {
    if (!this.open) return;
    requireFree(this, 'defines');
    this.open = false;
    this.connection.close();
  }

  defaultSafeIntegers(value = true): void {
    this.hasSafeIntegers = value;
  }

  unsafeMode(value = true): void {
    this.isUnsafe = value;
    this.connection.configure(DEFENSIVE, !value);
  }

  private define(definition: Parameters<Connection['sqlite']['functions']['define']>[1]): void {
    const status = this.connection.sqlite.functions.define(this.connection.handle, definition);
    if (status !== OK) throw this.connection.failure();
  }

  /** `safeIntegers` is 0 for numbers, 1 for bigints, or 2 for the database's default. */
  private optionsOf(name: string, count: number, safeIntegers: number) {
    const isSafe = safeIntegers < 2 ? safeIntegers === 1 : this.hasSafeIntegers;
    const returned = `User-defined function ${name}() returned`;
    return {
      name,
      count,
      converters: { integer: isSafe ? (value: bigint) => value : Number, blob: (bytes: Buffer) => bytes },
      conversionError: (failure: ConversionFailure) =>
        failure === 'size'
          ? new RangeError(`${returned} a bigint that was too big`)
          : new TypeError(`${returned} an invalid value`),
    };
  }
}

export type { NativeDatabase };

/** A replacement for the native Backup class of better-sqlite3. */
class NativeBackup extends Backup {
  private readonly database: NativeDatabase;

  constructor(database: NativeDatabase, schema: string, path: string) {
    requireFree(database, 'reads');
    super(database.connection, schema, path);
    this.database = database;
  }

  override transfer(pages: number): ReturnType<Backup['transfer']> {
    requireFree(this.database, 'reads');
    return super.transfer(pages);
  }

  /** Does nothing, because the backup holds no resources. */
  close(): void {}
}

/**
 * Creates the replacement for better-sqlite3's native module. Each start of a program needs its own, because
 * the package stores its error class in it.
 */
export function betterSqlite3(): object {
  let ErrorOfPackage: ErrorClass = Error;
  const errorFor: ErrorFor = ({ message, code }) => new ErrorOfPackage(message, nameOfCode(code));
  const setErrorConstructor = (given: ErrorClass): void => {
    ErrorOfPackage = given;
  };
  return {
    setErrorConstructor,
    // Version 13 calls this instead. Its further arguments only make the native code faster.
    initialize: setErrorConstructor,
    Database: class Database extends NativeDatabase {
      constructor(...given: ConstructorArgs) {
        super(errorFor, ...given);
      }
    },
  };
}
