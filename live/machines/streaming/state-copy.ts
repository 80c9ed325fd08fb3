import { readdir, rm, stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { plainCopy } from '../../encoding/plain-copy.ts';
import { makeDurableFolder } from '../../storage/durable-folder.ts';
import { missingFile } from '../../storage/state-file-error.ts';
import { outcomeOf } from '../packed-machine.ts';
import type { Outcome } from '../packed-machine.ts';
import { Journal } from './journal.ts';
import { readSnapshot, snapshotName, snapshotNamed, writeSnapshot } from './snapshot-file.ts';
import type { SnapshotFile } from './snapshot-file.ts';
import type { StreamingMachine, StreamingMachineTypes } from './streaming-machine.ts';

/**
 * A state of a streaming machine, and the folder from which it can be made again: a snapshot, and the commands since. The next
 * snapshot is written when those commands have about as many bytes as the last one. So the disk is written in proportion to the commands,
 * and a start reads about twice the state at most.
 */
export class StateCopy<M extends StreamingMachineTypes> {
  readonly folder: string;
  readonly journal: Journal;
  private readonly machine: StreamingMachine<M>;
  private readonly state: M['State'];
  /** The oldest first. */
  private snapshots: readonly SnapshotFile[];
  private readonly closing = new AbortController();
  /** Members apply the same commands, and should not all write a snapshot at the same moment. */
  private readonly delay = 1 + Math.random() / 4;
  private upkeep: Promise<void> | null = null;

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

  /** The state of a new cluster, in a new folder. */
  static async create<M extends StreamingMachineTypes>(
    machine: StreamingMachine<M>,
    folder: string,
  ): Promise<StateCopy<M>> {
    await makeDurableFolder(folder);
    await writeSnapshot(folder, 0, [], new AbortController().signal);
    return StateCopy.open(machine, folder, 0);
  }

  /**
   * The state at a position. Files that it does not need for that are deleted.
   *
   * @throws {DamagedStateFile}
   */
  static async open<M extends StreamingMachineTypes>(
    machine: StreamingMachine<M>,
    folder: string,
    position: number,
  ): Promise<StateCopy<M>> {
    const names = await readdir(folder).catch((error: unknown) => {
      throw missingFile(folder, error);
    });
    const [found] = names
      .flatMap((name) => snapshotNamed(name) ?? [])
      .filter((each) => each.position <= position)
      .sort((a, b) => b.position - a.position);
    if (found === undefined) throw missingFile(`the snapshot in ${folder}`);
    const path = join(folder, snapshotName(found));
    const state = await readSnapshot<M['Item'], M['State']>(path, (items) => machine.restore(items));
    for (const name of names)
      if (name.startsWith('snapshot-') && name !== basename(path)) await rm(join(folder, name));
    const journal = await Journal.open(folder, found.position, position, (batch) => {
      for (const command of batch as M['Command'][]) outcomeOf(() => machine.apply(state, command));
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

  apply(commands: readonly M['Command'][]): readonly Outcome<M['Result']>[] {
    const text = JSON.stringify(commands);
    this.journal.add(text);
    // The machine may keep parts of a command, and change them later: the log must not.
    return (JSON.parse(text) as M['Command'][]).map((command) =>
      outcomeOf(() => detached(this.machine.apply(this.state, command), 'apply')),
    );
  }

  /** Applies a batch that nothing else refers to, and whose results nothing waits for. */
  catchUp(commands: readonly M['Command'][]): void {
    this.journal.add(JSON.stringify(commands));
    for (const command of commands) outcomeOf(() => this.machine.apply(this.state, command));
  }

  query(query: M['Query']): M['Answer'] {
    return detached(this.machine.query(this.state, query), 'query');
  }

  /** The latest snapshot from which the journal leads to a position. */
  snapshotFor(position: number): SnapshotFile | undefined {
    return this.snapshots.findLast((each) => each.position <= position);
  }

  /**
   * Writes a snapshot if one is due, and deletes what is needed for no position from `needed()` on. While that is under way, further
   * calls do nothing more.
   */
  keepUp(needed: () => number): Promise<void> {
    this.upkeep ??= this.renew(needed).finally(() => {
      this.upkeep = null;
    });
    return this.upkeep;
  }

  async close(): Promise<void> {
    this.closing.abort();
    await this.upkeep?.catch(() => undefined);
    await this.journal.close();
  }

  private async renew(needed: () => number): Promise<void> {
    const { signal } = this.closing;
    if (signal.aborted) return;
    const last = this.snapshots.at(-1);
    if (last !== undefined && this.journal.bytesSince(last.position) >= this.delay * last.bytes) {
      this.journal.rotate();
      const write = async (): Promise<SnapshotFile> =>
        writeSnapshot(this.folder, this.position, this.machine.snapshot(this.state), signal);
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
    for (const each of dropped) await rm(join(this.folder, snapshotName(each)));
    // The commands since the snapshot before stay: with them, a follower that is a little behind needs no snapshot.
    await this.journal.dropBefore(Math.min(needed(), dropped.at(-1)?.position ?? 0));
  }
}

/** What a function of the machine has returned, as later changes of the state leave it. */
function detached<Value>(value: Value, of: string): Value {
  const copy = outcomeOf(() => plainCopy(value));
  if ('error' in copy) throw new TypeError(`${of}() has run, but its result cannot be sent: ${copy.error}`);
  return copy.value;
}
