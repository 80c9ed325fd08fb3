import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { PausingMachine } from '../../../../core/raft/index.ts';
import type { NodeIndex } from '../../../../sim/index.ts';
import { DamagedStateFile, StateFileError, haltReason } from '../../storage/state-file-error.ts';
import { CatchUp } from '../catch-up.ts';
import { HOLD_MS, MIXED_MACHINES, neverApplied } from '../machine-host.ts';
import type { AppliedBatch, HostPort, MachineHost, SnapshotOffer } from '../machine-host.ts';
import { outcomeOf } from '../batch-machine.ts';
import type { Batched } from '../batch-machine.ts';
import type { Batch, BatchRunner, NewBatch } from '../outcomes/batch.ts';
import { emptyRange } from '../outcomes/earlier-releases/failure-range.ts';
import type { FailureRange } from '../outcomes/earlier-releases/failure-range.ts';
import { backupRecords, moveMachineAside } from './copy-backup.ts';
import { serveCopyRequest, download, fetchCommands, fetchSnapshotFile } from './copy-transfer.ts';
import type { FetchFromPeer, CopyRequest } from './copy-transfer.ts';
import { batchesIn } from './journal.ts';
import { StateCopy } from './state-copy.ts';
import type { Service } from './state-copy.ts';
import { MACHINE_FOLDER, isStoredStateRef, newId } from './stored-state-ref.ts';
import type { StoredStateRef } from './stored-state-ref.ts';
import type { StreamingMachine, StreamingMachineTypes } from './streaming-machine.ts';

/**
 * Hosts a streaming machine. Raft's snapshots hold only a position, so they are cheap. A follower that is
 * offered one fetches the data that leads to that position: the commands that it lacks, or a snapshot file
 * and the commands since. It follows newer offers as they arrive, so the leader need not keep a long log for
 * it.
 *
 * Fetched commands are applied to the live state, which is then ahead of Raft. That is safe because they are
 * committed. A fetched snapshot file is loaded into a second copy, which replaces the live one when Raft
 * installs the offer.
 */
export class StreamingHost<M extends StreamingMachineTypes> implements MachineHost<M> {
  readonly machine: PausingMachine<Batched<M>>;
  readonly logBytes = 8 * 1024 * 1024;
  readonly isInPlace = true;
  private readonly own: Service<M>;
  private readonly port: HostPort<M>;
  private readonly catchUp: CatchUp<M>;
  private folder = '';
  /** The live copy, which commands and queries use. It is null until `open`, and `adopt` replaces it. */
  private opened: StateCopy<M> | null = null;
  /**
   * The state copy that is being built from a leader's snapshot. `isOver` returns true once it must no longer
   * be used.
   */
  private second: { readonly copy: StateCopy<M>; readonly isOver: () => boolean } | null = null;
  /**
   * The reference to the machine's stored state (a folder, and a number of applied command batches) in the
   * snapshot that Raft saved last. A restart resumes from it, so the files that it needs must be kept.
   */
  private saved: StoredStateRef | null = null;
  /**
   * For each follower or backup that is reading this member's files, the position (a count of command
   * batches) that it is reading, and the time until which the files for that position are kept.
   */
  private readonly readers = new Map<unknown, { readonly position: number; readonly until: number }>();
  private readonly rebuilding = new WeakSet<StateCopy<M>>();
  /** The queue of cleanup tasks, so that state copies are closed and deleted one at a time. */
  private cleanupQueue: Promise<void> = Promise.resolve();

