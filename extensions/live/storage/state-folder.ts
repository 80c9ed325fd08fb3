import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { AddressBook } from '../peers/address-book.ts';
import { LocalClock } from '../process/local-clock.ts';
import { compareGenerations, generationText } from '../recovery/generation.ts';
import type { Generation } from '../recovery/generation.ts';
import { nameReplacedClusters } from '../recovery/predecessors.ts';
import { StartError } from '../start-error.ts';
import { replaceFile } from './durable-folder.ts';
import type { Knowledge } from './knowledge.ts';
import { lockFolder } from './lock/folder-lock.ts';
import type { FolderLock } from './lock/folder-lock.ts';
import { hasLostEntries, lastSaveMarker, lostEntriesFile, removeLastSaveMarker } from './lost-entries.ts';
import type { MemberImage } from './lost-entries.ts';
import { AS_JOINING, damagedFile, haltReason, lostEntries, lostLock } from './state-file-error.ts';
import { StateFile } from './state-file.ts';
import type { ImageChanges } from './state-format.ts';
import { StateSaves } from './state-saves.ts';
import type { KnowledgeSource } from './state-saves.ts';

/** The exclusive upper bound of incarnation numbers (see `core/controller/joining/incarnation.ts`). */
export const INCARNATIONS = 2 ** 40;

/**
 * The name of the marker file that is written into a data directory once its node has learned that a recovery
 * has replaced its cluster. The file identifies that recovery.
 */
const SUCCESSOR_FILE = 'replaced';

/** The interval at which a running node checks that its files are in place, even without saves, in milliseconds. */
const CHECK_MS = 1_000;

/** Describes how one kind of node, a controller or a member, stores its persistent state. */
export interface StateKind<Image> {
  /** The name of the state file. */
  readonly file: string;
  readonly changes: ImageChanges<Image>;
  /** Returns whether a persistent state belongs to a node that is not part of any cluster. */
  isBlank(image: Image): boolean;
  /** Returns the id of a persistent state's cluster, or several numbers of which one is that id. */
  clusterIds(image: Image): readonly number[];
  /** Migrates a folder whose state file has an older format version. It passes the new state to `save`. */
  migrate?(folder: string, image: Image, save: (image: Image) => Promise<void>): Promise<void>;
}

/**
 * The data directory of a running controller or member, with its state file, clock and address book. It is
 * locked against other processes while it is open.
 */
export class StateFolder<Image extends MemberImage> {
  readonly state: StateFile<Image>;
  readonly clock: LocalClock;
  readonly addresses: AddressBook;
  /** The directory's path without symbolic links. A link that led to it may be removed while the node runs. */
  readonly path: string;
  private readonly kind: StateKind<Image>;
  private readonly saves: StateSaves<Image>;
  private readonly lock: FolderLock;
  private readonly warn: (line: string) => void;
  private retaking: Promise<void> | null = null;
  private checks: NodeJS.Timeout | undefined;
  private marking: Promise<void> = Promise.resolve();

  private constructor(
    path: string,
    kind: StateKind<Image>,
    opened: {
      state: StateFile<Image>;
      clock: LocalClock;
      addresses: AddressBook;
      lock: FolderLock;
      warn: (line: string) => void;
    },
  ) {
    this.path = path;
    this.kind = kind;
    this.state = opened.state;
    this.saves = new StateSaves(opened.state);
    this.clock = opened.clock;
    this.addresses = opened.addresses;
    this.lock = opened.lock;
    this.warn = opened.warn;
  }

  /**
   * Locks and opens a data directory. `given` must be an absolute path, and `owner` is the node's URI.
   *
   * @throws {StartError | StateFileError} with instructions for the operator
   */
  static async open<Image extends MemberImage>(
    given: string,
    owner: string,
    kind: StateKind<Image>,
    warn: (line: string) => void,
  ): Promise<StateFolder<Image>> {
    const lock = await lockFolder(given);
    let state: StateFile<Image> | undefined;
    try {
      const { path } = lock;
      if (lock.weakness !== null) warn(lock.weakness);
      const format = { path: join(path, kind.file), owner, changes: kind.changes };
      state = await StateFile.open(format);
      if (state.tornBytes > 0)
        warn(
          `dropped the last ${state.tornBytes} bytes of ${join(path, kind.file)}: a record that was not written completely, as after a power loss`,
        );
      if (state.image !== null) {
        if (await hasLostEntries(path, state.image)) throw lostEntries(path);
        await removeLastSaveMarker(path, state.image);
      }
      // Without a state file, any marker refers to a state that has been moved away.
      if (state.image === null) await rm(join(path, SUCCESSOR_FILE), { force: true });
      const successor = await successorIn(path);
      if (successor !== null && compareGenerations(successor, state.generation) > 0)
        throw new StartError(replacedText(path, successor));
      await nameReplacedClusters(state, format, kind);
      await migrate(path, state, kind);
      return new StateFolder(path, kind, {
        state,
        addresses: await AddressBook.in(path),
        clock: await LocalClock.open(join(path, 'clock')),
        lock,
        warn,
      });
    } catch (error) {
      await state?.close();
      await lock.release();
      throw error;
    }
  }

  /** The generation of the node's cluster, or of the cluster that it is going to join. */
  get generation(): Generation | null {
    return this.state.generation;
  }

  /** Whether the state file comes from a release up to 0.3.0. */
  get isLegacy(): boolean {
    return this.state.isLegacy;
  }

