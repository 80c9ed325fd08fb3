import type { fsync, write } from 'node:fs';
import type { Imports } from './instances.ts';

/** The simulated functions of `node:fs` that {@link fileImports} calls. */
export interface FileFunctions {
  readonly write: typeof write;
  readonly fsync: typeof fsync;
}

/**
 * The host functions of `overlay/syscall/files.go`, which describes the calling convention. `memory` returns a view
 * of the program's memory, and `finish` resumes the program with the handle of a call that has ended.
 */
export function fileImports(
  fs: FileFunctions,
  memory: (pointer: number, size: number) => Buffer,
  finish: (handle: number) => void,
): Imports[string] {
  let lastHandle = 0;
  /** The count or the error code of the call that has ended last. */
  let result: number | string = 0;
  const start = (
    call: (done: (error: NodeJS.ErrnoException | null, count?: number) => void) => void,
  ): number => {
    lastHandle += 1;
    const handle = lastHandle;
    call((error, count = 0) => {
      result = error === null ? count : (error.code ?? 'EIO');
      finish(handle);
    });
    return handle;
  };
  return {
    write: (descriptor, pointer, size, offset) =>
      start((done) => fs.write(descriptor, Buffer.from(memory(pointer, size)), 0, size, offset, done)),
    sync: (descriptor) => start((done) => fs.fsync(descriptor, done)),
    result: (pointer, size) => (typeof result === 'number' ? result : -memory(pointer, size).write(result)),
  };
}
