import { START_OF_RUN } from '../../../../sim/format/text/run-times.ts';
import { SECOND } from '../../../../sim/index.ts';
import { seededBytes } from '../../node/crypto/seeded-bytes.ts';
import { USER_ID } from '../../node/process/process-users.ts';
import type { Calls } from './call.ts';
import { MAX_DESCRIPTORS } from './descriptors.ts';
import { ERRNO } from './errno.ts';
import type { LinuxProcess } from './linux-process.ts';

/** The memory of the simulated machine, as `os.totalmem()` reports it to Node programs. */
const MEMORY_BYTES = 2 * 2 ** 30;
const RLIMIT_NOFILE = 7;
const UNLIMITED = -1;
/** The clocks that count from 1970: CLOCK_REALTIME and CLOCK_REALTIME_COARSE. */
const WALL_CLOCKS = [0, 5];
/** The clocks for the CPU time of a process and of a thread. Code takes no virtual time. */
const CPU_CLOCKS = [2, 3];
const MAX_SIGNAL = 64;
/** The most processors in a mask, whose bits must fit into a number. */
const MAX_MASK_BITS = 52;
/** The size of each name in `struct utsname`. */
const NAME_BYTES = 65;

/** The system calls about a process and its machine. */
export function processCalls(process: LinuxProcess): Calls {
  const { memory, running, signals } = process;
  const { kernel, files } = running;
  const { pid } = running.process;
  const user = (): number => USER_ID;
  const kill = (target: number, signal: number): number => {
    if (signal < 0 || signal > MAX_SIGNAL) return ERRNO.EINVAL;
    if (target !== pid && target !== 0) return ERRNO.ESRCH;
    signals.raise(signal);
    return 0;
  };
  const limit = (resource: number, wanted: number, into: number): number => {
    const value = resource === RLIMIT_NOFILE ? MAX_DESCRIPTORS : UNLIMITED;
    if (wanted !== 0 && memory.int64(wanted) !== value)
      return process.unsimulated(`a change of the resource limit ${resource}`, ERRNO.EPERM);
    return into === 0 ? 0 : memory.setStruct(into, [value, value]);
  };
  /** Writes seconds, and their fraction in units of which a microsecond has `scale`. */
  const setTime = (into: number, micros: number, scale: number): 0 =>
    memory.setStruct(into, [Math.floor(micros / SECOND), (micros % SECOND) * scale]);
  const wallClock = (): number => START_OF_RUN * 1000 + kernel.read();
  return {
    getpid: () => pid,
    gettid: () => pid,
    getpgid: () => pid,
    getppid: () => 1,
    getuid: user,
    geteuid: user,
    getgid: user,
    getegid: user,
    getgroups: () => 0,
    capget: (_header, into) => memory.setStruct(into, [], 24),
    kill,
    tgkill: (target, _thread, signal) => kill(target, signal),
    umask(mask) {
      const before = files.umask;
      files.umask = mask & 0o777;
      return before;
    },
    uname(into) {
      const names = memory.slice(into, 6 * NAME_BYTES).fill(0);
      for (const [at, name] of ['Linux', running.name, '6.1.0', '#1', 'aarch64', '(none)'].entries())
        names.write(name, at * NAME_BYTES, NAME_BYTES - 1);
      return 0;
    },
    sysinfo(into) {
      const uptime = Math.floor((kernel.now - kernel.startedAt) / SECOND);
      memory.setStruct(into, [uptime, 0, 0, 0, MEMORY_BYTES, MEMORY_BYTES / 2], 112);
      // The unit of the sizes is one byte.
      memory.setInt32(into + 104, 1);
      return 0;
    },
    getrusage: (_who, into) => memory.setStruct(into, [], 144),
    getrlimit: (resource, into) => limit(resource, 0, into),
    setrlimit: (resource, wanted) => limit(resource, wanted, 0),
    prlimit64: (_pid, resource, wanted, into) => limit(resource, wanted, into),
    sched_getaffinity: (_pid, size, into) =>
      memory.setStruct(into, [2 ** Math.min(process.processors, MAX_MASK_BITS) - 1], size) + 8,
    getrandom: (into, size) => seededBytes(size).copy(memory.slice(into, size)),
    gettimeofday: (into) => setTime(into, wallClock(), 1),
    clock_gettime: (clock, into) =>
      setTime(
        into,
        WALL_CLOCKS.includes(clock) ? wallClock() : CPU_CLOCKS.includes(clock) ? 0 : kernel.read(),
        1000,
      ),
    nanosleep: (time) => (done) =>
      void kernel.after(memory.int64(time) * SECOND + memory.int64(time + 8) / 1000, () => done(0)),
  };
}
