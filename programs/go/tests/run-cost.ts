import type { Usage } from '../process/instances.ts';

/** The nanoseconds of CPU time that each unit takes, roughly, on a small cloud server. */
const NANOS = { process: 6e6, jump: 12, hostCall: 400, memoryByte: 0.2, event: 50_000 };

/**
 * Estimates the CPU time of a process in milliseconds, from counts that are the same on every machine. `events` are those of
 * the simulator.
 */
export function costOf({ jumps, hostCalls, memoryBytes }: Usage, events: number): number {
  const inGo = jumps * NANOS.jump + memoryBytes * NANOS.memoryByte;
  return (NANOS.process + inGo + hostCalls * NANOS.hostCall + events * NANOS.event) / 1e6;
}

/** The cost of a process that Lockstep has had to stop. Its counts may depend on the machine's speed or stack size. */
export const COST_IF_STOPPED = 100;
