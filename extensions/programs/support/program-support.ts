import { ASSERTIONS_HOLD } from '../properties/assertions.ts';
import { earlyRestarts } from '../properties/early-restarts.ts';
import { programObserver } from '../properties/program-observer.ts';
import { PROGRAMS_RESTART } from '../properties/programs-restart.ts';
import { SURVIVES_BLACKHOLE } from '../properties/silent-connections.ts';
import { causesOfDifference } from './first-difference.ts';
import { currentInputsOfPrograms, inputsOfPrograms } from './program-input-digests.ts';
import type { ProgramSupport } from '../../../platform/programs/program-support.ts';
import { programLabels } from '../runtime/labels/labels.ts';
import { loadPrograms } from '../runtime/load-programs.ts';
import { programOf } from '../runtime/program-states.ts';

/** The support for programs that every user's system gets. */
export const PROGRAMS: ProgramSupport = {
  load: loadPrograms,
  labels: programLabels,
  observers: (isHandWritten) => [programObserver(), ...(isHandWritten ? [earlyRestarts()] : [])],
  // A scenario that lists its faults may deliberately silence no connection.
  optionalProperties: (listsFaults) => [
    ASSERTIONS_HOLD,
    PROGRAMS_RESTART,
    ...(listsFaults ? [SURVIVES_BLACKHOLE] : []),
  ],
  inputsOf: inputsOfPrograms,
  currentInputsOf: currentInputsOfPrograms,
  causesOfDifference,
  measure: async (...input) => (await import('./measured-programs.ts')).measurePrograms(...input),
  goroutinesOf: (state, now) => programOf(state)?.goroutines?.(now, 'stacks'),
};
