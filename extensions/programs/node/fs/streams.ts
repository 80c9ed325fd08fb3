import fs from 'node:fs';
import type { PathLike, ReadStream, WriteStream } from 'node:fs';
import { makeCallable } from '../internal/callable-class.ts';
import { reportKernelFile } from './kernel-files.ts';

type StreamClass<S> = new (path: PathLike, options?: object) => S;

/** The classes `fs.ReadStream` and `fs.WriteStream`. */
export interface FileStreams {
  readonly ReadStream: StreamClass<ReadStream>;
  readonly WriteStream: StreamClass<WriteStream>;
}

/**
 * Creates subclasses of Node's file streams. `withCalls` extends a stream's options with the `fs` option,
 * through which the stream does all its I/O.
 */
export function fileStreams(withCalls: (options: unknown) => object): FileStreams {
  const RealReadStream = Reflect.get(fs, 'ReadStream') as StreamClass<ReadStream>;
  const RealWriteStream = Reflect.get(fs, 'WriteStream') as StreamClass<WriteStream>;
  return {
    ReadStream: makeCallable(
      class ReadStream extends RealReadStream {
        constructor(path: PathLike, options?: unknown) {
          // The file is opened later, when the caller is unknown.
          reportKernelFile(path);
          super(path, withCalls(options));
        }
      },
    ),
    WriteStream: makeCallable(
      class WriteStream extends RealWriteStream {
        constructor(path: PathLike, options?: unknown) {
          super(path, withCalls(options));
        }
      },
    ),
  };
}
