import { Readable } from 'node:stream';

/** Max unread bytes before backpressure pauses the connection. */
const MAX_UNREAD = 65_536;

/** The connection that a body arrives on. */
export interface BodySource {
  /** Resumes reading from the connection, once the reader has room for more data. */
  resume(): void;
  /** Abandons the rest of the body. */
  close(): void;
}

/** The consumer of a body. */
interface BodyReader {
  /**
   * Handles a chunk of the body. Returns whether there is room for more; if not, the reader calls
   * {@link BodySource.resume} later.
   */
  received(chunk: Buffer): boolean;
  ended(): void;
  failed(error: unknown): void;
}

/**
 * The body of a response while it arrives: it can be read once.
 *
 * The connection calls `add`, and then `end` or `fail`. The consumer calls one of `whole`, `stream` and
 * `discard`, at any time. Nothing here prevents a second such call, which would replace the first reader.
 */
export class ResponseBody {
  private readonly source: BodySource;
  /** The chunks that arrive before there is a reader. Afterwards, it and `bufferedBytes` are unused. */
  private chunks: Buffer[] = [];
  private bufferedBytes = 0;
  /** Bytes received so far. */
  bytes = 0;
  private state: 'arriving' | 'whole' | 'failed' = 'arriving';
  /** Why the body has failed, or null. */
  error: unknown = null;
  /** Observes each chunk as it arrives. */
  onChunk: ((chunk: Buffer) => void) | null = null;
  private reader: BodyReader | null = null;

  constructor(source: BodySource) {
    this.source = source;
  }

  /** Adds a received chunk. Returns whether there is room for more. */
  add(chunk: Buffer): boolean {
    this.bytes += chunk.length;
    this.onChunk?.(chunk);
    if (this.reader !== null) return this.reader.received(chunk);
    this.chunks.push(chunk);
    this.bufferedBytes += chunk.length;
    return this.bufferedBytes < MAX_UNREAD;
  }

  end(): void {
    this.state = 'whole';
    this.reader?.ended();
  }

  fail(error: unknown): void {
    if (this.state !== 'arriving') return;
    this.state = 'failed';
    this.error = error;
    this.reader?.failed(error);
  }

  /** Reads the whole body. */
  whole(): Promise<Buffer> {
    return new Promise((resolve, reject) => {
      const parts: Buffer[] = [];
      this.read({
        received: (chunk) => parts.push(chunk) > 0,
        ended: () => resolve(parts.length === 1 && parts[0] !== undefined ? parts[0] : Buffer.concat(parts)),
        failed: reject,
      });
    });
  }

  /** Reads the body as a stream. */
  stream(): Readable {
    let isOver = false;
    const stream = new Readable({
      read: () => this.source.resume(),
      destroy: (error, done) => {
        if (!isOver) this.source.close();
        done(error);
      },
    });
    this.read({
      received: (chunk) => stream.push(chunk),
      ended: () => {
        isOver = true;
        stream.push(null);
      },
      failed: (error) => {
        isOver = true;
        stream.destroy(error as Error);
      },
    });
    return stream;
  }

  /** Drains the body, so that the connection can be reused. */
  discard(): void {
    this.read({ received: () => true, ended() {}, failed() {} });
  }

  private read(reader: BodyReader): void {
    const { chunks, state } = this;
    this.reader = reader;
    this.chunks = [];
    for (const chunk of chunks) reader.received(chunk);
    if (state === 'whole') reader.ended();
    else if (state === 'failed') reader.failed(this.error);
    else this.source.resume();
  }
}
