import { appendFileSync } from 'node:fs';
import { open, readFile, rename, rm, stat } from 'node:fs/promises';
import type { FileHandle } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { Generation } from '../recovery/generation.ts';
import { PRIVATE_FILE, makeDurableFolder, syncFolder } from './durable-folder.ts';
import { checkInPlace } from './file-in-place.ts';
import type { Knowledge } from './knowledge.ts';
import { changeRecord, readState, wholeFile } from './state-format.ts';
import type { StateFormat } from './state-format.ts';

/**
 * The factor by which a state file may outgrow a single whole state before it is rewritten. Files below
 * `MIN_BYTES` are not rewritten.
 */
const GROWTH = 4;
const MIN_BYTES = 1024 * 1024;

/** The settings with which a state file is opened. */
export interface StateFileSettings<Image> extends StateFormat<Image> {
  /** The minimum size in bytes at which the file is rewritten. Default: 1 MiB. */
  readonly shortest?: number;
}

/**
 * Stores the persistent state (image) of a process in an append-only file: one whole state, followed by
 * differences, each in a record with a checksum. After a crash at any moment, the file holds at least the
 * last state whose {@link save} completed.
 */
export class StateFile<Image> {
  /** The size in bytes of the torn record that was dropped when the file was opened, or 0. */
  tornBytes = 0;
  /** Whether the file comes from a release up to 0.3.0. Rewrites keep that. */
  isLegacy = false;
  /** Whether the file had an older format version when it was opened. */
  wasOutdated = false;
  /** What has been saved beside the states. */
  knowledge: Knowledge = {};
  private readonly settings: StateFileSettings<Image>;
  /** The open file. It is null before the first save of a new file, and after `close`. */
  private file: FileHandle | null = null;
  /** The state that the file holds. The next difference is computed from it, so it must not be mutated. */
  private last: Image | null = null;
  private ownGeneration: Generation | null = null;
  private size = 0;
  /** The inode number of the open file. */
  private inode = 0;
  private isWriting = false;
  /**
   * The size in bytes above which the file is rewritten. `adopt` sets 0, because only a rewrite writes a
   * header.
   */
  private limit = 0;
  private saving: Promise<void> = Promise.resolve();

  private constructor(settings: StateFileSettings<Image>) {
    this.settings = settings;
  }

  /**
   * Opens the state file at an absolute path. The file need not exist yet.
   *
   * @throws {StateFileError} if it is damaged, or belongs to another owner
   */
  static async open<Image>(settings: StateFileSettings<Image>): Promise<StateFile<Image>> {
    const file = new StateFile(settings);
    await makeDurableFolder(dirname(settings.path));
    await rm(unfinished(settings.path), { force: true });
    const content = await StateFile.contentOf(settings.path);
    if (content !== null) await file.resumeFrom(content);
    return file;
  }

  /** Reads a whole file, or resolves with null if it does not exist. */
  static contentOf(path: string): Promise<Buffer | null> {
    return readFile(path).catch((error: NodeJS.ErrnoException) => {
      if (error.code === 'ENOENT') return null;
      throw error;
    });
  }

  /**
   * Atomically replaces the state file with one that holds only this state. A crash leaves either the old or
   * the new file.
   */
  static async replace<Image>(
    format: StateFormat<Image>,
    image: Image,
    generation: Generation,
  ): Promise<void> {
    const file = new StateFile(format);
    file.adopt(generation);
    await rm(unfinished(format.path), { force: true });
    await file.rewrite(image);
    await file.close();
  }

  /** The cluster generation to which the stored state belongs. */
  get generation(): Generation | null {
    return this.ownGeneration;
  }

  /**
   * Changes the cluster generation (the recovery from which the cluster descends) in the file's header. The
   * change is written with the next save, so that both become durable together. No save may be in progress.
   */
  adopt(generation: Generation | null): void {
    this.ownGeneration = generation;
    this.limit = 0;
  }

  /** The last saved persistent state, or null if none has ever been saved. */
  get image(): Image | null {
    return this.last;
  }

  /**
   * Saves a persistent state. Once the promise resolves, no crash can lose it. Calls must not overlap, and
   * none may follow a failed one. `learned` has the fields of `knowledge` that are to change with it.
   *
   * @throws {DamagedStateFile} if the file has been deleted or replaced, so that the next start would lack the state
   */
  save(image: Image, learned?: Knowledge): Promise<void> {
    this.saving = this.write(image, learned);
    return this.saving;
  }

