import type { Machine, MachineTypes } from './types/machine.ts';
import type { RaftOptions } from './types/options.ts';
import { proposeOwn } from './clients/propose.ts';
import type { RaftProcess } from './types/raft-process.ts';
import { start } from './state/start.ts';
import { step } from './step.ts';
import { TIMERS } from './types/timers.ts';
import { validateOptions } from './options/validate-options.ts';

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
