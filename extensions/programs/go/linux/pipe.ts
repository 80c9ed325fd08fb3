import { ByteQueue } from './byte-queue.ts';
import { Description, O } from './description.ts';
import { ERRNO } from './errno.ts';

const CAPACITY = 65_536;
/** A write of up to `PIPE_BUF` bytes is atomic. */
const ATOMIC_BYTES = 4096;

/** One end of a pipe. */
export class PipeEnd extends Description {
  readonly type = 'pipe';
  private readonly queue: ByteQueue;
  /** Null once the other end is closed. */
  private other: PipeEnd | null = null;

  private constructor(flags: number, queue: ByteQueue) {
    super(flags);
    this.queue = queue;
  }

  /** Creates a pipe, and returns its ends for reading and for writing. */
  static pair(flags: number): readonly [PipeEnd, PipeEnd] {
    const queue = new ByteQueue();
    const ends = [new PipeEnd(flags | O.RDONLY, queue), new PipeEnd(flags | O.WRONLY, queue)] as const;
    [ends[0].other, ends[1].other] = [ends[1], ends[0]];
    return ends;
  }

  read(into: Buffer): number {
    if (this.queue.length === 0 && into.length > 0) return this.other === null ? 0 : ERRNO.EAGAIN;
    const count = this.queue.take(into);
    this.other?.notify('write');
    return count;
  }

  write(bytes: Buffer): number {
    if (bytes.length === 0) return 0;
    if (this.other === null) return ERRNO.EPIPE;
    const count = Math.min(bytes.length, CAPACITY - this.queue.length);
    if (count === 0 || (count < bytes.length && bytes.length <= ATOMIC_BYTES)) return ERRNO.EAGAIN;
    this.queue.push(Buffer.from(bytes.subarray(0, count)));
    this.other.notify('read');
    return count;
  }

  protected close(): void {
    if (this.other === null) return;
    this.other.other = null;
    this.other.notify('read', 'write');
  }
}