  /**
   * Checks that the file at the path is still the open one, and that nobody else has changed its size. It does nothing
   * during a save, which checks that itself.
   *
   * @throws {DamagedStateFile} if it is not
   */
  checkInPlace(): void {
    if (this.isWriting) return;
    checkInPlace(this.settings.path, (found) =>
      this.file === null ? found === undefined : found?.ino === this.inode && found.size === this.size,
    );
  }

  /** Resolves when no save is in progress. */
  async idle(): Promise<void> {
    await this.saving.catch(() => undefined);
  }

  /** Closes the file, after waiting for any save in progress. */
  async close(): Promise<void> {
    await this.idle();
    await this.file?.close();
    this.file = null;
  }

  private async write(image: Image, learned: Knowledge | undefined): Promise<void> {
    const change = changeRecord(this.last, image, this.settings, learned);
    this.knowledge = { ...this.knowledge, ...learned };
    if (this.file === null || this.size + change.length > this.limit) {
      // A rewrite would replace a file that somebody else has put there.
      this.checkInPlace();
      await this.whileWriting(this.rewrite(image));
      this.checkInPlace();
    } else {
      await this.append(this.file, change);
    }
    this.last = image;
  }

  /** Appends a record. One check after its sync suffices, because the record can be taken back from a foreign file. */
  private async append(file: FileHandle, record: Buffer): Promise<void> {
    // A synchronous write only copies the record to the page cache, which is faster than waiting for
    // another thread.
    appendFileSync(file.fd, record);
    this.size += record.length;
    await this.whileWriting(file.datasync());
    try {
      this.checkInPlace();
    } catch (error) {
      await this.takeBack(file, record).catch(() => undefined);
      throw error;
    }
  }

  /** Removes the last record if somebody has overwritten the open file, so that it does not continue an older copy. */
  private async takeBack(file: FileHandle, record: Buffer): Promise<void> {
    const content = await readFile(this.settings.path);
    if ((await file.stat()).size !== content.length || !content.subarray(-record.length).equals(record))
      return;
    await file.truncate(content.length - record.length);
    await file.datasync();
  }

  private async whileWriting(work: Promise<void>): Promise<void> {
    this.isWriting = true;
    await work;
    this.isWriting = false;
  }

  private async resumeFrom(content: Buffer): Promise<void> {
    const { image, generation, knowledge, isLegacy, isOutdated, size, wholeSize } = readState(
      content,
      this.settings,
    );
    this.knowledge = knowledge;
    this.isLegacy = isLegacy;
    this.wasOutdated = isOutdated;
    this.ownGeneration = generation;
    this.last = image;
    this.file = await open(this.settings.path, 'a');
    // A torn record is removed, because the next record would otherwise be written after it.
    this.tornBytes = content.length - size;
    if (this.tornBytes > 0) await this.file.truncate(size);
    // A killed process can leave a record or a rename in the page cache only, and the caller takes `image` to be
    // durable.
    await this.file.sync();
    await syncFolder(dirname(this.settings.path));
    await this.opened(size, wholeSize);
  }

  /**
   * Rewrites the state file with a single whole state. The old file is replaced only once the new one is
   * durable.
   */
  private async rewrite(image: Image): Promise<void> {
    const { path } = this.settings;
    const content = wholeFile(image, this.settings, this.ownGeneration, this);
    // The new file takes over the mode of the old one, on which an operator's tools may rely.
    const mode = ((await this.file?.stat())?.mode ?? PRIVATE_FILE) & 0o777;
    // Without the append mode, a write after somebody's truncation would leave a hole, and restore the expected size.
    const file = await open(unfinished(path), 'ax', mode);
    try {
      // The umask may have removed some bits. A file system without modes can refuse the call.
      if (mode !== PRIVATE_FILE) await file.chmod(mode).catch(() => undefined);
      await file.appendFile(content);
      await file.sync();
      // Windows cannot replace a file that is open.
      if (process.platform === 'win32') await this.file?.close();
      await rename(unfinished(path), path);
      await syncFolder(dirname(path));
    } catch (error) {
      await file.close();
      throw error;
    }
    await this.file?.close();
    this.file = file;
    await this.opened(content.length, content.length);
  }

  private async opened(size: number, wholeSize: number): Promise<void> {
    // On some overlay file systems, a descriptor and its path report different numbers.
    this.inode = (await stat(this.settings.path)).ino;
    this.size = size;
    this.limit = Math.max(GROWTH * wholeSize, this.settings.shortest ?? MIN_BYTES);
  }
}

function unfinished(path: string): string {
  return `${path}.new`;
}
