import type { Finding, Monitor, ProcessTypes, WorldView } from '../../../../../sim/index.ts';
import { recordedObligations } from '../../../../programs/properties/audit/node-obligations.ts';
import { refusalDoubts, refusalMonitor } from '../../../../programs/properties/caught-refusals.ts';
import type { RunningProgram } from '../../../../programs/runtime/running-program.ts';

/**
 * Collects what leaves any run of programs incomplete, such as a request that contradicts the contract of a mock, or a
 * missing addon.
 */
export class RunDoubts {
  private readonly refusals = new Map<string, Finding>();

  monitor(view: WorldView<ProcessTypes>): Monitor<ProcessTypes> {
    return refusalMonitor(view, this.refusals);
  }

  /** One sentence for each doubt so far. `program` is any program of the world. */
  sentences(program: RunningProgram): readonly string[] {
    return [...recordedObligations(program), ...refusalDoubts([...this.refusals.values()])].flatMap(
      ({ id, isMet, isWarning, reason, remedy = '' }) =>
        isMet || isWarning === true ? [] : `${id} is not checked, ${reason}. ${remedy}`.trim(),
    );
  }
}
