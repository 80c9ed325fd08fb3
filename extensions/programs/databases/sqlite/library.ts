import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { trampolineModule } from './trampolines.ts';

type Value = number | bigint;

/** The names of the SQLite C functions in use that return a JavaScript number. */
type Call =
  | 'malloc'
  | 'free'
  | `sqlite3_${
      | 'aggregate_context'
      | 'bind_blob'
      | 'bind_double'
      | 'bind_int64'
      | 'bind_null'
      | 'bind_parameter_count'
      | 'bind_parameter_name'
      | 'bind_text'
      | 'busy_timeout'
      | 'changes'
      | 'clear_bindings'
      | 'close_v2'
      | 'column_blob'
      | 'column_bytes'
      | 'column_count'
      | 'column_database_name'
      | 'column_decltype'
      | 'column_double'
      | 'column_name'
      | 'column_origin_name'
      | 'column_table_name'
      | 'column_text'
      | 'column_type'
      | 'create_function_v2'
      | 'create_window_function'
      | 'db_filename'
      | 'deserialize'
      | 'errmsg'
      | 'errstr'
      | 'expanded_sql'
      | 'extended_errcode'
      | 'extended_result_codes'
      | 'file_control'
      | 'finalize'
      | 'free'
      | 'get_autocommit'
      | 'malloc'
      | 'open_v2'
      | 'prepare_v3'
      | 'reset'
      | 'result_blob'
      | 'result_double'
      | 'result_error'
      | 'result_int64'
      | 'result_null'
      | 'result_text'
      | 'serialize'
      | 'sql'
      | 'step'
      | 'stmt_readonly'
      | 'total_changes'
      | 'user_data'
      | 'value_blob'
      | 'value_bytes'
      | 'value_double'
      | 'value_text'
      | 'value_type'
      | 'vfs_register'}`
  | 'sqlite3__wasm_db_config_ip'
  | 'sqlite3__wasm_enum_json';
type LongCall = 'sqlite3_column_int64' | 'sqlite3_last_insert_rowid' | 'sqlite3_value_int64';

/** The exported SQLite C functions. Pointers and integers of up to 32 bits are JavaScript numbers. */
export type Calls = Readonly<
  Record<Call, (...values: readonly Value[]) => number> &
    Record<LongCall, (...values: readonly Value[]) => bigint>
>;

interface Memory {
  readonly buffer: ArrayBuffer;
  grow(pages: number): number;
}

interface Table {
  grow(by: number): number;
  set(at: number, entry: unknown): void;
}

type Exported = Calls & { readonly __indirect_function_table: Table; readonly __wasm_call_ctors: () => void };

/** The parts of the `WebAssembly` global that are used here. Node's types omit it. */
interface WebAssembly {
  readonly Module: (new (bytes: Uint8Array) => object) & {
    imports(
      module: object,
    ): readonly { readonly module: string; readonly name: string; readonly kind: string }[];
  };
  readonly Instance: new (module: object, imports: object) => { readonly exports: unknown };
  readonly Memory: new (size: { readonly initial: number; readonly maximum: number }) => Memory;
}

const wasm = Reflect.get(globalThis, 'WebAssembly') as WebAssembly;

const PAGE = 65_536;
/** The size of the library's memory in 64 KiB pages: initially 8 MiB, and at most 2 GiB. */
const PAGES = { initial: 128, maximum: 32_768 };

/** The WebAssembly module, which is compiled once and instantiated for each program. */
interface Compiled {
  readonly library: object;
  readonly imports: readonly { readonly module: string; readonly name: string; readonly kind: string }[];
}

let compiled: Compiled | null = null;

function compileOnce(): Compiled {
  if (compiled === null) {
    const file = createRequire(import.meta.url).resolve('@sqlite.org/sqlite-wasm/sqlite3.wasm');
    const library = new wasm.Module(readFileSync(file));
    compiled = { library, imports: wasm.Module.imports(library) };
  }
  return compiled;
}

/** The `Date` methods for the first fields of `struct tm`, in order. */
const TIME_FIELDS = ['getSeconds', 'getMinutes', 'getHours', 'getDate', 'getMonth'] as const;
const YEAR_AT = 20;
const WEEKDAY_AT = 24;

/**
 * An instance of the SQLite C library with its own memory. Each program has one, as a real process would, so
 * nothing is left of it when the program ends.
 */
export class Library {
  readonly calls: Calls;
  private readonly memory: Memory;
  private readonly table: Table;
  private view: DataView;
  private all: Buffer;

