import { chownSync, existsSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** The size of a WAL segment, as set by `initdb --wal-segsize=1`. */
const SEGMENT_BYTES = 1 << 20;

/** The file that tells a standby where the timeline of a promoted server begins. */
const HISTORY = 'pg_wal/00000002.history';

/** Returns the path of a WAL segment within a data directory. */
function segmentFile(timeline: number, segment: number): string {
  const parts = [timeline, Math.floor(segment / 4096), segment % 4096];
  return join('pg_wal', parts.map((part) => part.toString(16).toUpperCase().padStart(8, '0')).join(''));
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
  /** The log sequence number of position 0; 0 until a primary has a server. */
  private start = 0;
  /** The content of each segment, by path. */
  private readonly segments = new Map<string, Buffer>();
  /** The position at which a promoted standby has begun the second timeline, and its history file. */
  private fork: { readonly position: number; readonly history: string } | null = null;

  begin(lsn: number): void {
    this.start = lsn;
  }

  /** Continues with the log of the promoted server in `folder`, and drops what that server has not replayed. */
  switchTimeline(folder: string): void {
    const history = readFileSync(join(folder, HISTORY), 'utf8');
    const [high = 0, low = 0] = (history.split('\t')[1] ?? '').split('/').map((part) => parseInt(part, 16));
    const lsn = high * 2 ** 32 + low;
    this.start ||= lsn;
    this.end = lsn - this.start;
    this.fork = { position: this.end, history };
  }

  /** Archives the log of the server in `folder` up to the given log sequence number. */
  extend(folder: string, lsn: number): void {
    for (const segment of segmentsOf(this.start + this.end, lsn)) {
      const name = segmentFile(this.fork === null ? 1 : 2, segment);
      this.segments.set(name, readFileSync(join(folder, name)));
    }
    this.end = Math.max(this.end, lsn - this.start);
  }

  /** Extends the log of the server in `folder` from position `from` to exactly position `to`. */
  copyTo(folder: string, from: number, to: number, staysOnOldTimeline = false): void {
    const fork = staysOnOldTimeline ? null : this.fork;
    this.copySegments(folder, 1, from, Math.min(to, fork?.position ?? to));
    if (fork === null || to <= fork.position) return;
    const isFirst = !existsSync(join(folder, HISTORY));
    this.copySegments(folder, 2, isFirst ? fork.position : from, to);
    if (!isFirst) return;
    const { uid, gid } = statSync(folder);
    writeFileSync(join(folder, HISTORY), fork.history);
    chownSync(join(folder, HISTORY), uid, gid);
  }

  private copySegments(folder: string, timeline: number, from: number, to: number): void {
    const { uid, gid } = statSync(folder);
    for (const segment of segmentsOf(this.start + from, this.start + to)) {
      const content = Buffer.alloc(SEGMENT_BYTES);
      const name = segmentFile(timeline, segment);
      this.segments.get(name)?.copy(content, 0, 0, this.start + to - segment * SEGMENT_BYTES);
      const file = join(folder, name);
      // The file may be a hard link to the template's file, which must not change.
      const isShared = !existsSync(file) || statSync(file).nlink > 1;
      writeFileSync(isShared ? `${file}.new` : file, content, { flag: isShared ? 'w' : 'r+' });
      if (!isShared) continue;
      chownSync(`${file}.new`, uid, gid);
      renameSync(`${file}.new`, file);
    }
  }
}
