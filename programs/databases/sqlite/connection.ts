import { program } from '../../runtime/current.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import type { FileStore } from '../../os/disk/file-store.ts';
import { FileSystem } from './file-system.ts';
import { Functions } from './functions.ts';
import { Library } from './library.ts';
import { Prepared } from './prepared.ts';
import { sqliteTapOf } from './sqlite-tap.ts';

const OK = 0;
const PERSISTENT = 1;
const FILE_POINTER = 7;
const FREE_ON_CLOSE = 1;
const RESIZEABLE = 2;
const FIXED = 4;

/** What a program has of SQLite. */
export interface Sqlite {
  readonly library: Library;
  readonly files: FileSystem;
  readonly functions: Functions;
}

const known = new WeakMap<RunningProgram, Sqlite>();

/** That of the running program, which gets it with its first database. */
function sqlite(): Sqlite {
  const running = program();
  const own = known.get(running);
  if (own !== undefined) return own;
  const library = new Library();
  const created = { library, files: new FileSystem(library), functions: new Functions(library) };
  known.set(running, created);
  return created;
}

type Constants = Readonly<Record<string, number>>;

/** SQLite's constants, by what they are for. */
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

/** `SQLITE_CONSTRAINT_UNIQUE`, for an extended code. */
export function nameOfCode(code: number): string {
  const [name] = Object.entries(constantsOf('resultCodes')).find(([, value]) => value === code) ?? [];
  return name ?? `UNKNOWN_SQLITE_ERROR_${code}`;
}

/** What a code means, such as `constraint failed`. */
export function textOfCode(code: number): string {
  const { library } = sqlite();
  return library.text(library.calls.sqlite3_errstr(code)) ?? '';
}

/** Those that `node:sqlite` has. */
export function constantsForNode(): Constants {
  return { ...constantsOf('changeset'), SQLITE_OK: 0, ...constantsOf('authorizer') };
}

/** Why SQLite has not done something. */
export interface Failure {
  readonly message: string;
  /** The extended code. */
  readonly code: number;
}

/** Makes the error that the program sees. */
export type ErrorFor = (failure: Failure) => Error;

/** A connection to a database, for the packages and modules that give it an interface of their own. */
export class Connection {
  readonly sqlite: Sqlite;
  readonly handle: number;
  /** The disk that its file is on. */
  readonly store: FileStore;
  isOpen = true;
  /** What {@link FileSystem} knows the file of the database by. */
  private readonly file: number;
  private readonly errorFor: ErrorFor;
  private readonly statements = new Set<Prepared>();

  /** `flags`: those of `sqlite3_open_v2`. */
  constructor(path: string, flags: number, errorFor: ErrorFor) {
    this.sqlite = sqlite();
    this.errorFor = errorFor;
    this.store = this.sqlite.files.storeAt(path);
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
    // What SQLite takes for a new database everywhere but in WebAssembly.
    this.execute('pragma page_size = 4096');
    sqliteTapOf(program().kernel.tap)?.sqliteOpened(this, path);
  }

  /** Whether no transaction has been begun. */
  get isAutocommit(): boolean {
    return this.sqlite.library.calls.sqlite3_get_autocommit(this.handle) !== 0;
  }

  /** Switches one of the options of `sqlite3_db_config`. */
  configure(option: number, value: boolean): void {
    this.sqlite.library.calls.sqlite3__wasm_db_config_ip(this.handle, option, value ? 1 : 0, 0);
  }

  /** The first statement of a text, and what comes after it; the statement is null if the text has none. */
  prepare(sql: string, isPersistent = false): { readonly statement: Prepared | null; readonly rest: string } {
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
        const statement = new Prepared(this, handle);
        this.statements.add(statement);
        return { statement, rest };
      }),
    );
  }

  /** Executes all statements of a text. `before` is called before each. */
  execute(sql: string, before: (statement: Prepared) => void = () => undefined): void {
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

  /** Has a write-ahead log synced at checkpoints alone, unless the program has said how often. */
  useLogDefaults(): void {
    if (this.sqlite.files.isLogUnsettled(this.file) && this.isAutocommit)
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

  /** The whole database, as its file would have it. */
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

  /** Has the connection use such a content, in memory. */
  load(content: Uint8Array, isReadonly: boolean): void {
    const { library } = this.sqlite;
    const at = library.calls.sqlite3_malloc(Math.max(1, content.length));
    library.bytes.set(content, at);
    const flags = FREE_ON_CLOSE | RESIZEABLE | (isReadonly ? FIXED : 0);
    const size = BigInt(content.length);
    const status = library.withText('main', (main) =>
      library.calls.sqlite3_deserialize(this.handle, main, at, size, size, flags),
    );
    if (status !== OK) throw this.errorFor({ message: 'unable to deserialize database', code: status });
  }

  /** A statement is finalized. */
  forget(statement: Prepared): void {
    this.statements.delete(statement);
  }

  /** With a statement that is left, SQLite would keep the file open, and the write-ahead log beside it. */
  close(): void {
    this.isOpen = false;
    for (const statement of [...this.statements]) statement.finalize();
    this.sqlite.library.calls.sqlite3_close_v2(this.handle);
  }

  /** What has gone wrong last: what a function of the program's has thrown, or what SQLite says. */
  failure(): Error {
    const thrown = this.sqlite.functions.takeError();
    if (thrown !== null) return thrown.error as Error;
    const { library } = this.sqlite;
    return this.errorFor({
      message: library.text(library.calls.sqlite3_errmsg(this.handle)) ?? '',
      code: library.calls.sqlite3_extended_errcode(this.handle),
    });
  }
}