  constructor() {
    const { library, imports } = compileOnce();
    this.memory = new wasm.Memory(PAGES);
    this.view = new DataView(this.memory.buffer);
    this.all = Buffer.from(this.memory.buffer);
    const given: Record<string, Record<string, unknown>> = { env: { memory: this.memory } };
    const own = this.systemCalls();
    for (const { module, name, kind } of imports) {
      if (kind !== 'function') continue;
      // File access goes through the custom VFS, so most system calls are never made.
      const missing = (): never => {
        throw new Error(`SQLite has called ${name}, which is not provided.`);
      };
      (given[module] ??= {})[name] = own[name] ?? missing;
    }
    const { exports } = new wasm.Instance(library, given);
    this.calls = exports as Exported;
    this.table = (exports as Exported).__indirect_function_table;
    (exports as Exported).__wasm_call_ctors();
  }

  /** The library's memory as bytes. The buffer is replaced whenever the memory grows. */
  get bytes(): Buffer {
    if (this.all.buffer !== this.memory.buffer) this.all = Buffer.from(this.memory.buffer);
    return this.all;
  }

  private get data(): DataView {
    if (this.view.buffer !== this.memory.buffer) this.view = new DataView(this.memory.buffer);
    return this.view;
  }

  readInt(at: number): number {
    return this.data.getInt32(at, true);
  }

  writeInt(at: number, value: number): void {
    this.data.setInt32(at, value, true);
  }

  writeLong(at: number, value: number): void {
    this.data.setBigInt64(at, BigInt(value), true);
  }

  writeDouble(at: number, value: number): void {
    this.data.setFloat64(at, value, true);
  }

  /** Reads a null-terminated string, or returns null for a null pointer. */
  text(at: number): string | null {
    if (at === 0) return null;
    const { bytes } = this;
    return bytes.toString('utf8', at, bytes.indexOf(0, at));
  }

  /** Calls `action` with a temporary copy of a string in the library's memory. */
  withText<T>(text: string, action: (at: number, length: number) => T): T {
    return this.withBytes(Buffer.from(`${text}\0`), (at, length) => action(at, length - 1));
  }

  withBytes<T>(data: Uint8Array, action: (at: number, length: number) => T): T {
    const at = this.allocate(data.length);
    this.bytes.set(data, at);
    try {
      return action(at, data.length);
    } finally {
      this.calls.free(at);
    }
  }

  /** Calls `action` with the address of eight temporary bytes, for a C function's output parameter. */
  withResult<T>(action: (at: number) => T): T {
    return this.withBytes(new Uint8Array(8), action);
  }

  /** Allocates zero-filled memory, which the caller must free. */
  allocate(size: number): number {
    const at = this.calls.malloc(Math.max(1, size));
    if (at === 0) throw new Error('out of memory');
    this.bytes.fill(0, at, at + size);
    return at;
  }

  /**
   * Returns C function pointers for JavaScript functions, by name. See {@link trampolineModule} for
   * `signatures`.
   */
  pointersTo(
    functions: Readonly<Record<string, (...values: never[]) => unknown>>,
    signatures: Readonly<Record<string, string>>,
  ): ReadonlyMap<string, number> {
    const module = trampolinesFor(signatures);
    const exports = new wasm.Instance(module, { js: functions }).exports as Readonly<Record<string, unknown>>;
    const names = Object.keys(signatures);
    const first = this.table.grow(names.length);
    return new Map(
      names.map((name, at) => {
        this.table.set(first + at, exports[name]);
        return [name, first + at];
      }),
    );
  }

  /** Returns the system functions that the library imports, apart from file access. */
  private systemCalls(): Readonly<Record<string, (...values: never[]) => unknown>> {
    return {
      // There are no environment variables.
      environ_sizes_get: (count: number, size: number) => {
        this.writeInt(count, 0);
        this.writeInt(size, 0);
        return 0;
      },
      environ_get: () => 0,
      emscripten_get_heap_max: () => PAGES.maximum * PAGE,
      emscripten_resize_heap: (size: number) => {
        const missing = Math.ceil(((size >>> 0) - this.memory.buffer.byteLength) / PAGE);
        try {
          this.memory.grow(missing);
          return 1;
        } catch {
          return 0;
        }
      },
      _tzset_js() {},
      _localtime_js: (seconds: bigint, into: number) => {
        // During a program's step, a Date uses the time zone of its machine.
        const date = new Date(Number(seconds) * 1000);
        for (const [at, method] of TIME_FIELDS.entries()) this.writeInt(into + 4 * at, date[method]());
        this.writeInt(into + YEAR_AT, date.getFullYear() - 1900);
        this.writeInt(into + WEEKDAY_AT, date.getDay());
      },
    };
  }
}

const trampolines = new WeakMap<object, object>();

/** Returns the trampoline module for a table of signatures, compiling it on first use. */
function trampolinesFor(signatures: Readonly<Record<string, string>>): object {
  const known = trampolines.get(signatures);
  if (known !== undefined) return known;
  const module = new wasm.Module(trampolineModule(signatures));
  trampolines.set(signatures, module);
  return module;
}
