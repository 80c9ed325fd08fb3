import { readdir, rm, stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { plainCopy } from '../../encoding/plain-copy.ts';
import { makeDurableFolder } from '../../storage/durable-folder.ts';
import { checkHolds } from '../../storage/file-in-place.ts';
import { missingFile } from '../../storage/state-file-error.ts';
import { VerifiedRanges } from '../../storage/stored-records.ts';
import { outcomeOf } from '../batch-machine.ts';
import type { Outcome } from '../batch-machine.ts';
import { BatchRun } from '../outcomes/batch-run.ts';
import type { BatchId, Settle } from '../outcomes/batch-run.ts';
import { Journal } from './journal.ts';
import { readSnapshot, snapshotName, parseSnapshotName, writeSnapshot } from './snapshot-file.ts';
import type { SnapshotFile } from './snapshot-file.ts';
import type { StreamingMachine, StreamingMachineTypes } from './streaming-machine.ts';

/**
 * The in-memory state of a streaming machine, with the folder from which it can be rebuilt: a snapshot and a
 * journal of later commands. A new snapshot is written when the journal is about as large as the last
 * snapshot. Disk writes are thus proportional to the commands, and a start reads at most about twice the
 * state.
 */
export class StateCopy<M extends StreamingMachineTypes> {
  readonly folder: string;
  readonly journal: Journal;
  private readonly machine: StreamingMachine<M>;
  private readonly state: M['State'];
  /** The snapshot files in the folder, oldest first. */
  private snapshots: readonly SnapshotFile[];
  /** The readers of the snapshot files that other members have fetched. */
  private readonly ranges = new WeakMap<SnapshotFile, VerifiedRanges>();
  private readonly closing = new AbortController();
  /**
   * A random factor for the journal size that triggers a snapshot. Members apply the same commands, and
   * should not all write a snapshot at the same moment.
   */
  private readonly snapshotJitter = 1 + Math.random() / 4;
  /** The next batch, once it has begun. The state may then be between two positions, and must get no snapshot. */
  private current: { readonly text: string; readonly run: BatchRun<M['Command'], M['Result']> } | null = null;
  /** Whether a snapshot is reading the state, or is about to. No further batch may begin meanwhile. */
  private isBeingRead = false;
  /** Continues a snapshot that waits for the end of the current batch. */
  private onBatchEnd = (): void => {};
  private maintenance: Promise<void> | null = null;

  private constructor(
    machine: StreamingMachine<M>,
    folder: string,
    opened: { state: M['State']; snapshot: SnapshotFile; journal: Journal },
  ) {
    this.machine = machine;
    this.folder = folder;
    this.state = opened.state;
    this.snapshots = [opened.snapshot];
    this.journal = opened.journal;
  }

  /** Creates the initial state of a new cluster in a new folder. */
  static async create<M extends StreamingMachineTypes>(
    machine: StreamingMachine<M>,
    folder: string,
  ): Promise<StateCopy<M>> {
    await makeDurableFolder(folder);
    await writeSnapshot(folder, 0, [], new AbortController().signal);
    return StateCopy.open(machine, folder, 0);
  }

  /**
   * Rebuilds the state at a position from a folder, and deletes the files that are not needed for it.
   *
   * @throws {DamagedStateFile} if a needed file is missing or damaged
   */
  static async open<M extends StreamingMachineTypes>(
    machine: StreamingMachine<M>,
    folder: string,
    position: number,
    replay: Settle = acceptFailures,
  ): Promise<StateCopy<M>> {
    const names = await readdir(folder).catch((error: unknown) => {
      throw missingFile(folder, error);
    });
    const [found] = names
      .flatMap((name) => parseSnapshotName(name) ?? [])
      .filter((each) => each.position <= position)
      .sort((a, b) => b.position - a.position);
    if (found === undefined) throw missingFile(`the snapshot in ${folder}`);
    const path = join(folder, snapshotName(found));
    const state = await readSnapshot<M['Item'], M['State']>(path, (items) => machine.restore(items));
    for (const name of names)
      if (name.startsWith('snapshot-') && name !== basename(path)) await rm(join(folder, name));
    const journal = await Journal.open(folder, found.position, position, (batch, key) => {
      const run = new BatchRun(batch as M['Command'][], (command) => ({
        value: machine.apply(state, command),
      }));
      replay({ key, version: 0, term: null }, run);
    });
    const snapshot = { ...found, bytes: (await stat(path)).size };
    return new StateCopy(machine, folder, { state, snapshot, journal });
  }

  get id(): string {
    return basename(this.folder);
  }

  get position(): number {
    return this.journal.position;
  }

  /** Applies the next batch, and returns its outcomes. If it returns null, it must be called again for that batch. */
  apply(
    commands: readonly M['Command'][],
    settle = acceptFailures,
    entry: Omit<BatchId, 'key'> = { version: 0, term: null },
  ): readonly Outcome<M['Result']>[] | null {
    if (this.isBeingRead && this.current === null) return null;
    const { text, run } = (this.current ??= this.begin(JSON.stringify(commands)));
    if (!settle({ key: this.position, ...entry }, run)) return null;
    this.current = null;
    this.journal.add(text);
    this.onBatchEnd();
    return run.outcomes;
  }

  query(query: M['Query']): M['Answer'] {
    return copyResult(this.machine.query(this.state, query), 'query');
  }

  /**
   * Returns the latest snapshot file that was taken at or before `position` applied command batches. The
   * state at `position` can be rebuilt from that file and the journal.
   */
  snapshotFor(position: number): SnapshotFile | undefined {
    return this.snapshots.findLast((each) => each.position <= position);
  }

  /**
   * Reads `length` bytes of one of this copy's snapshot files, or fewer at its end.
   *
   * @throws {DamagedStateFile} if they are damaged
   */
  readPart(snapshot: SnapshotFile, offset: number, length: number): Promise<Buffer> {
    const ranges = this.ranges.get(snapshot) ?? new VerifiedRanges(this.pathOf(snapshot), snapshot.bytes);
    this.ranges.set(snapshot, ranges);
    return ranges.read(offset, length);
  }

  pathOf(snapshot: SnapshotFile): string {
    return join(this.folder, snapshotName(snapshot));
  }

  /**
   * Checks that the files from which the states at `position` and after it can be rebuilt are still in place.
   *
   * @throws {DamagedStateFile} if one has been deleted or replaced
   */
  checkFiles(position: number): void {
    const first = this.snapshotFor(position)?.position ?? 0;
    for (const snapshot of this.snapshots)
      if (snapshot.position >= first) checkHolds(this.pathOf(snapshot), snapshot.bytes);
    this.journal.checkFiles(first);
  }

  /**
   * Writes a snapshot if one is due, and deletes the files that are needed only for positions before
   * `needed()`. Calls made while this is in progress share its promise. `resume` is called if `apply` has postponed
   * batches for the snapshot, and takes them again.
   */
  runMaintenance(needed: () => number, resume = (): void => {}): Promise<void> {
    this.maintenance ??= this.renew(needed, resume).finally(() => {
      this.maintenance = null;
    });
    return this.maintenance;
  }

  async close(): Promise<void> {
    this.closing.abort();
    this.onBatchEnd();
    await this.maintenance?.catch(() => undefined);
    await this.journal.close();
  }

  private begin(text: string): NonNullable<typeof this.current> {
    // The machine gets copies, because it may keep and later mutate parts of a command, which must not change
    // the log.
    const run = new BatchRun(JSON.parse(text) as M['Command'][], (command) => {
      const result = this.machine.apply(this.state, command);
      return outcomeOf(() => copyResult(result, 'apply'));
    });
    return { text, run };
  }

  /** Returns the items of the state as it is now. If they are read from it later, commands wait until the last one. */
  private items(resume: () => void): Iterable<unknown> | AsyncIterable<unknown> {
    const items = this.machine.snapshot(this.state);
    if (
      Symbol.iterator in items ||
      !(Symbol.asyncIterator in items) ||
      this.machine.hasFrozenItems === true
    ) {
      this.isBeingRead = false;
      // The caller has yet to copy the items, or to read the first one.
      queueMicrotask(resume);
      return items;
    }
    return followedBy(items, () => {
      this.isBeingRead = false;
      resume();
    });
  }

  private async renew(needed: () => number, resume: () => void): Promise<void> {
    const { signal } = this.closing;
    if (signal.aborted) return;
    const last = this.snapshots.at(-1);
    const isDue =
      last !== undefined && this.journal.bytesSince(last.position) >= this.snapshotJitter * last.bytes;
    if (isDue) {
      this.isBeingRead = true;
      // A leader whose commands keep failing is nearly always within a batch.
      if (this.current !== null) await new Promise<void>((resolve) => (this.onBatchEnd = resolve));
      if (signal.aborted) return;
      this.journal.rotate();
      const write = async (): Promise<SnapshotFile> =>
        writeSnapshot(this.folder, this.position, this.items(resume), signal);
      const next = await write().catch((error: unknown) => {
        if (error !== signal.reason)
          throw new Error(`the items of snapshot() could not be written: ${String(error)}`, { cause: error });
      });
      if (next === undefined) return;
      this.snapshots = [...this.snapshots, next];
    }
    const kept = this.snapshotFor(needed());
    const dropped = this.snapshots.filter(({ position }) => position < (kept?.position ?? 0));
    this.snapshots = this.snapshots.slice(dropped.length);
    for (const each of dropped) await rm(this.pathOf(each), { force: true });
    // The commands since the previous snapshot are kept, so that a follower that lags slightly needs no
    // snapshot.
    await this.journal.dropBefore(Math.min(needed(), dropped.at(-1)?.position ?? 0));
  }
}

async function* followedBy(items: AsyncIterable<unknown>, onEnd: () => void): AsyncGenerator {
  yield* items;
  onEnd();
}

/** Settles a batch without asking anybody: whatever throws has failed. */
const acceptFailures: Settle = (_batch, run) =>
  run.continue({ known: undefined, skips: false, decides: () => true }) === null;

/**
 * Returns a deep copy of a value that the machine returned, so that later changes of the state do not affect
 * it.
 */
function copyResult<Value>(value: Value, of: string): Value {
  const copy = outcomeOf(() => plainCopy(value));
  if ('error' in copy) throw new TypeError(`${of}() has run, but its result cannot be sent: ${copy.error}`);
  return copy.value;
}
