import { constants } from 'node:fs';
import { program } from '../../runtime/current.ts';
import type { Connection } from './connection.ts';

/**
 * A copy of a database that takes several steps, while others use the database: what they have changed by the last step is in the copy.
 * SQLite's own functions for it are not part of its WebAssembly for all versions of Node that are supported.
 */
export class Backup {
  /** Whether the copy is there. */
  isDone = false;
  private readonly source: Connection;
  private readonly schema: string;
  private readonly path: string;
  private copied = 0;

  /** `schema`: which of the attached databases is copied. */
  constructor(source: Connection, schema: string, path: string) {
    this.source = source;
    this.schema = schema;
    this.path = path;
  }

  /** Copies so many pages; a negative number stands for all. */
  transfer(pages: number): { readonly totalPages: number; readonly remainingPages: number } {
    const totalPages = this.source.pageCount(this.schema);
    this.copied = pages < 0 ? totalPages : Math.min(totalPages, this.copied + pages);
    if (this.copied === totalPages && !this.isDone) {
      this.write();
      this.isDone = true;
    }
    return { totalPages, remainingPages: totalPages - this.copied };
  }

  private write(): void {
    const files = program().files.fork({ isTraced: false });
    const { O_CREAT, O_TRUNC, O_WRONLY } = constants;
    const file = files.openFile(this.path, O_CREAT | O_TRUNC | O_WRONLY, 0o644);
    files.write(file, this.source.content(this.schema), 0);
    files.syncNow(this.path, files.inodeOf('fsync', file));
    files.close(file);
  }
}
