import type nodeFs from 'node:fs';
import { promisify } from 'node:util';
import type { StreamHandle } from './stream-handle.ts';
import { nodeConstant } from './protocol/node-http2.ts';

const CHUNK_BYTES = 65_536;

/** Returns the bindings with which `respondWithFile` and `respondWithFD` send a file, on a program's `node:fs`. */
export function fileBindings(fs: typeof nodeFs): object {
  class FileHandle {
    /** Node sets this. */
    declare stream: { close(code: number): void };
    readonly #fd: number;
    /** Negative for the descriptor's own position. */
    #position: number;
    #left: number;

    constructor(fd: number, offset: number, length: number) {
      this.#fd = fd;
      this.#position = offset;
      this.#left = length < 0 ? Infinity : length;
    }

    /** Returns the next chunk, which is empty at the end. */
    async read(): Promise<Buffer> {
      const chunk = Buffer.alloc(Math.min(CHUNK_BYTES, this.#left));
      const { bytesRead } = await promisify(fs.read)(
        this.#fd,
        chunk,
        0,
        chunk.length,
        Math.max(-1, this.#position),
      );
      if (this.#position >= 0) this.#position += bytesRead;
      this.#left -= bytesRead;
      return chunk.subarray(0, bytesRead);
    }

    close(): Promise<void> {
      return promisify(fs.close)(this.#fd);
    }

    releaseFD(): void {}
  }

  class StreamPipe {
    /** Node sets this. It closes the file. */
    declare onunpipe: () => void;
    readonly source: FileHandle;
    readonly sink: StreamHandle;

    constructor(source: FileHandle, sink: StreamHandle) {
      this.source = source;
      this.sink = sink;
    }

    async start(): Promise<void> {
      const { source, sink } = this;
      try {
        for (
          let chunk = await source.read();
          chunk.length > 0 && !sink.isDestroyed;
          chunk = await source.read()
        )
          await new Promise<void>((resolve) => sink.write(chunk, resolve));
      } catch {
        source.stream.close(nodeConstant('NGHTTP2_INTERNAL_ERROR'));
      }
      sink.shutdown();
      this.onunpipe();
    }
  }

  return { fs: { FileHandle }, stream_pipe: { StreamPipe } };
}
