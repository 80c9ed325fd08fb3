import { posix } from 'node:path';
import { fsConstants } from '../../os/linux/constants.ts';
import { program } from '../../runtime/current.ts';
import { unsupported } from '../../node/unsupported/unsupported.ts';
import { LOCK, sharedStateOf } from './file-locks.ts';
import type { SharedFileState, LockHolder } from './file-locks.ts';
import type { Library } from './library.ts';

/** SQLite's result codes. */
const OK = 0;
const BUSY = 5;
const NOT_FOUND = 12;
const FULL = 13;
const CANNOT_OPEN = 14;
const IO_ERROR = 10;
const ioErrorCode = (detail: number): number => IO_ERROR + 256 * detail;
const IO = {
  read: ioErrorCode(1),
  shortRead: ioErrorCode(2),
  write: ioErrorCode(3),
  sync: ioErrorCode(4),
  truncate: ioErrorCode(6),
  remove: ioErrorCode(10),
  isMissing: ioErrorCode(23),
} as const;

/** SQLite's flags for opening a file. */
const OPEN = {
  readWrite: 2,
  readOnly: 1,
  create: 4,
  temporary: 8,
  exclusive: 16,
  journal: 0x800,
  superJournal: 0x4000,
  log: 0x80000,
};

/**
 * The device characteristics: `SQLITE_IOCAP_POWERSAFE_OVERWRITE`, meaning that a write does not damage
 * adjacent data.
 */
const CHARACTERISTICS = 0x1000;
const SECTOR = 4096;

/** The file control opcode that notifies a file of a pragma before SQLite executes it. */
const PRAGMA = 14;

const MAX_PATH_LENGTH = 512;
/** The Julian day number of the Unix epoch. SQLite counts days from noon on 24 November 4714 BC. */
const DAYS_BEFORE_1970 = 2_440_587.5;
const DAY_MS = 86_400_000;

/** The signatures of the VFS functions, in the order of the C structure that holds them. */
const SYSTEM = {
  open: 'iiiii:i',
  remove: 'iii:i',
  access: 'iiii:i',
  fullPath: 'iiii:i',
  random: 'iii:i',
  sleep: 'ii:i',
  day: 'ii:i',
  lastError: 'iii:i',
  milliseconds: 'ii:i',
} as const;
const FILE = {
  close: 'i:i',
  read: 'iiij:i',
  write: 'iiij:i',
  truncate: 'ij:i',
  sync: 'ii:i',
  size: 'ii:i',
  lock: 'ii:i',
  unlock: 'ii:i',
  isReserved: 'ii:i',
  control: 'iii:i',
  sectorSize: 'i:i',
  characteristics: 'i:i',
  mapIndex: 'iiiii:i',
  lockIndex: 'iiii:i',
  barrier: 'i:',
  unmapIndex: 'ii:i',
} as const;
const SIGNATURES: Readonly<Record<string, string>> = { ...SYSTEM, ...FILE };

/** The VFS calls that take a network round trip on a shared disk. */
const SERVER_CALLS = ['lock', 'sync'];

type Functions = Readonly<Record<string, (...values: never[]) => number | undefined>>;

/** A file that SQLite has open. */
interface OpenFile extends LockHolder, SharedFileState {
  readonly descriptor: number;
  readonly path: string;
  /**
   * Whether the file's folder must be synced with it, because a power loss would otherwise lose its directory
   * entry.
   */
  isNewInFolder: boolean;
  /** Whether the program has set `pragma synchronous`. */
  isSyncChosen: boolean;
}

/** An SQLite VFS that uses the disk, the clock and the random numbers of a program's simulated machine. */
export class FileSystem {
  private readonly library: Library;
  /**
   * Untraced access to the files. The trace records statements, not each page that SQLite writes for them.
   */
  private readonly files = program().files.fork({ isTraced: false });
  private readonly opened = new Map<number, OpenFile>();
  private readonly methods: number;
  private temporary = 0;
  /** The connections whose locks were in the way of the last request that failed. */
  private blockers: readonly LockHolder[] = [];

