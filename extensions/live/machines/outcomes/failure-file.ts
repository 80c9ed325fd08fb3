import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { replaceFile } from '../../storage/durable-folder.ts';
import { readRecords, recordOf } from '../../storage/records.ts';
import type { Failures } from './failure-record.ts';

const FILE = 'failed-commands';

/** The content of the file. It is about the history of one incarnation, so a recovery or a restore writes it anew. */
interface StoredFailures extends Failures {
  readonly incarnation: number;
}

/**
 * Keeps a member's {@link Failures} across restarts. An outdated file covers fewer batches, but is never wrong. So it is
 * written in the background, and a failed write is ignored.
 */
export class FailureFile {
  /** Resolves when the latest content has been written. */
  written: Promise<void> = Promise.resolve();
  private readonly path: string;
  private queued: StoredFailures | null = null;

  constructor(folder: string) {
    this.path = join(folder, FILE);
  }

  /** Returns what an incarnation has stored, or undefined if the file is missing, damaged or another one's. */
  async read(incarnation: number | undefined): Promise<Failures | undefined> {
    const [text] = readRecords(await readFile(this.path).catch(() => Buffer.alloc(0))).texts;
    const stored = text === undefined ? undefined : (JSON.parse(text) as StoredFailures);
    return stored?.incarnation === incarnation ? stored : undefined;
  }

  write(incarnation: number, { from, to, batches }: Failures): void {
    if (this.queued === null) this.written = this.written.then(() => this.flush()).catch(() => undefined);
    this.queued = { incarnation, from, to, batches: [...batches] };
  }

  private flush(): Promise<void> {
    const record = recordOf(JSON.stringify(this.queued));
    this.queued = null;
    return replaceFile(this.path, record);
  }
}