  constructor(machine: StreamingMachine<M>, port: HostPort<M>) {
    this.own = { machine, version: port.version, warn: (text) => port.warn(text) };
    this.port = port;
    this.catchUp = new CatchUp(port, (from, offer, isOver) => this.advance(from, offer, isOver));
    const initial = (): StoredStateRef => ({ $lockstepPosition: 0, copy: this.live.id });
    this.machine = {
      get initial() {
        return initial();
      },
      apply: neverApplied,
      applyOrPause: (state, entry, index) =>
        (state as StoredStateRef).$lockstepPosition < this.live.position
          ? { state: following(state), result: null }
          : (port.outcomes().apply(state, entry, index) as AppliedBatch<M>),
      query: (_state, queries) => queries.map((query) => outcomeOf(() => this.live.query(query))),
    };
  }

  get isIntact(): boolean {
    return this.opened?.isIntact ?? false;
  }

  async open(folder: string, saved: { readonly state: unknown } | null): Promise<void> {
    this.folder = join(folder, MACHINE_FOLDER);
    if (saved === null) {
      await moveMachineAside(folder);
      this.opened = await StateCopy.create(this.own, join(this.folder, newId()));
    } else if (isStoredStateRef(saved.state)) {
      this.saved = saved.state;
      const { copy, $lockstepPosition: position } = saved.state;
      this.opened = await StateCopy.open(this.own, join(this.folder, copy), position);
    } else {
      const advice = 'start it with the machine that wrote it. A streaming machine needs a new cluster';
      throw new StateFileError(`${folder} holds the state of a plain machine`, advice);
    }
  }

  /**
   * Flushes the journal before `write`, so that a saved snapshot never refers to batches that a crash can
   * lose. `saved` changes only after `write`, because until then a restart needs the files of the previous
   * one.
   */
  async save(state: unknown, write: () => Promise<void>): Promise<void> {
    if (state === this.saved) return write();
    await this.withCause(this.live.journal.flush());
    // The new snapshot drops entries from the log, which are then only in these files.
    this.checkFiles();
    await write();
    this.saved = state as StoredStateRef;
    this.maintain();
    if (!this.catchUp.isRunning) this.inBackground(this.cleanUp(null));
  }

  checkFiles(): void {
    this.live.checkFiles(this.saved?.$lockstepPosition ?? 0);
  }

  run(state: unknown, batch: Batch, asNew?: NewBatch): ReturnType<BatchRunner['run']> {
    const run = this.live.run(batch, asNew);
    if (run?.kind !== 'complete') return run;
    return { kind: run.kind, outcomes: run.outcomes, failed: run.failed, state: following(state) };
  }

  confirm(): void {
    this.live.confirm();
  }

  discard(): void {
    this.live.discard();
  }

  /** A rebuild begins only here, so that no result from the old state is still on its way when it ends. */
  onDurable(): void {
    for (const copy of [this.live, this.second?.copy]) {
      if (copy === undefined || copy.isIntact || this.rebuilding.has(copy)) continue;
      this.rebuilding.add(copy);
      this.port.log(
        'this member builds its state again, without the commands that the cluster has not accepted',
      );
      const onRebuilt = (): void => {
        if (!copy.isIntact) return;
        this.rebuilding.delete(copy);
        // A snapshot that is due spares the next rebuild this journal.
        if (copy === this.live) this.maintain();
        this.port.resume();
      };
      this.inBackground(copy.rebuild().then(onRebuilt));
    }
  }

  async storedFailures(position: number): Promise<FailureRange> {
    const found = await this.live.journal.read(position).catch(() => null);
    if (found === null) return emptyRange(position);
    const batches = batchesIn(found.text).slice(position - found.first) as readonly Batch[];
    const unknown = batches.findIndex(({ failed }) => failed === null);
    const known = batches.slice(0, unknown < 0 ? undefined : unknown);
    const verdicts = known.map(({ failed }, at) => [position + at, failed ?? []] as const);
    return {
      from: position,
      to: position + known.length,
      batches: verdicts.filter(([, failed]) => failed.length > 0),
    };
  }

  query(_state: unknown, query: M['Query']): M['Answer'] {
    return this.live.query(query);
  }

  offer(to: NodeIndex, offer: SnapshotOffer<M>): void {
    this.port.send(to, offer);
  }

