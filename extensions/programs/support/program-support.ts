import { ASSERTIONS_HOLD } from '../properties/assertions.ts';
import { earlyRestarts } from '../properties/early-restarts.ts';
import { programObserver } from '../properties/program-observer.ts';
import { PROGRAMS_RESTART } from '../properties/programs-restart.ts';
import { SURVIVES_BLACKHOLE } from '../properties/silent-connections.ts';
import type { ProgramSupport } from '../../../runner/backend/loaded-system.ts';
import { causesOfDifference } from './first-difference.ts';
import { currentInputsOfPrograms, inputsOfPrograms } from './program-input-digests.ts';

/** The support for programs that every user's system gets. */
export const PROGRAM_SUPPORT: ProgramSupport = {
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
};
