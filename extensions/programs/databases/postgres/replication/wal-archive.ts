import { chownSync, existsSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** The size of a WAL segment, as set by `initdb --wal-segsize=1`. */
const SEGMENT_BYTES = 1 << 20;

function segmentFile(folder: string, segment: number): string {
  const parts = [1, Math.floor(segment / 4096), segment % 4096];
  return join(
    folder,
    'pg_wal',
    parts.map((part) => part.toString(16).toUpperCase().padStart(8, '0')).join(''),
  );
}

/** Returns the numbers of the WAL segments that hold the bytes between two log sequence numbers. */
function segmentsOf(from: number, to: number): readonly number[] {
  const first = Math.floor(from / SEGMENT_BYTES);
  return to <= from
    ? []
    : Array.from({ length: Math.ceil(to / SEGMENT_BYTES) - first }, (_, at) => first + at);
}

/** A copy of what a primary has flushed to its write-ahead log. Positions count bytes since the run's first checkpoint. */
export class WalArchive {
  /** The position up to which the log has been archived. */
  end = 0;
  /** The log sequence number of position 0. */
  private start = 0;
  private readonly segments = new Map<number, Buffer>();

  begin(lsn: number): void {
    this.start = lsn;
  }

  /** Archives the log of the server in `folder` up to the given log sequence number. */
  extend(folder: string, lsn: number): void {
    for (const segment of segmentsOf(this.start + this.end, lsn))
      this.segments.set(segment, readFileSync(segmentFile(folder, segment)));
    this.end = Math.max(this.end, lsn - this.start);
  }

  /** Extends the log of the server in `folder` from position `from` to exactly position `to`. */
  copyTo(folder: string, from: number, to: number): void {
    const { uid, gid } = statSync(folder);
    for (const segment of segmentsOf(this.start + from, this.start + to)) {
      const content = Buffer.alloc(SEGMENT_BYTES);
      this.segments.get(segment)?.copy(content, 0, 0, this.start + to - segment * SEGMENT_BYTES);
      const file = segmentFile(folder, segment);
      // The file may be a hard link to the template's file, which must not change.
      const isShared = !existsSync(file) || statSync(file).nlink > 1;
      writeFileSync(isShared ? `${file}.new` : file, content, { flag: isShared ? 'w' : 'r+' });
      if (!isShared) continue;
      chownSync(`${file}.new`, uid, gid);
      renameSync(`${file}.new`, file);
    }
  }
}
