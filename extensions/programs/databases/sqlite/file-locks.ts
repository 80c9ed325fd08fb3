import type { Inode } from '../../os/disk/volume.ts';
import type { RunningProgram } from '../../runtime/running-program.ts';
import type { Library } from './library.ts';

/** A connection that can hold locks on a file. */
export interface LockHolder {
  readonly program: RunningProgram;
  readonly library: Library;
}

/** SQLite's file lock levels. Each level includes the lower ones. */
export const LOCK = { none: 0, shared: 1, reserved: 2, pending: 3, exclusive: 4 } as const;

/**
 * The locks on one database file. Locks of terminated programs are ignored, as the operating system would
 * release them.
 */
export class FileLocks {
  private readonly held = new Map<LockHolder, number>();

  /** Tries to acquire a lock level. Returns the connections that are in the way, or none if it has succeeded. */
  lock(connection: LockHolder, level: number): readonly LockHolder[] {
    if ((this.held.get(connection) ?? LOCK.none) >= level) return [];
    const writers = this.holdersOf(level === LOCK.shared ? LOCK.pending : LOCK.reserved, connection);
    if (writers.length > 0) return writers;
    const readers = level === LOCK.exclusive ? this.holdersOf(LOCK.shared, connection) : [];
    // A pending lock keeps new readers out.
    this.held.set(connection, readers.length > 0 ? LOCK.pending : level);
    return readers;
  }

  unlock(connection: LockHolder, level: number): void {
    if (level === LOCK.none) this.held.delete(connection);
    else if ((this.held.get(connection) ?? LOCK.none) > level) this.held.set(connection, level);
  }

  /** Whether any connection holds a reserved or higher lock, and so intends to write. */
  get isReserved(): boolean {
    return this.holdersOf(LOCK.reserved, null).length > 0;
  }

  private holdersOf(lowest: number, except: LockHolder | null): readonly LockHolder[] {
    const holders: LockHolder[] = [];
    for (const [connection, level] of this.held)
      if (connection !== except && !connection.program.hasTerminated && level >= lowest)
        holders.push(connection);
    return holders;
  }
}

const SLOTS = 8;
const LOCKING = 2;
const SHARED = 4;

/** The WAL index that all connections to a file share in memory, with its locks. */
export class SharedIndex {
  /**
   * The addresses of the index's regions in each program. Programs have separate memories, so each has a
   * copy.
   */
  private readonly copies = new Map<Library, number[]>();
  /**
   * The SQLite instance whose copy is up to date. It is null while the index is new. SQLite writes to its
   * copy directly, so `update` assumes that its caller changes it, and `unmap` passes the contents on before
   * it frees them.
   */
  private latest: Library | null = null;
  private regionBytes = 0;
  readonly users = new Set<LockHolder>();
  private readonly slots = Array.from({ length: SLOTS }, () => ({
    readers: new Set<LockHolder>(),
    writer: null as LockHolder | null,
  }));

  /**
   * Returns the address of a region in a connection's memory, or 0 if it does not exist and `shouldExtend` is
   * false.
   */
  map(connection: LockHolder, region: number, size: number, shouldExtend: boolean): number {
    const { library } = connection;
    for (const user of this.users) if (user.program.hasTerminated) this.users.delete(user);
    // The first connection rebuilds the index from the log.
    if (this.users.size === 0) {
      this.copies.clear();
      this.latest = null;
    }
    this.users.add(connection);
    this.regionBytes = size;
    const regions = this.copies.get(library) ?? [];
    this.copies.set(library, regions);
    this.update(library);
    if (shouldExtend) while (regions.length <= region) regions.push(library.allocate(size));
    return regions[region] ?? 0;
  }

  unmap(connection: LockHolder): void {
    const { library } = connection;
    this.users.delete(connection);
    if ([...this.users].some((user) => user.library === library)) return;
    const [next] = this.users;
    if (next !== undefined) this.update(next.library);
    for (const region of this.copies.get(library) ?? []) library.calls.free(region);
    this.copies.delete(library);
  }

  /**
   * Brings a program's copy of the index up to date, before the program reads or changes it. `file-system.ts`
   * calls it in `asCalls`, before each file operation.
   */
  update(library: Library): void {
    const { latest, regionBytes } = this;
    const regions = this.copies.get(library);
    if (regions === undefined || latest === library) return;
    this.latest = library;
    if (latest === null) return;
    for (const [at, from] of (this.copies.get(latest) ?? []).entries()) {
      const to = (regions[at] ??= library.allocate(regionBytes));
      library.bytes.set(latest.bytes.subarray(from, from + regionBytes), to);
    }
  }

  /**
   * Locks or unlocks a range of slots, as `xShmLock` does with the same `flags`. Returns the connections that
   * are in the way, or none if it has succeeded.
   */
  lock(connection: LockHolder, first: number, count: number, flags: number): readonly LockHolder[] {
    const slots = this.slots.slice(first, first + count);
    if ((flags & LOCKING) === 0) {
      for (const slot of slots) {
        slot.readers.delete(connection);
        if (slot.writer === connection) slot.writer = null;
      }
      return [];
    }
    const isShared = (flags & SHARED) !== 0;
    const blockers = slots
      .flatMap(({ readers, writer }) => [...(writer === null ? [] : [writer]), ...(isShared ? [] : readers)])
      .filter((holder) => holder !== connection && !holder.program.hasTerminated);
    if (blockers.length > 0) return blockers;
    for (const slot of slots) {
      if (isShared) slot.readers.add(connection);
      else slot.writer = connection;
    }
    return [];
  }
}

/** The locks and WAL index that all connections to a file share, across programs. */
export interface SharedFileState {
  readonly locks: FileLocks;
  readonly index: SharedIndex;
}

const known = new WeakMap<Inode, SharedFileState>();

/** Returns the shared state of a file, creating it on first use. */
export function sharedStateOf(file: Inode): SharedFileState {
  const common = known.get(file) ?? { locks: new FileLocks(), index: new SharedIndex() };
  known.set(file, common);
  return common;
}
