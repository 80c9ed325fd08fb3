import type { Micros } from '../../../../sim/index.ts';
import type { Usage } from '../process/instances.ts';

/**
 * The nanoseconds of CPU time that each unit takes on a small cloud server. They are fitted to 2,500 processes of two
 * packages: one whose tests open many sockets, and one whose tests compute and wait for timers.
 */
const NANOS = { process: 7e6, jump: 18, hostCall: 80, systemCall: 50_000, memoryByte: 0.1, event: 15_000 };

/**
 * Estimates the CPU time of a process in milliseconds, from counts that are the same on every machine. `events` are those of
 * the simulator. Code with few jumps, such as a cipher, can take three times as long.
 */
export function costOf({ jumps, hostCalls, systemCalls, memoryBytes }: Usage, events: number): number {
  const inGo = jumps * NANOS.jump + memoryBytes * NANOS.memoryByte;
  return (
    (NANOS.process +
      inGo +
      hostCalls * NANOS.hostCall +
      systemCalls * NANOS.systemCall +
      events * NANOS.event) /
    1e6
  );
}

/** The cost of a test binary beside that of its processes. V8 compiles it, and the first processes run unoptimized code. */
export const COST_OF_LOADING = 4000;

/** The cost of a process that Lockstep has had to stop. Its counts may depend on the machine's speed or stack size. */
export const COST_IF_STOPPED = 100;

/** The cost of a process that has reached the default limit of CPU time for one step. */
export const COST_OF_RUNAWAY = 10_000;

/** The cost at which a command without `--seeds` gives up one run of a test, unless this share of its timeout has passed. */
const LIMIT = { cost: 75_000, shareOfTimeout: 0.01 };

/** The cause that such a test is reported with. */
export const TOO_EXPENSIVE = 'one seed computes for too long; with --seeds, it runs to its end';

/** Whether to give a run up. A test that is well on its way to its timeout may be hanging, which must remain a failure. */
export function isTooExpensive(cost: number, elapsed: Micros, timeout: Micros): boolean {
  return cost > LIMIT.cost && elapsed < timeout * LIMIT.shareOfTimeout;
}