  constructor(library: Library) {
    this.library = library;
    const pointers = library.pointersTo(this.asCalls(this.functions()), SIGNATURES);
    const pointerTo = (name: string): number => pointers.get(name) ?? 0;
    // `sqlite3_io_methods`, version 2.
    this.methods = structOf(library, [2, ...Object.keys(FILE).map(pointerTo)]);
    const name = library.allocate(SECTOR);
    library.bytes.write('simulated\0', name);
    const system = Object.keys(SYSTEM).map(pointerTo);
    // `sqlite3_vfs`, version 2. The four null pointers are the functions for loading extensions.
    const vfs = structOf(library, [
      2,
      8,
      MAX_PATH_LENGTH,
      0,
      name,
      0,
      ...system.slice(0, 4),
      0,
      0,
      0,
      0,
      ...system.slice(4),
    ]);
    library.calls.sqlite3_vfs_register(vfs, 1);
  }

  /**
   * Wraps the VFS functions as system calls, so that a crash can occur after each change. They do nothing
   * once the program has ended.
   */
  private asCalls(functions: Functions): Functions {
    const entries = Object.entries(functions).map(([name, call]) => [
      name,
      (...values: never[]) => {
        for (const { index } of this.opened.values()) index.update(this.library);
        return program().kernel.isObserved
          ? call(...values)
          : this.runCall(name, values[0], () => call(...values));
      },
    ]);
    return Object.fromEntries(entries) as Functions;
  }

  /** Runs a VFS function as a call to its file's disk. `file` is the function's first argument. */
  private runCall<R>(name: string, file: number | undefined, call: () => R): R {
    const { kernel } = program();
    const store = this.files.storeAt(this.opened.get(file ?? 0)?.descriptor ?? '/');
    const isServerCall = SERVER_CALLS.includes(name);
    if (isServerCall) kernel.spend(store.oneWayMicros());
    // The locks keep no history, so the call waits for everything that other programs have already done.
    kernel.spend(store.timeline?.waitAt(store.clock) ?? 0);
    if (!store.isReachedBy(kernel)) kernel.waitUntil(() => store.isReachedBy(kernel));
    const result = this.files.inCall(store, call);
    if (isServerCall) kernel.spend(store.oneWayMicros());
    return result;
  }

