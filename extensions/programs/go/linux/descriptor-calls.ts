import type { Calls, Result } from './call.ts';
import { O } from './description.ts';
import { ERRNO } from './errno.ts';
import { recordLockCall } from './files/lock-calls.ts';
import type { LinuxProcess } from './linux-process.ts';
import { PipeEnd } from './pipe.ts';

/** The commands of `fcntl`, apart from those for locks. */
const F = {
  DUPFD: 0,
  GETFD: 1,
  SETFD: 2,
  GETFL: 3,
  SETFL: 4,
  DUPFD_CLOEXEC: 1030,
  SETPIPE_SZ: 1031,
} as const;
const CHANGEABLE_FLAGS = O.APPEND | O.NONBLOCK;
const FD_CLOEXEC = 1;

/** The requests of `ioctl` with which programs find out whether a file is a terminal: TCGETS, TIOCGPGRP and TIOCGWINSZ. */
const TERMINAL_QUERIES = [0x5401, 0x540f, 0x5413];

/** The system calls for descriptors of any kind. */
export function descriptorCalls(process: LinuxProcess): Calls {
  const { descriptors, memory } = process;
  const read = (descriptor: number, fill: (read: (into: Buffer) => number) => number): Result => {
    const file = descriptors.get(descriptor);
    return file.isReadable ? file.transfer('read', () => fill((into) => file.read(into))) : ERRNO.EBADF;
  };
  const write = (descriptor: number, bytes: () => Buffer): Result => {
    const file = descriptors.get(descriptor);
    return file.isWritable ? file.transfer('change', () => file.write(bytes())) : ERRNO.EBADF;
  };
  return {
    read: (descriptor, into, size) => read(descriptor, (fill) => fill(memory.slice(into, size))),
    readv: (descriptor, vectors, count) => read(descriptor, (fill) => memory.scatter(vectors, count, fill)),
    write: (descriptor, from, size) => write(descriptor, () => memory.slice(from, size)),
    writev: (descriptor, vectors, count) =>
      write(descriptor, () => Buffer.concat(memory.vectors(vectors, count))),
    close: (descriptor) => descriptors.close(descriptor),
    dup: (descriptor) => descriptors.add(descriptors.get(descriptor)),
    dup3(descriptor, target) {
      const file = descriptors.get(descriptor);
      if (descriptor === target) return ERRNO.EINVAL;
      if (target < 0) return ERRNO.EBADF;
      if (descriptors.has(target)) descriptors.close(target);
      return descriptors.add(file, target);
    },
    pipe2(into, flags) {
      for (const [at, end] of PipeEnd.pair(flags & O.NONBLOCK).entries())
        memory.setInt32(into + 4 * at, descriptors.add(end));
      return 0;
    },
    ioctl(descriptor, request) {
      descriptors.get(descriptor);
      if (TERMINAL_QUERIES.includes(request)) return ERRNO.ENOTTY;
      return process.unsimulated(`the ioctl request 0x${request.toString(16)}`, ERRNO.ENOTTY);
    },
    fcntl(descriptor, command, argument) {
      const file = descriptors.get(descriptor);
      switch (command) {
        case F.DUPFD:
        case F.DUPFD_CLOEXEC:
          return descriptors.add(file, argument);
        // Go sets this flag everywhere, and it has no effect without exec.
        case F.GETFD:
          return FD_CLOEXEC;
        case F.SETFD:
          return 0;
        case F.GETFL:
          return file.flags;
        case F.SETFL:
          file.flags = (file.flags & ~CHANGEABLE_FLAGS) | (argument & CHANGEABLE_FLAGS);
          return 0;
        // Linux gives this to a process that may not have larger pipes. Go asks for one before it tries `splice`.
        case F.SETPIPE_SZ:
          return ERRNO.EPERM;
        default:
          return (
            recordLockCall(process, file, command, argument) ??
            process.unsimulated(`the fcntl command ${command}`, ERRNO.EINVAL)
          );
      }
    },
  };
}
