import { unsupported } from '../../node/unsupported/unsupported.ts';
import { program } from '../../runtime/current.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import type { FileStore } from '../../os/disk/file-store.ts';
import { FileSystem } from './file-system.ts';
import { UserFunctions } from './functions.ts';
import { Library } from './library.ts';
import { PreparedStatement } from './prepared.ts';
import { sqliteTapOf } from './sqlite-tap.ts';

/** Matches SQLite's error for the extensions that native builds have, and the WebAssembly build lacks. */
const MISSING_EXTENSION = /^no such (?:module|function): (fts[34]\w*|geopoly\w*)/i;

const OK = 0;
const PERSISTENT = 1;
const FILE_POINTER = 7;
const FREE_ON_CLOSE = 1;
const RESIZEABLE = 2;
const FIXED = 4;

/** One program's SQLite instance, with its file system and user-defined functions. */
export interface Sqlite {
  readonly library: Library;
  readonly files: FileSystem;
  readonly functions: UserFunctions;
}

const known = new WeakMap<RunningProgram, Sqlite>();

/** Returns the running program's SQLite instance, creating it on first use. */
function sqlite(): Sqlite {
  const running = program();
  const own = known.get(running);
  if (own !== undefined) return own;
  const library = new Library();
  const created = { library, files: new FileSystem(library), functions: new UserFunctions(library) };
  known.set(running, created);
  return created;
}

type Constants = Readonly<Record<string, number>>;

/** SQLite's constants by category, or null until they are first needed. */
let constants: Readonly<Record<'resultCodes' | 'authorizer' | 'changeset', Constants>> | null = null;

function constantsOf(kind: 'resultCodes' | 'authorizer' | 'changeset'): Constants {
  if (constants === null) {
    const { library } = sqlite();
    constants = JSON.parse(library.text(library.calls.sqlite3__wasm_enum_json()) ?? '{}') as NonNullable<
      typeof constants
    >;
  }
  return constants[kind];
}

/** Returns the name of an extended result code, such as `SQLITE_CONSTRAINT_UNIQUE`. */
export function nameOfCode(code: number): string {
  const [name] = Object.entries(constantsOf('resultCodes')).find(([, value]) => value === code) ?? [];
  return name ?? `UNKNOWN_SQLITE_ERROR_${code}`;
}

/** Returns the description of a result code, such as `constraint failed`. */
export function textOfCode(code: number): string {
  const { library } = sqlite();
  return library.text(library.calls.sqlite3_errstr(code)) ?? '';
}

/** Returns the constants that `node:sqlite` exports. */
export function constantsForNode(): Constants {
  return { ...constantsOf('changeset'), SQLITE_OK: 0, ...constantsOf('authorizer') };
}

/** An error reported by SQLite. */
export interface SqliteFailure {
  readonly message: string;
  /** The extended result code. */
  readonly code: number;
}

/** Converts an SQLite error into the error that the program sees. */
export type ErrorFor = (failure: SqliteFailure) => Error;

/** A connection to an SQLite database, on which the `node:sqlite` and better-sqlite3 interfaces are built. */
export class Connection {
  readonly sqlite: Sqlite;
  readonly handle: number;
  /** The disk that holds the database file. */
  readonly store: FileStore;
  isOpen = true;
  /** The pointer by which {@link FileSystem} identifies the database file. */
  private readonly file: number;
  private readonly errorFor: ErrorFor;
  private readonly statements = new Set<PreparedStatement>();

  /** Opens a database with the `flags` of `sqlite3_open_v2`. */
  constructor(path: string, flags: number, errorFor: ErrorFor) {
    this.sqlite = sqlite();
    this.errorFor = errorFor;
    this.store = program().files.storeAt(path);
    const { library } = this.sqlite;
    const { calls } = library;
    const [status, handle] = library.withResult((result) =>
      library.withText(path, (text) => {
        const opened = calls.sqlite3_open_v2(text, result, flags, 0);
        return [opened, library.readInt(result)] as const;
      }),
    );
    this.handle = handle;
    if (status !== OK) {
      const failure = this.failure();
      calls.sqlite3_close_v2(handle);
      throw failure;
    }
    calls.sqlite3_extended_result_codes(handle, 1);
    this.file = library.withResult((result) =>
      library.withText('main', (main) => {
        calls.sqlite3_file_control(handle, main, FILE_POINTER, result);
        return library.readInt(result);
      }),
    );
    // This is SQLite's default page size everywhere except in its WebAssembly build.
    this.execute('pragma page_size = 4096');
    sqliteTapOf(program().kernel.tap)?.sqliteOpened(this, path);
  }

  /** Whether the connection is outside an explicit transaction. */
  get isAutocommit(): boolean {
    return this.sqlite.library.calls.sqlite3_get_autocommit(this.handle) !== 0;
  }