  /**
   * Returns the implementations of the VFS and file methods. The first argument of each is the VFS structure
   * or a file.
   */
  private functions(): Functions {
    const { library } = this;
    return {
      open: (_vfs: number, name: number, file: number, flags: number, chosen: number) =>
        this.open(library.text(name), file, flags, chosen),
      remove: (_vfs: number, name: number, syncs: number) =>
        this.remove(library.text(name) ?? '', syncs !== 0),
      access: (_vfs: number, name: number, _flags: number, result: number) => {
        library.writeInt(
          result,
          attempt(() => this.files.find('access', library.text(name) ?? '')) === null ? 0 : 1,
        );
        return OK;
      },
      fullPath: (_vfs: number, name: number, size: number, into: number) => {
        const path = Buffer.from(`${program().files.absolutePath(library.text(name) ?? '')}\0`);
        if (path.length > size) return CANNOT_OPEN;
        library.bytes.set(path, into);
        return OK;
      },
      random: (_vfs: number, count: number, into: number) => {
        const { random } = program().kernel;
        for (let at = 0; at < count; at += 1) library.bytes[into + at] = random.int(0, 255);
        return count;
      },
      sleep: (_vfs: number, micros: number) => this.sleep(micros),
      day: (_vfs: number, result: number) => {
        library.writeDouble(result, DAYS_BEFORE_1970 + program().kernel.milliseconds / DAY_MS);
        return OK;
      },
      lastError: () => 0,
      milliseconds: (_vfs: number, result: number) => {
        library.writeLong(result, DAYS_BEFORE_1970 * DAY_MS + Math.floor(program().kernel.milliseconds));
        return OK;
      },

      close: (file: number) => {
        this.fileAt(file).locks.unlock(this.fileAt(file), LOCK.none);
        this.files.close(this.fileAt(file).descriptor);
        this.opened.delete(file);
        return OK;
      },
      read: (file: number, into: number, count: number, from: bigint) => {
        const target = library.bytes.subarray(into, into + count);
        const read = attempt(() => this.files.read(this.fileAt(file).descriptor, target, Number(from)));
        if (read === null) return IO.read;
        target.fill(0, read);
        return read === count ? OK : IO.shortRead;
      },
      write: (file: number, from: number, count: number, to: bigint) => {
        const data = library.bytes.subarray(from, from + count);
        try {
          this.files.write(this.fileAt(file).descriptor, data, Number(to));
          return OK;
        } catch (error) {
          return (error as NodeJS.ErrnoException).code === 'ENOSPC' ? FULL : IO.write;
        }
      },
      truncate: (file: number, size: bigint) =>
        attempt(() => (this.files.truncate(this.fileAt(file).descriptor, Number(size)), true)) === null
          ? IO.truncate
          : OK,
      sync: (file: number) => this.sync(this.fileAt(file)),
      size: (file: number, result: number) => {
        const node = this.files.inodeOf('fstat', this.fileAt(file).descriptor);
        library.writeLong(result, node.kind === 'file' ? node.size : 0);
        return OK;
      },
      lock: (file: number, level: number) =>
        this.lockResult(this.fileAt(file).locks.lock(this.fileAt(file), level)),
      unlock: (file: number, level: number) => {
        this.fileAt(file).locks.unlock(this.fileAt(file), level);
        return OK;
      },
      isReserved: (file: number, result: number) => {
        library.writeInt(result, this.fileAt(file).locks.isReserved ? 1 : 0);
        return OK;
      },
      control: (file: number, operation: number, about: number) => {
        const isChoice =
          operation === PRAGMA &&
          library.text(library.readInt(about + 4))?.toLowerCase() === 'synchronous' &&
          library.readInt(about + 8) !== 0;
        if (isChoice) this.fileAt(file).isSyncChosen = true;
        return NOT_FOUND;
      },
      sectorSize: () => SECTOR,
      characteristics: () => CHARACTERISTICS,
      mapIndex: (file: number, region: number, size: number, extends_: number, result: number) => {
        const opened = this.fileAt(file);
        expectOneMachine(opened);
        library.writeInt(result, opened.index.map(opened, region, size, extends_ !== 0));
        return OK;
      },
      lockIndex: (file: number, first: number, count: number, flags: number) =>
        this.lockResult(this.fileAt(file).index.lock(this.fileAt(file), first, count, flags)),
      barrier: () => undefined,
      unmapIndex: (file: number) => {
        this.fileAt(file).index.unmap(this.fileAt(file));
        return OK;
      },
    };
  }

  /** Whether a database is in WAL mode, and the program has not set `pragma synchronous`. */
  needsWalDefaults(file: number): boolean {
    const opened = this.opened.get(file);
    return opened !== undefined && !opened.isSyncChosen && opened.index.users.has(opened);
  }

  private lockResult(blockers: readonly LockHolder[]): number {
    if (blockers.length === 0) return OK;
    this.blockers = blockers;
    return BUSY;
  }

  /**
   * Waits between two attempts to get a lock. No other program can run during a synchronous call, so the wait is only
   * simulated if it cannot succeed, because the program itself holds the lock.
   */
  private sleep(micros: number): number {
    const own = program();
    if (own.kernel.isObserved) return micros;
    const [first] = this.blockers;
    if (first !== undefined && this.blockers.every((each) => each.program !== own)) refuseWait(first);
    own.kernel.spend(micros);
    return micros;
  }

