import { boundaryFailure } from './boundary-failure.ts';
import { nameOfCall } from './call-names.ts';
import type { Calls, Result } from './call.ts';
import { descriptorCalls } from './descriptor-calls.ts';
import type { Readiness } from './description.ts';
import { ASSERTIONS_DEVICE, Device, takesAssertions } from './devices.ts';
import { ERRNO, errnoOf } from './errno.ts';
import { DiskFile } from './files/disk-file.ts';
import { fileCalls } from './files/file-calls.ts';
import { pathCalls } from './files/path-calls.ts';
import type { LinuxProcess } from './linux-process.ts';
import { processCalls } from './process-calls.ts';
import { nameImports } from './sockets/names.ts';
import { socketCalls } from './sockets/socket-calls.ts';

/** What system calls tell their process. A goroutine and a poll descriptor are addresses in its memory. */
export interface CallEvents {
  /** Returns a function to call when the call ends, if that is in a later step; or null. */
  callBegins(): (() => void) | null;
  callEnded(goroutine: number): void;
  ready(pollDescriptor: number, readiness: Readiness): void;
}

/** Go tries these calls first, and uses older ones if the kernel or the file does not support them. */
const WITH_FALLBACK: Calls = {
  splice: () => ERRNO.EINVAL,
  copy_file_range: () => ERRNO.ENOSYS,
  faccessat2: () => ERRNO.ENOSYS,
  pidfd_open: () => ERRNO.ENOSYS,
};

/** The functions that a program imports from the module `linux`. `overlay/runtime/calls.go` has their contract. */
export function linuxImports(
  process: LinuxProcess,
  events: CallEvents,
): Readonly<Record<string, (...values: number[]) => number | void>> {
  const { memory, descriptors, signals } = process;
  const onDescriptors: Calls = { ...descriptorCalls(process), ...fileCalls(process) };
  const calls: Calls = {
    ...WITH_FALLBACK,
    ...onDescriptors,
    ...pathCalls(process),
    ...socketCalls(process),
    ...processCalls(process),
  };
  const attempt = (name: string, argument: (at: number) => number): Result => {
    const call = calls[name];
    if (call === undefined) return process.unsimulated(`the system call ${name}`, ERRNO.ENOSYS);
    try {
      return call(argument(1), argument(2), argument(3), argument(4), argument(5), argument(6));
    } catch (error) {
      return errnoOf(error);
    }
  };
  const start = (frame: number): Result => {
    const name = nameOfCall(memory.int64(frame));
    const argument = (at: number): number => memory.int64(frame + 8 * at);
    const result = attempt(name, argument);
    if (typeof result !== 'number' || result >= 0 || !(name in onDescriptors)) return result;
    // After any error, the SDK discards all assertions.
    if (descriptors.has(argument(1)) && takesAssertions(descriptors.get(argument(1))))
      boundaryFailure(`${name} on ${ASSERTIONS_DEVICE} gives the errno ${-result}`);
    return result;
  };
  return {
    ...nameImports(process),
    call(signedFrame, goroutine) {
      const frame = signedFrame >>> 0;
      const atEnd = events.callBegins();
      const result = start(frame);
      if (typeof result === 'number') {
        memory.setInt64(frame, result);
        return 0;
      }
      result((last) => {
        // The memory of a process that has ended may already belong to another.
        if (process.running.hasTerminated) return;
        atEnd?.();
        memory.setInt64(frame, last);
        events.callEnded(goroutine >>> 0);
      });
      return 1;
    },
    watch(descriptor, pollDescriptor) {
      if (!descriptors.has(descriptor)) return -ERRNO.EBADF;
      const description = descriptors.get(descriptor);
      // As with epoll, a file that is always ready cannot be watched.
      if (description instanceof DiskFile || description instanceof Device) return -ERRNO.EPERM;
      if (pollDescriptor !== 0 && description.watchers.has(descriptor)) return -ERRNO.EEXIST;
      if (pollDescriptor === 0) description.watchers.delete(descriptor);
      else description.watch(descriptor, (readiness) => events.ready(pollDescriptor >>> 0, readiness));
      return 0;
    },
    setSignal: (signal, disposition) => signals.setDisposition(signal, disposition),
  };
}