  /** Sets a boolean option of `sqlite3_db_config`. */
  configure(option: number, value: boolean): void {
    this.sqlite.library.calls.sqlite3__wasm_db_config_ip(this.handle, option, value ? 1 : 0, 0);
  }

  /**
   * Prepares the first statement of a text, and returns it with the remaining text. The statement is null if
   * the text has none.
   */
  prepare(
    sql: string,
    isPersistent = false,
  ): { readonly statement: PreparedStatement | null; readonly rest: string } {
    const { library } = this.sqlite;
    return library.withText(sql, (text, length) =>
      library.withResult((result) => {
        const flags = isPersistent ? PERSISTENT : 0;
        const status = library.calls.sqlite3_prepare_v3(
          ...[this.handle, text, length, flags, result, result + 4],
        );
        if (status !== OK) throw this.failure();
        const rest = library.bytes.toString('utf8', library.readInt(result + 4), text + length);
        const handle = library.readInt(result);
        if (handle === 0) return { statement: null, rest };
        const statement = new PreparedStatement(this, handle);
        this.statements.add(statement);
        return { statement, rest };
      }),
    );
  }

  /** Executes all statements of a text. `before` is called before each. */
  execute(sql: string, before: (statement: PreparedStatement) => void = () => undefined): void {
    for (let left = sql; left !== '';) {
      const { statement, rest } = this.prepare(left.trimStart());
      left = rest;
      if (statement === null) break;
      try {
        before(statement);
        while (statement.step());
        statement.end();
      } finally {
        statement.finalize();
      }
    }
  }

  /**
   * Sets `synchronous = normal` for a database in WAL mode, so that it syncs only at checkpoints, unless the
   * program has chosen a setting.
   */
  useLogDefaults(): void {
    if (this.sqlite.files.needsWalDefaults(this.file) && this.isAutocommit)
      this.execute('pragma synchronous = normal');
  }

  pageCount(schema: string): number {
    const { statement } = this.prepare(`pragma "${schema.replaceAll('"', '""')}".page_count`);
    if (statement === null) return 0;
    try {
      statement.step();
      const [count] = statement.row({ integer: Number, blob: (bytes) => bytes });
      return Number(count);
    } finally {
      statement.finalize();
    }
  }

  /** Serializes a database to the contents of its file. */
  content(schema: string): Buffer {
    const { library } = this.sqlite;
    return library.withText(schema, (text) =>
      library.withResult((size) => {
        const at = library.calls.sqlite3_serialize(this.handle, text, size, 0);
        const data = Buffer.from(library.bytes.subarray(at, at + library.readInt(size)));
        library.calls.sqlite3_free(at);
        return data;
      }),
    );
  }

  /** Replaces the connection's database with an in-memory copy of serialized contents. */
  load(content: Uint8Array, isReadonly: boolean, schema = 'main'): void {
    const { library } = this.sqlite;
    const at = library.calls.sqlite3_malloc(Math.max(1, content.length));
    library.bytes.set(content, at);
    const flags = FREE_ON_CLOSE | RESIZEABLE | (isReadonly ? FIXED : 0);
    const size = BigInt(content.length);
    const status = library.withText(schema, (name) =>
      library.calls.sqlite3_deserialize(this.handle, name, at, size, size, flags),
    );
    if (status !== OK) throw this.errorFor({ message: 'unable to deserialize database', code: status });
  }

  /** Whether a statement of this connection has not been finalized. */
  hasStatement(statement: PreparedStatement): boolean {
    return this.statements.has(statement);
  }

  finalizeStatements(): void {
    for (const statement of [...this.statements]) statement.finalize();
  }

  /** Stops tracking a statement that has been finalized. */
  forget(statement: PreparedStatement): void {
    this.statements.delete(statement);
  }

  /**
   * Closes the connection. All statements are finalized first, because SQLite would otherwise keep the file
   * and its write-ahead log open.
   */
  close(): void {
    this.isOpen = false;
    this.finalizeStatements();
    this.sqlite.library.calls.sqlite3_close_v2(this.handle);
  }

  /** Returns the latest error: the one thrown by a user-defined function, or else SQLite's own. */
  failure(): Error {
    const thrown = this.sqlite.functions.takeError();
    if (thrown !== null) return thrown.error as Error;
    const { library } = this.sqlite;
    const message = library.text(library.calls.sqlite3_errmsg(this.handle)) ?? '';
    const [, missing] = MISSING_EXTENSION.exec(message) ?? [];
    if (missing !== undefined)
      unsupported(
        `${missing} of SQLite`,
        'Use FTS5 or R*Tree, which are simulated.',
        Reflect.get(Connection.prototype, 'failure'),
      );
    return this.errorFor({ message, code: library.calls.sqlite3_extended_errcode(this.handle) });
  }
}
