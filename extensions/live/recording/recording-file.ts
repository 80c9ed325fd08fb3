import { closeSync, constants, fchmodSync, fstatSync, openSync, readSync, writeSync } from 'node:fs';
import { toExactJson } from '../encoding/exact-json.ts';
import { PRIVATE_FILE } from '../storage/durable-folder.ts';
import type { RecordedStep } from './recorded-step.ts';

const NEWLINE = 0x0a;

/**
 * Writes a recording, with one line per step. Each line is passed to the operating system before the step's
 * effects are performed, so a crash of the program loses none. The file is never synced, so a power loss can
 * truncate it.
 */
export class RecordingFile {
  private readonly file: number;
  private readonly failed: (error: Error) => void;
  private isOpen = true;

  /**
   * Opens a recording file for appending, and creates it if necessary. An existing file becomes private too, because it
   * gets the store's data. `failed` is called once if that or a later write fails, for example on a full disk.
   * The controller then continues without recording.
   *
   * @throws {Error} a system error if the file cannot be opened
   */
  constructor(path: string, failed: (error: Error) => void) {
    this.failed = failed;
    this.file = openSync(path, constants.O_RDWR | constants.O_CREAT | constants.O_APPEND, PRIVATE_FILE);
    const stats = fstatSync(this.file);
    const { size } = stats;
    try {
      if (stats.isFile() && (stats.mode & 0o077) !== 0) fchmodSync(this.file, PRIVATE_FILE);
    } catch (error) {
      this.close();
      failed(error as Error);
      return;
    }
    const last = Buffer.alloc(1);
    if (size > 0) readSync(this.file, last, 0, 1, size - 1);
    // A line that was truncated by a crash is terminated, so that it does not merge with the next one.
    if (size > 0 && last[0] !== NEWLINE) writeSync(this.file, '\n');
  }

  readonly write = (step: RecordedStep): void => {
    if (!this.isOpen) return;
    try {
      const line = Buffer.from(`${toExactJson(step)}\n`);
      for (let at = 0; at < line.length;) at += writeSync(this.file, line, at);
    } catch (error) {
      this.close();
      this.failed(error as Error);
    }
  };

  close(): void {
    if (!this.isOpen) return;
    this.isOpen = false;
    closeSync(this.file);
  }
}