  onOffer(from: NodeIndex, offer: SnapshotOffer<M>): void {
    if (isStoredStateRef(offer.snapshot.machine)) this.catchUp.onOffer(from, offer);
    else this.port.halt(MIXED_MACHINES);
  }

  serve(from: NodeIndex, request: unknown): Promise<unknown> {
    const copyRequest = request as CopyRequest;
    this.readers.set(from, { position: copyRequest.position, until: performance.now() + HOLD_MS });
    return serveCopyRequest(this.live, copyRequest).catch((error: unknown) => {
      this.haltIfDamaged(error);
      // A file that was deleted in the meantime is reported as unavailable.
      return null;
    });
  }

  async *backup(head: Buffer, state: unknown): AsyncGenerator<Buffer> {
    const { $lockstepPosition: position } = state as StoredStateRef;
    const reader = Symbol();
    this.readers.set(reader, { position, until: Infinity });
    try {
      yield head;
      yield* backupRecords(this.live, position);
    } catch (error) {
      this.haltIfDamaged(error);
      throw error;
    } finally {
      this.readers.delete(reader);
    }
  }

  abandon(): void {
    void this.catchUp.stop();
  }

  async close(): Promise<void> {
    await this.catchUp.stop();
    await this.cleanupQueue;
    await Promise.all([this.opened?.close(), this.second?.copy.close()]);
  }

  /**
   * Reacts to a failed read of the member's own files. Its next start would refuse a damaged one, so it must acknowledge
   * nothing more. Another leader can then serve the followers.
   */
  private haltIfDamaged(error: unknown): void {
    if (error instanceof DamagedStateFile) this.port.halt(haltReason(error));
  }

  /** Applies a batch from the journal of a leader. Returns false if that has to wait. */
  private applyFetched(copy: StateCopy<M>, batch: Batch, leader: NodeIndex): boolean {
    const outcomes = this.port.outcomes();
    if (copy === this.live) outcomes.ahead.discard();
    const failed = batch.failed ?? outcomes.earlier.fetchedFailures(leader, copy.position);
    const run = failed === undefined ? null : copy.run({ ...batch, failed });
    if (run?.kind === 'thrown') outcomes.onThrown(copy.position, run);
    if (run?.kind === 'complete') copy.confirm();
    return run?.kind === 'complete';
  }

  private get live(): StateCopy<M> {
    if (this.opened === null) throw new Error('a machine is used only after it has been opened');
    return this.opened;
  }

  /**
   * Fetches one more part of the state that a leader's snapshot offer refers to. Resolves with null while
   * that state is incomplete, and then with a function that switches to it.
   */
  private async advance(
    from: NodeIndex,
    { snapshot }: SnapshotOffer<M>,
    isOver: () => boolean,
  ): Promise<(() => StoredStateRef) | null> {
    const { $lockstepPosition: target } = snapshot.machine as StoredStateRef;
    const fetchFromPeer: FetchFromPeer = async (request) => {
      const response = await this.port.fetch(from, request);
      // A leader that cannot read its snapshot file keeps offering it.
      if (response === null && request.what === 'part') this.catchUp.backOff();
      return response;
    };
    const copy = this.copyFor(target);
    if (copy !== null && copy.position >= target) return () => this.adopt(copy, target);
    if (
      copy === null ||
      !(await fetchCommands(
        fetchFromPeer,
        copy,
        target,
        (batch) => this.applyFetched(copy, batch, from),
        isOver,
      ))
    )
      await this.fetchCopy(fetchFromPeer, target, isOver);
    return null;
  }

