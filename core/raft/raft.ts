import type { Machine, MachineTypes } from './machine.ts';
import type { RaftOptions } from './options.ts';
import { proposeOwn } from './propose.ts';
import type { RaftProcess } from './raft-process.ts';
import { start } from './start.ts';
import { step } from './step.ts';
import { TIMERS } from './timers.ts';
import { validateOptions } from './validate-options.ts';

/**
 * Creates a Raft member that replicates `machine`, as a pure state machine that the simulator can run. A step throws an
 * {@link InvariantViolation} if an internal invariant fails.
 *
 * ```ts
 * const process = raft(RAFT_DEFAULTS, keyValueMachine);
 * ```
 *
 * @throws {RangeError} if the options are invalid
 */
export function raft<M extends MachineTypes>(options: RaftOptions, machine: Machine<M>): RaftProcess<M> {
  validateOptions(options);
  return {
    timers: TIMERS,
    start: (self, disk, incarnation, now, out) => start(options, machine, self, disk, incarnation, now, out),
    step,
    propose: proposeOwn,
  };
}
