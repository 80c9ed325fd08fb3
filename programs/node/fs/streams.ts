import fs from 'node:fs';
import type { PathLike, ReadStream, WriteStream } from 'node:fs';
import { makeCallable } from '../internal/callable-class.ts';
import { optionsOf } from './arguments.ts';
import { FileHandle, callsOn } from './file-handle.ts';

type StreamClass<S> = new (path: PathLike, options?: object) => S;

/** Node's file streams, with the `fs` option defaulting to the program's own `fs`. */
export function streamsFor(own: object): {
  readonly ReadStream: StreamClass<ReadStream>;
  readonly WriteStream: StreamClass<WriteStream>;
} {
  const withCalls = (given: unknown): object => {
    const options = optionsOf(given) as { readonly fd?: unknown };
    const { fd } = options;
    return fd instanceof FileHandle ? { ...options, fd: fd.fd, fs: callsOn(fd) } : { fs: own, ...options };
  };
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
