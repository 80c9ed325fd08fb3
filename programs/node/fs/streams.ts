import fs from 'node:fs';
import type { PathLike, ReadStream, WriteStream } from 'node:fs';
import { makeCallable } from '../internal/callable-class.ts';

type StreamClass<S> = new (path: PathLike, options?: object) => S;

/** The classes `fs.ReadStream` and `fs.WriteStream`. */
export interface FileStreams {
  readonly ReadStream: StreamClass<ReadStream>;
  readonly WriteStream: StreamClass<WriteStream>;
}

/** Node's file streams. `withCalls` adds the `fs` option, through which a stream does its work, to the options given. */
export function fileStreams(withCalls: (options: unknown) => object): FileStreams {
  const RealReadStream = Reflect.get(fs, 'ReadStream') as StreamClass<ReadStream>;
  const RealWriteStream = Reflect.get(fs, 'WriteStream') as StreamClass<WriteStream>;
  return {
    ReadStream: makeCallable(
      class ReadStream extends RealReadStream {
        constructor(path: PathLike, options?: unknown) {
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
