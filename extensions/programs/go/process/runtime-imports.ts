import { START_OF_RUN } from '../../../../sim/format/text/run-times.ts';
import { MILLISECOND } from '../../../../sim/index.ts';
import type { Micros } from '../../../../sim/index.ts';
import { seededBytes } from '../../node/crypto/seeded-bytes.ts';
import type { Kernel } from '../../runtime/kernel.ts';
import type { Timer } from '../../runtime/timer-queue.ts';
import type { GoMemory } from '../linux/memory.ts';
import type { Imports } from './instances.ts';

/** What Go's runtime needs of its process. */
export interface RuntimeOwner {
  exit(code: number): void;
  print(bytes: Buffer): void;
  timerFired(): void;
  minTimerDelay(): Micros;
  /** The time while the program runs only to list its goroutines, which must not affect its clock; otherwise null. */
  inspectedAt(): Micros | null;
}

const NANOS_PER_SECOND = 1e9;

/**
 * The functions that Go's runtime imports from the module `gojs`. Each takes the stack pointer: its arguments begin 8
 * bytes above that, and its results follow them.
 */
export function runtimeImports(kernel: Kernel, memory: GoMemory, owner: RuntimeOwner): Imports[string] {
  const timers = new Map<number, Timer>();
  let lastTimer = 0;
  let lastNanos = 0;
  // As on a real machine, no two readings are equal. Programs use them as ids, and divide by their difference.
  const nanos = (): number => {
    const inspectedAt = owner.inspectedAt();
    if (inspectedAt !== null) return Math.max(lastNanos, inspectedAt * 1000);
    return (lastNanos = Math.max(lastNanos + 1, kernel.read() * 1000));
  };
  const withArguments =
    (call: (first: number) => void) =>
    (stackPointer = 0): void =>
      call((stackPointer >>> 0) + 8);
  return {
    'runtime.wasmExit': withArguments((at) => owner.exit(memory.int32(at))),
    'runtime.wasmWrite': withArguments((at) =>
      owner.print(memory.slice(memory.int64(at + 8), memory.int32(at + 16))),
    ),
    // The views of `GoMemory` renew themselves.
    'runtime.resetMemoryDataView': () => undefined,
    'runtime.nanotime1': withArguments((at) => memory.setInt64(at, nanos())),
    'runtime.walltime': withArguments((at) => {
      const now = nanos();
      const seconds = Math.floor(now / NANOS_PER_SECOND);
      memory.setInt64(at, START_OF_RUN / 1000 + seconds);
      memory.setInt32(at + 8, now - seconds * NANOS_PER_SECOND);
    }),
    'runtime.scheduleTimeoutEvent': withArguments((at) => {
      lastTimer += 1;
      // The extra microsecond covers the nanoseconds that readings have added to the clock.
      const delay = Math.max(memory.int64(at) * MILLISECOND + 1, owner.minTimerDelay());
      timers.set(
        lastTimer,
        kernel.after(delay, () => owner.timerFired()),
      );
      memory.setInt32(at + 8, lastTimer);
    }),
    'runtime.clearTimeoutEvent': withArguments((at) => {
      const timer = timers.get(memory.int32(at));
      if (timer !== undefined) timer.callback = null;
      timers.delete(memory.int32(at));
    }),
    'runtime.getRandomData': withArguments((at) => {
      const into = memory.slice(memory.int64(at), memory.int64(at + 8));
      seededBytes(into.length).copy(into);
    }),
  };
}
