import { appendFileSync } from 'node:fs';
import { open, readFile, rename, rm } from 'node:fs/promises';
import type { FileHandle } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { Generation } from '../recovery/generation.ts';
import { makeDurableFolder, syncFolder } from './durable-folder.ts';
import { changeRecord, readState, wholeFile } from './state-format.ts';
import type { StateFormat } from './state-format.ts';

/** A file is written anew once it is this much longer than with a single image, and at least `MIN_BYTES`. */
const GROWTH = 4;
const MIN_BYTES = 1024 * 1024;

/** What a state file is opened with. */
export interface StateFileSettings<Image> extends StateFormat<Image> {
  /** The least number of bytes at which it is written anew. Absent: 1 MiB. */
  readonly shortest?: number;
}

/**
 * The durable image of a process in an append-only file: its first image, then the changes, each in a record with a
 * checksum. It can be opened after a crash at any moment, and then holds at least the last image whose {@link save} was
 * done.
 */
export class StateFile<Image> {
  private readonly settings: StateFileSettings<Image>;
  private file: FileHandle | null = null;
  private last: Image | null = null;
  private ownGeneration: Generation | null = null;
  private size = 0;
  /** The length at which the file is written anew. */
  private limit = 0;
  private saving: Promise<void> = Promise.resolve();

  private constructor(settings: StateFileSettings<Image>) {
    this.settings = settings;
  }

  /**
   * Opens the file at an absolute path, where there need not be one yet.
   *
   * @throws {StateFileError} if it is damaged, or not this owner's
   */
  static async open<Image>(settings: StateFileSettings<Image>): Promise<StateFile<Image>> {
    const file = new StateFile(settings);
    await makeDurableFolder(dirname(settings.path));
    await rm(unfinished(settings.path), { force: true });
    const content = await StateFile.contentOf(settings.path);
    if (content !== null) await file.goOnFrom(content);
    return file;
  }

  /** The bytes of a file; null if there is none. */
  static contentOf(path: string): Promise<Buffer | null> {
    return readFile(path).catch((error: NodeJS.ErrnoException) => {
      if (error.code === 'ENOENT') return null;
      throw error;
    });
  }

  /** Puts a file with this image in the place of the one that is there. A crash leaves one of the two. */
  static async replace<Image>(
    format: StateFormat<Image>,
    image: Image,
    generation: Generation,
  ): Promise<void> {
    const file = new StateFile(format);
    file.adopt(generation);
    await file.save(image);
    await file.close();
  }

  /** The generation that the images belong to. */
  get generation(): Generation | null {
    return this.ownGeneration;
  }

  /** The next image belongs to this generation: both become durable together. No save may be under way. */
  adopt(generation: Generation): void {
    this.ownGeneration = generation;
    this.limit = 0;
  }

  /** The image that was saved last; null if there has never been one. */
  get image(): Image | null {
    return this.last;
  }

  /** Saves an image. When this is done, no crash can lose it. One call at a time; none after one has failed. */
  save(image: Image): Promise<void> {
    this.saving = this.write(image);
    return this.saving;
  }

  /** Closes the file, after the save that is under way. */
  async close(): Promise<void> {
    await this.saving.catch(() => undefined);
    await this.file?.close();
    this.file = null;
  }

  private async write(image: Image): Promise<void> {
    const change = changeRecord(this.last, image, this.settings);
    if (this.file === null || this.size + change.length > this.limit) {
      await this.writeAnew(image);
    } else {
      // It only copies the record to the system's cache: to wait for another thread would take longer.
      appendFileSync(this.file.fd, change);
      await this.file.datasync();
      this.size += change.length;
    }
    this.last = image;
  }

  private async goOnFrom(content: Buffer): Promise<void> {
    const { image, generation, size, wholeSize } = readState(content, this.settings);
    this.ownGeneration = generation;
    this.last = image;
    this.file = await open(this.settings.path, 'a');
    if (size < content.length) {
      // Else the next record would come behind what is left of this one.
      await this.file.truncate(size);
      await this.file.sync();
    }
    this.opened(size, wholeSize);
  }

  /** A new file takes the place of the old one, which stays as it is until that is durable. */
  private async writeAnew(image: Image): Promise<void> {
    const { path } = this.settings;
    const content = wholeFile(image, this.settings, this.ownGeneration);
    const file = await open(unfinished(path), 'w');
    try {
      await file.appendFile(content);
      await file.sync();
      await rename(unfinished(path), path);
      await syncFolder(dirname(path));
    } catch (error) {
      await file.close();
      throw error;
    }
    await this.file?.close();
    this.file = file;
    this.opened(content.length, content.length);
  }

  private opened(size: number, wholeSize: number): void {
    this.size = size;
    this.limit = Math.max(GROWTH * wholeSize, this.settings.shortest ?? MIN_BYTES);
  }
}

function unfinished(path: string): string {
  return `${path}.new`;
}