  /** Whether the node belongs to no cluster, as of its last save. */
  get isBlank(): boolean {
    const { image } = this.state;
    return image === null || this.kind.isBlank(image);
  }

  /** Saves a persistent state, after the addresses of the members that it may name. Calls must not overlap. */
  async save(image: Image): Promise<void> {
    await this.addresses.written;
    // Before the first save, only the lock shows that the folder is still the one that was opened.
    if (this.state.image === null && !this.lock.isHeld()) throw lostLock(this.path);
    await this.saves.save(image);
  }

  /** What the node has stored beside its state. */
  get knowledge(): Knowledge {
    return this.state.knowledge;
  }

  /** Stores what `source` returns with each save, soon after the last one, and when the folder is closed. */
  remember(source: KnowledgeSource): void {
    this.saves.source = source;
  }

  /**
   * Halts a node as soon as its folder or its state file has been deleted or replaced, or another process has taken its
   * lock. `checkOtherFiles` throws if a further file that the next start needs is no longer in place.
   */
  watch(process: { halt(reason: string): void }, checkOtherFiles = (): void => {}): void {
    const check = async (): Promise<void> => {
      this.state.checkInPlace();
      checkOtherFiles();
      await this.keepLock();
      if (this.checks !== undefined) await this.saves.tick();
    };
    this.checks = setInterval(() => {
      check().catch((error: unknown) => {
        process.halt(haltReason(error));
      });
    }, CHECK_MS).unref();
  }

  /** Gives a blank node the generation of the cluster that it is going to join. No save may be in progress. */
  adopt(generation: Generation | null): void {
    this.state.adopt(generation);
  }

  /** Halts a node whose cluster a recovery has replaced, and keeps it from starting from this folder again. */
  onReplaced(successor: Generation, process: { halt(reason: string): void }): void {
    // The marker counts while it is later than the state's generation, whatever the clocks of the two have said.
    const at = Math.max(successor.at, (this.generation?.at ?? 0) + 1);
    this.mark(SUCCESSOR_FILE, JSON.stringify({ ...successor, at }));
    process.halt(replacedText(this.path, successor));
  }

  /**
   * Halts a node that has lost entries, and keeps it from starting from this folder again. It may have lost votes too,
   * which nobody can give back, so it can return only as a new member.
   */
  onLostEntries(process: { halt(reason: string): void }): void {
    const { message, advice } = lostEntries(this.path);
    if (this.state.image !== null) this.mark(lostEntriesFile(this.state.image), `${message}\n`);
    process.halt(`${message}: ${advice}`);
  }

  async close(): Promise<void> {
    clearInterval(this.checks);
    this.checks = undefined;
    // A save that waits for the addresses begins first, and the state file then waits for it.
    await this.addresses.written;
    await this.saves.close();
    this.markIfDisplaced();
    await Promise.all([this.state.close(), this.clock.close(), this.marking]);
    await this.retaking?.catch(() => undefined);
    await this.lock.release();
  }

  /** Keeps a service manager from restarting the node with an older copy that somebody has put in place while it ran. */
  private markIfDisplaced(): void {
    const { image } = this.state;
    try {
      this.state.checkInPlace();
    } catch {
      if (image === null) return;
      const { name, text } = lastSaveMarker(image);
      this.mark(name, text);
    }
  }

  /**
   * Takes the lock again if it has been deleted, as by a job that cleans up old files. If another process has written
   * to the folder meanwhile, the checks of the files notice that.
   *
   * @throws {StateFileError} if another process has the lock, or the folder is gone
   */
  private async keepLock(): Promise<void> {
    if (this.retaking === null && this.lock.isHeld()) return;
    this.retaking ??= this.lock.retake();
    await this.retaking.catch((error: unknown) => {
      throw lostLock(this.path, error);
    });
    if (this.retaking === null) return;
    this.retaking = null;
    this.warn(`the lock of ${this.path} was deleted, and has been taken again: find out what has deleted it`);
  }

  /** Writes a marker file. A failure is ignored, because the node stops anyway, and its folder may be gone. */
  private mark(name: string, text: string): void {
    this.marking = this.marking.then(() => replaceFile(join(this.path, name), text)).catch(() => undefined);
  }
}

/**
 * Returns the latest generation that has replaced this folder's cluster, or null if there is none.
 *
 * @throws {DamagedStateFile} if the file that names it is damaged
 */
export async function successorIn(folder: string): Promise<Generation | null> {
  const path = join(folder, SUCCESSOR_FILE);
  const content = await StateFile.contentOf(path);
  try {
    return content === null ? null : (JSON.parse(content.toString()) as Generation);
  } catch (error) {
    throw damagedFile(path, 0, error);
  }
}

async function migrate<Image>(
  folder: string,
  state: StateFile<Image>,
  kind: StateKind<Image>,
): Promise<void> {
  if (state.image === null || !state.wasOutdated) return;
  await kind.migrate?.(folder, state.image, (image) => {
    // Only a rewrite writes the header with the new version.
    state.adopt(state.generation);
    return state.save(image);
  });
}

function replacedText(folder: string, successor: Generation): string {
  return `${folder} belongs to a cluster that ${generationText(successor)} has replaced. Keep the folder: it may hold writes that the new cluster lacks. To join the new cluster, give it another name and start again ${AS_JOINING} (docs/real-machines/live.md)`;
}
