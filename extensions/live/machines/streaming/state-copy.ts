import { readdir, rm, stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { NotPlainError, plainCopy } from '../../encoding/plain-copy.ts';
import { StartError } from '../../start-error.ts';
import { makeDurableFolder } from '../../storage/durable-folder.ts';
import { checkHolds } from '../../storage/file-in-place.ts';
import { missingFile } from '../../storage/state-file-error.ts';
import { VerifiedRanges } from '../../storage/stored-records.ts';
import { outcomeOf } from '../batch-machine.ts';
import type { Outcome } from '../batch-machine.ts';
import { FAILED_ELSEWHERE, appliedOutcome, runCommands } from '../outcomes/batch.ts';
import type { Batch, NewBatch, Run, Thrown } from '../outcomes/batch.ts';
import { Journal, batchesIn } from './journal.ts';
import { findSnapshot, readSnapshot, snapshotName, writeSnapshot } from './snapshot-file.ts';
import type { SnapshotFile } from './snapshot-file.ts';
import type { StreamingMachine, StreamingMachineTypes } from './streaming-machine.ts';

/** The outcome of a replayed command, which nobody reads. */
const NO_RESULT = { value: null };

/** A user's streaming machine, with what its member knows about it. */
export interface Service<M extends StreamingMachineTypes> {
  readonly machine: StreamingMachine<M>;
  /** The `machineVersion`, or 0. */
  readonly version: number;
  warn(text: string): void;
}

/**
 * The in-memory state of a streaming machine, with the folder from which it can be rebuilt: a snapshot and a
 * journal of later commands. A new snapshot is written when the journal is about as large as the last
 * snapshot. Disk writes are thus proportional to the commands, and a start reads at most about twice the
 * state.
 */
export class StateCopy<M extends StreamingMachineTypes> {
  readonly folder: string;
  /** The confirmed batches. `open` sets it. */
  journal!: Journal;
  /** Whether the state is that after the confirmed and unconfirmed batches. If it is not, call `rebuild`. */
  isIntact = true;
  private readonly service: Service<M>;
  private state!: M['State'];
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
  /** The journal's texts for the batches that have been run, but not confirmed. The state must get no snapshot with them. */
  private unconfirmed: string[] = [];
  /** The command that has stopped a batch halfway, so that no other can be run. */
  private thrown: Thrown | null = null;
  /** The commands that have failed in the cluster but not here, as `position:offset`. They are not run again. */
  private readonly skipped = new Set<string>();
  /** Whether a snapshot is reading the state, or is about to. No further batch may begin meanwhile. */
  private isBeingRead = false;
  /** Continues a snapshot that waits for the unconfirmed batches. */
  private onSettled = (): void => {};
  private maintenance: Promise<void> | null = null;
  private rebuilding: Promise<void> | null = null;

  private constructor(service: Service<M>, folder: string, snapshot: SnapshotFile) {
    this.service = service;
    this.folder = folder;
    this.snapshots = [snapshot];
  }

  /** Creates the initial state of a new cluster in a new folder. */
  static async create<M extends StreamingMachineTypes>(
    service: Service<M>,
    folder: string,
  ): Promise<StateCopy<M>> {
    await makeDurableFolder(folder);
    await writeSnapshot(folder, 0, [], new AbortController().signal);
    return StateCopy.open(service, folder, 0);
  }

  /**
   * Builds the state at a position from a folder, and deletes the files that are not needed for it.
   *
   * @throws {DamagedStateFile} if a needed file is missing or damaged
   * @throws {StartError} if a command throws that has succeeded before
   */
  static async open<M extends StreamingMachineTypes>(
    service: Service<M>,
    folder: string,
    position: number,
  ): Promise<StateCopy<M>> {
    const found = await findSnapshot(folder, position);
    const name = snapshotName(found);
    const snapshot = { ...found, bytes: (await stat(join(folder, name))).size };
    const copy = new StateCopy(service, folder, snapshot);
    await copy.restore(snapshot);
    for (const other of await readdir(folder))
      if (other.startsWith('snapshot-') && other !== name) await rm(join(folder, other));
    copy.journal = await Journal.open(folder, found.position, position, (batch, at) => {
      if (copy.isIntact) copy.replay(batch as Batch, at);
    });
    if (!copy.isIntact) await copy.rebuild();
    return copy;
  }

  get id(): string {
    return basename(this.folder);
  }

  /** The number of confirmed batches since the cluster began. */
  get position(): number {
    return this.journal.position;
  }

  /** Runs a batch after the unconfirmed ones. If it returns null, it must be called again later. */
  run(batch: Batch, asNew?: NewBatch): Run | Thrown | null {
    if (this.isBeingRead || !this.isIntact) return null;
    if (this.thrown !== null) return this.thrown;
    // The machine gets copies, because it may keep and later mutate parts of a command, which must not change
    // the log.
    const text = JSON.stringify(batch.commands);
    const copied = { commands: JSON.parse(text) as unknown[], failed: batch.failed, version: batch.version };
    const position = this.position + this.unconfirmed.length;
    const run = this.runInPlace(copied, position, (result) => appliedOutcome(() => plainCopy(result)), asNew);
    if (!this.isIntact) return null;
    if (run.kind === 'thrown') return (this.thrown = run);
    const { length } = run.outcomes;
    const commands = length < batch.commands.length ? JSON.stringify(batch.commands.slice(0, length)) : text;
    this.unconfirmed.push(
      `{"commands":${commands},"failed":[${run.failed.join()}],"version":${batch.version}}`,
    );
    return run;
  }

  /** Moves the oldest unconfirmed batch into the journal. */
  confirm(): void {
    this.journal.add(this.unconfirmed.shift() as string);
    if (this.unconfirmed.length === 0) this.onSettled();
  }

  /** Gives up the unconfirmed batches. The state has their effects until `rebuild`. */
  discard(): void {
    this.unconfirmed = [];
    this.isIntact = false;
    this.onSettled();
  }

  /** Builds the state after the confirmed batches from the files. Calls made while this is in progress share its promise. */
  rebuild(): Promise<void> {
    this.rebuilding ??= this.readAgain().finally(() => {
      this.rebuilding = null;
    });
    return this.rebuilding;
  }

  query(query: M['Query']): M['Answer'] {
    const answer = this.service.machine.query(this.state, query);
    // Later changes of the state must not affect the result.
    const copy = outcomeOf(() => plainCopy(answer));
    if ('error' in copy) throw new TypeError(`the result of query() cannot be sent: ${copy.error}`);
    return copy.value;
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
   * `needed()`. Calls made while this is in progress share its promise. `resume` is called if `run` has postponed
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
    this.onSettled();
    await Promise.allSettled([this.maintenance, this.rebuilding]);
    await this.journal.close();
  }

  /**
   * A failed command is run too, because it may have changed the leader's state before it threw. A machine with a
   * version promises that it has not, so another version skips it. If a failed command does not throw, the state is
   * discarded, and only that command is skipped from then on.
   */
  private runInPlace(
    batch: Batch,
    position: number,
    outcomeFor: (result: unknown) => Outcome<unknown>,
    asNew?: NewBatch,
  ): Run | Thrown {
    const { machine, version } = this.service;
    const { size } = this.skipped;
    const apply = (command: unknown, hasFailed: boolean, offset: number): Outcome<unknown> => {
      const isSkipped = hasFailed && (batch.version !== version || this.skipped.has(`${position}:${offset}`));
      // A discarded state says nothing about the rest of the batch.
      if (isSkipped || this.skipped.size > size) throw new Error(FAILED_ELSEWHERE);
      const result = machine.apply(this.state, command);
      if (!hasFailed) return outcomeFor(result);
      this.skipped.add(`${position}:${offset}`);
      this.discard();
      if (size === 0)
        this.service.warn(
          'apply has accepted a command that has failed on a member with the same machineVersion. For each such command, this member builds its state again without it. Its state differs from the others if that command has changed theirs before it threw: raise machineVersion whenever apply accepts other commands than before',
        );
      throw new Error(FAILED_ELSEWHERE);
    };
    return runCommands(batch, apply, asNew);
  }

  private async restore(snapshot: SnapshotFile): Promise<void> {
    const { machine } = this.service;
    this.state = await readSnapshot<M['Item'], M['State']>(this.pathOf(snapshot), (items) =>
      machine.restore(items),
    );
  }

  /** Returns false if a failed command has had an effect, so that the replay must begin again. */
  private replay(batch: Batch, position: number): boolean {
    const { size } = this.skipped;
    const run = this.runInPlace(batch, position, () => NO_RESULT);
    if (this.skipped.size > size) return false;
    if (run.kind === 'thrown')
      throw new StartError(
        `apply has thrown "${run.error}" for a stored command that has succeeded before. The folder is intact: start a version of the service that can apply that command (docs/real-machines/raft.md#upgrade-your-service)`,
      );
    return true;
  }

  private async readAgain(): Promise<void> {
    await this.maintenance?.catch(() => undefined);
    await this.journal.flush();
    const snapshot = this.snapshots.at(-1) as SnapshotFile;
    await this.restore(snapshot);
    for (let next = snapshot.position; next < this.position && !this.closing.signal.aborted;) {
      const found = await this.journal.read(next);
      if (found === null) throw missingFile(`the journal in ${this.folder}`);
      for (const batch of batchesIn(found.text).slice(next - found.first)) {
        if (!this.replay(batch as Batch, next)) return this.readAgain();
        next += 1;
      }
    }
    this.thrown = null;
    this.isIntact = !this.closing.signal.aborted;
  }

  /** Returns the items of the state as it is now. If they are read from it later, commands wait until the last one. */
  private items(resume: () => void): Iterable<unknown> | AsyncIterable<unknown> {
    const { machine } = this.service;
    const items = machine.snapshot(this.state);
    if (Symbol.iterator in items || !(Symbol.asyncIterator in items) || machine.hasFrozenItems === true) {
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

  /** Adds a snapshot, unless the state is not the one after the confirmed batches, or its items are not JSON. */
  private async takeSnapshot(resume: () => void): Promise<void> {
    const { signal } = this.closing;
    this.isBeingRead = true;
    try {
      if (this.unconfirmed.length > 0) await new Promise<void>((resolve) => (this.onSettled = resolve));
      if (signal.aborted || !this.isIntact || this.thrown !== null) return;
      this.journal.rotate();
      const next = await writeSnapshot(this.folder, this.position, this.items(resume), signal);
      this.snapshots = [...this.snapshots, next];
    } catch (error) {
      if (error === signal.reason) return;
      const text = `the items of snapshot() could not be written: ${String(error)}`;
      // A client's command can cause this on all members, and the journal still has everything.
      if (!(error instanceof NotPlainError)) throw new Error(text, { cause: error });
      this.service.warn(
        `${text}. Nothing is lost, but the member's folder grows until snapshot() returns JSON again`,
      );
    } finally {
      const wasBeingRead = this.isBeingRead;
      this.isBeingRead = false;
      if (wasBeingRead) resume();
    }
  }

  private async renew(needed: () => number, resume: () => void): Promise<void> {
    if (this.closing.signal.aborted || !this.isIntact) return;
    const last = this.snapshots.at(-1) as SnapshotFile;
    if (this.journal.bytesSince(last.position) >= this.snapshotJitter * last.bytes)
      await this.takeSnapshot(resume);
    if (this.closing.signal.aborted) return;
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