  private open(name: string | null, file: number, flags: number, chosen: number): number {
    const { library, files } = this;
    library.writeInt(file, 0);
    const path = name ?? this.nextTemporary();
    const isNew = attempt(() => files.find('stat', path)) === null;
    const { O_CREAT, O_EXCL, O_RDONLY, O_RDWR } = fsConstants;
    const access = (flags & OPEN.readOnly) === 0 ? O_RDWR : O_RDONLY;
    const creates = (flags & OPEN.create) === 0 ? 0 : O_CREAT;
    const exclusive = (flags & OPEN.exclusive) === 0 ? 0 : O_EXCL;
    const wanted = attempt(() => files.openFile(path, access | creates | exclusive, 0o644));
    // As on Unix, a file that cannot be written is opened for reading.
    const descriptor =
      wanted ?? (isNew || exclusive !== 0 ? null : attempt(() => files.openFile(path, O_RDONLY, 0)));
    if (descriptor === null) return CANNOT_OPEN;
    // As on Unix, an unlinked file stays usable for as long as it is open.
    if (name === null || (flags & OPEN.temporary) !== 0) files.unlink(path);
    const isNewInFolder = isNew && (flags & (OPEN.journal | OPEN.superJournal | OPEN.log)) !== 0;
    const common = sharedStateOf(files.inodeOf('open', descriptor));
    this.opened.set(file, {
      ...common,
      program: program(),
      library,
      descriptor,
      path,
      isNewInFolder,
      isSyncChosen: false,
    });
    library.writeInt(file, this.methods);
    if (chosen !== 0)
      library.writeInt(
        chosen,
        wanted === null ? (flags & ~(OPEN.readWrite | OPEN.create)) | OPEN.readOnly : flags,
      );
    return OK;
  }

  private remove(path: string, syncs: boolean): number {
    const { files } = this;
    if (attempt(() => files.find('stat', path)) === null) return IO.isMissing;
    if (attempt(() => (files.unlink(path), true)) === null) return IO.remove;
    if (syncs) this.syncFolderOf(path);
    return OK;
  }

  private sync(file: OpenFile): number {
    try {
      this.files.syncNow(file.path, this.files.inodeOf('fsync', file.descriptor), 'all', file.descriptor);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'EIO') return IO.sync;
      throw error;
    }
    if (file.isNewInFolder) this.syncFolderOf(file.path);
    file.isNewInFolder = false;
    return OK;
  }

  private syncFolderOf(path: string): void {
    const folder = posix.dirname(path);
    this.files.syncNow(folder, this.files.find('fsync', folder));
  }

  private fileAt(file: number): OpenFile {
    const found = this.opened.get(file);
    if (found === undefined) throw new Error('SQLite uses a file that it has not opened.');
    return found;
  }

  private nextTemporary(): string {
    this.temporary += 1;
    return `/etilqs_${this.temporary}`;
  }
}

function refuseWait({ program: holder }: LockHolder): never {
  const what = `SQLite's busy timeout to wait for a lock that ${holder.name} holds across an await`;
  const hint = 'Run each transaction without an await, or set the timeout to 0 and retry after a timer.';
  return unsupported(what, hint, refuseWait);
}

/** Ends the run if a write-ahead log is used from two machines, which share no memory for its index. */
function expectOneMachine({ index, program: { kernel } }: OpenFile): void {
  if (
    [...index.users].every(({ program: other }) => other.hasTerminated || other.kernel.host === kernel.host)
  )
    return;
  const hint = 'SQLite does not support that either. Use journal_mode = delete on a shared disk.';
  unsupported('a write-ahead log of SQLite together with another machine', hint, expectOneMachine);
}

/** Allocates a permanent C structure of 32-bit fields, and returns its address. */
function structOf(library: Library, fields: readonly number[]): number {
  const at = library.allocate(4 * fields.length);
  for (const [index, field] of fields.entries()) library.writeInt(at + 4 * index, field);
  return at;
}

/** Returns the result of a system call, or null if it throws. */
function attempt<T>(action: () => T): T | null {
  try {
    return action();
  } catch {
    return null;
  }
}
