import type { Result } from '../call.ts';
import type { Description } from '../description.ts';
import { ERRNO } from '../errno.ts';
import type { LinuxProcess } from '../linux-process.ts';
import { DiskFile } from './disk-file.ts';
import type { Lock } from './locks.ts';

const FLOCK_MODES: Readonly<Record<number, Lock['mode']>> = { 1: 'shared', 2: 'exclusive', 8: 'none' };
const LOCK_NB = 4;

/** The values of `l_type`, in order. */
const RECORD_MODES = ['shared', 'exclusive', 'none'] as const;

/** The commands of `fcntl` for locks. Those from 36 are for locks of an open file, and the others for POSIX locks. */
const RECORD_COMMANDS: Readonly<Record<number, 'test' | 'try' | 'wait'>> = {
  5: 'test',
  6: 'try',
  7: 'wait',
  36: 'test',
  37: 'try',
  38: 'wait',
};
const FIRST_OPEN_FILE_COMMAND = 36;

/** Implements `flock`. */
export function flock(process: LinuxProcess, file: Description, operation: number): Result {
  const mode = FLOCK_MODES[operation & ~LOCK_NB];
  if (mode === undefined) return ERRNO.EINVAL;
  if (!(file instanceof DiskFile))
    return process.unsimulated('a lock on a socket, pipe or device', ERRNO.EINVAL);
  const wanted = { node: file.node, family: 'flock', owner: file, mode, start: 0, end: Infinity } as const;
  // A conversion is not atomic: the old lock is gone even if the new one cannot be taken.
  if (process.locks.conflictOf(wanted) !== undefined) process.locks.set({ ...wanted, mode: 'none' }, false);
  return process.locks.set(wanted, (operation & LOCK_NB) === 0);
}

/** Implements the commands of `fcntl` that take a `struct flock`. Returns null for any other command. */
export function recordLockCall(
  process: LinuxProcess,
  file: Description,
  command: number,
  struct: number,
): Result | null {
  const action = RECORD_COMMANDS[command];
  if (action === undefined) return null;
  if (!(file instanceof DiskFile)) {
    if (action !== 'test') return process.unsimulated('a lock on a socket, pipe or device', ERRNO.EINVAL);
    // Programs test standard input to find out whether the kernel has these locks.
    process.memory.bytes.writeInt16LE(RECORD_MODES.indexOf('none'), struct);
    return 0;
  }
  const { memory, locks } = process;
  const mode = RECORD_MODES[memory.bytes.readInt16LE(struct)];
  const base = [0, file.position, file.size][memory.bytes.readInt16LE(struct + 2)];
  if (mode === undefined || base === undefined) return ERRNO.EINVAL;
  const [from, length] = [base + memory.int64(struct + 8), memory.int64(struct + 16)];
  const [start, end] = length < 0 ? [from + length, from] : [from, length === 0 ? Infinity : from + length];
  if (start < 0) return ERRNO.EINVAL;
  const owner = command >= FIRST_OPEN_FILE_COMMAND ? file : process;
  const wanted = { node: file.node, family: 'record', owner, mode, start, end } as const;

  if (action !== 'test') {
    const isAllowed = mode === 'none' || (mode === 'shared' ? file.isReadable : file.isWritable);
    return isAllowed ? locks.set(wanted, action === 'wait') : ERRNO.EBADF;
  }
  const found = locks.conflictOf(wanted);
  if (found !== undefined) {
    memory.setStruct(struct, [0, found.start, found.end === Infinity ? 0 : found.end - found.start]);
    memory.setInt32(struct + 24, found.owner === process ? process.running.process.pid : -1);
  }
  memory.bytes.writeInt16LE(RECORD_MODES.indexOf(found?.mode ?? 'none'), struct);
  return 0;
}
