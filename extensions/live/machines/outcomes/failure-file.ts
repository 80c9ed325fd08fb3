import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { replaceFile } from '../../storage/durable-folder.ts';
import { readRecords, recordOf } from '../../storage/records.ts';
import type { Failures } from './failure-record.ts';

const FILE = 'failed-commands';

/** The content of the file. It is about the history of one incarnation, so a recovery or a restore writes it anew. */
export interface StoredFailures extends Failures {
  readonly incarnation: number;
  /** The key of the first batch whose outcome in this member's state is not the cluster's, if there is one. */
  readonly differsAt?: number | undefined;
  /** The key before which this member's outcomes are final. Release 0.4.0 and a recovery omit it. */
  readonly finalBefore?: number;
}

/** Keeps a member's {@link Failures} across restarts. */
export class FailureFile {
  /** Resolves when no write is in progress. */
  idle: Promise<void> = Promise.resolve();
  private readonly path: string;
  private queued: StoredFailures | null = null;
  private writing: Promise<void> = Promise.resolve();

  constructor(folder: string) {
    this.path = join(folder, FILE);
  }

  /** Returns what an incarnation has stored, or undefined if the file is missing, damaged or another one's. */
  async read(incarnation: number | undefined): Promise<StoredFailures | undefined> {
    const [text] = readRecords(await readFile(this.path).catch(() => Buffer.alloc(0))).texts;
    const stored = text === undefined ? undefined : (JSON.parse(text) as StoredFailures);
    return stored?.incarnation === incarnation ? stored : undefined;
  }

  /** Resolves when this content, or a later one, is durable. A caller need not handle a failure. */
  write(content: StoredFailures): Promise<void> {
    if (this.queued === null) {
      this.writing = this.idle.then(() => this.flush());
      this.idle = this.writing.catch(() => undefined);
    }
    this.queued = content;
    return this.writing;
  }

  private flush(): Promise<void> {
    const record = recordOf(JSON.stringify(this.queued));
    this.queued = null;
    return replaceFile(this.path, record);
  }
}
