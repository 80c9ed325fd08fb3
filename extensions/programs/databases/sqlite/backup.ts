import { fsConstants } from '../../os/linux/constants.ts';
import { program } from '../../runtime/current.ts';
import type { Connection } from './connection.ts';

/** An incremental backup of a database that stays in use. The copy includes all changes up to its last step. */
export class Backup {
  /** Whether the backup file has been written. */
  isDone = false;
  private readonly source: Connection;
  private readonly schema: string;
  private readonly path: string;
  private copied = 0;

  /** Creates a backup of the attached database `schema` to `path`. */
  constructor(source: Connection, schema: string, path: string) {
    this.source = source;
    this.schema = schema;
    this.path = path;
  }

  /** Copies the given number of pages, or all of them if it is negative. */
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
    const { O_CREAT, O_TRUNC, O_WRONLY } = fsConstants;
    const file = files.openFile(this.path, O_CREAT | O_TRUNC | O_WRONLY, 0o644);
    files.write(file, this.source.content(this.schema), 0);
    files.syncNow(this.path, files.inodeOf('fsync', file));
    files.close(file);
  }
}