  /**
   * Chooses the copy of the state that is to be advanced to `target` applied command batches: the live one,
   * or the one loaded from a leader's snapshot if that is further ahead. Returns null if a snapshot must be
   * downloaded first.
   */
  private copyFor(target: number): StateCopy<M> | null {
    const { second } = this;
    const other = second?.isOver() === false && second.copy.snapshotFor(target) ? second.copy : null;
    // A blank member may still be claimed by another generation of the cluster, so its live state must stay
    // empty.
    if (this.port.raft().durable.snapshot.index === 0) return other;
    return other !== null && this.live.position < Math.min(other.position, target) ? other : this.live;
  }

  private async fetchCopy(
    fetchFromPeer: FetchFromPeer,
    target: number,
    isOver: () => boolean,
  ): Promise<void> {
    const snapshot = await fetchSnapshotFile(fetchFromPeer, target);
    // The other member no longer has a usable snapshot for this position. Its next offer will name a newer
    // one.
    if (snapshot === null || snapshot?.id === this.live.id) void this.catchUp.stop();
    if (snapshot === null || snapshot === undefined || isOver()) return;
    await this.cleanUp(snapshot.id);
    const folder = join(this.folder, snapshot.id);
    if (!(await download(fetchFromPeer, snapshot, folder, isOver))) return;
    try {
      this.second = { copy: await StateCopy.open(this.own, folder, snapshot.position), isOver };
    } catch (error) {
      if (!(error instanceof DamagedStateFile)) throw error;
      const seconds = this.catchUp.backOff() / 1000;
      this.port.log(
        `the leader's snapshot ${error.message}, and is fetched again in ${seconds} s: if this repeats, check the disks of this member and of the leader (docs/real-machines/repair.md)`,
      );
      await rm(folder, { recursive: true });
    }
  }

  /**
   * Makes `copy` the state that commands and queries use, just before Raft installs a leader's snapshot that
   * covers `position` command batches. Returns the reference that Raft stores in place of the state.
   */
  private adopt(copy: StateCopy<M>, position: number): StoredStateRef {
    const before = this.live;
    this.port.outcomes().ahead.discard();
    if (copy !== before) {
      this.opened = copy;
      this.second = null;
      this.enqueueCleanup(() => before.close()).catch(() => undefined);
    }
    return { $lockstepPosition: position, copy: copy.id };
  }

  /**
   * Discards the copy of the state that was being built from a leader's snapshot, if any. Deletes the folders
   * of all copies except the live one, the one that Raft last saved, and the one with the id `spared`.
   */
  private cleanUp(spared: string | null): Promise<void> {
    const { second } = this;
    this.second = null;
    return this.enqueueCleanup(async () => {
      await second?.copy.close();
      for (const name of await readdir(this.folder))
        if (![spared, this.live.id, this.saved?.copy].includes(name))
          await rm(join(this.folder, name), { recursive: true });
    });
  }

  private enqueueCleanup(task: () => Promise<void>): Promise<void> {
    const done = this.cleanupQueue.then(task);
    this.cleanupQueue = done.catch(() => undefined);
    return done;
  }

  private maintain(): void {
    this.inBackground(this.live.runMaintenance(() => this.oldestNeeded(), this.port.resume));
  }

  /** Halts the member if the work fails. */
  private inBackground(work: Promise<void>): void {
    this.withCause(work).catch((error: unknown) => {
      this.port.halt(haltReason(error));
    });
  }

  /** If the work fails and the machine's files are gone, it rejects with that cause, which says more than a failed write. */
  private withCause(work: Promise<unknown>): Promise<unknown> {
    return work.catch((error: unknown) => {
      this.checkFiles();
      throw error;
    });
  }

  private oldestNeeded(): number {
    const now = performance.now();
    const read = [...this.readers.values()].filter(({ until }) => until > now);
    return Math.min(this.saved?.$lockstepPosition ?? 0, ...read.map(({ position }) => position));
  }
}

/** Returns Raft's reference to the state after one more batch. */
function following(state: unknown): StoredStateRef {
  const { $lockstepPosition: position, copy } = state as StoredStateRef;
  return { $lockstepPosition: position + 1, copy };
}
