import type { Finding, Monitor, ProcessTypes, WorldView } from '../../../../../sim/index.ts';
import { doubt } from '../../../../../sim/checks/property/obligations.ts';
import { assertionNote } from '../../../../programs/node/assert/assertion-notes.ts';
import { UNEVALUATED } from '../../../../programs/properties/assertions.ts';
import { recordedObligations } from '../../../../programs/properties/audit/node-obligations.ts';
import { refusalDoubts, refusalMonitor } from '../../../../programs/properties/caught-refusals.ts';
import type { RunningProgram } from '../../../../programs/runtime/running-program.ts';

/**
 * Collects what leaves any run of programs incomplete, such as a request that contradicts the contract of a mock, or a
 * missing addon.
 */
export class RunDoubts {
  private readonly refusals = new Map<string, Finding>();
  /** The kind of value that is the condition of an assertion, by its description, if it is always truthy. */
  private readonly unevaluated = new Map<string, string>();

  monitor(view: WorldView<ProcessTypes>): Monitor<ProcessTypes> {
    return {
      parts: [refusalMonitor(view, this.refusals)],
      onNote: (_node, observed) => {
        const note = assertionNote(observed);
        if (note?.kind === 'always' && note.unevaluated !== undefined)
          this.unevaluated.set(note.sentence, note.unevaluated);
      },
    };
  }

  /** One sentence for each doubt so far. `program` is any program of the world. */
  sentences(program: RunningProgram): readonly string[] {
    const assertions = Array.from(this.unevaluated, ([sentence, kind]) =>
      doubt(`the assertion '${sentence}'`, `because its condition is a ${kind}`, UNEVALUATED.remedy ?? ''),
    );
    return [
      ...recordedObligations(program),
      ...assertions,
      ...refusalDoubts([...this.refusals.values()]),
    ].flatMap(({ id, isMet, isWarning, reason, remedy = '' }) =>
      isMet || isWarning === true ? [] : `${id} is not checked, ${reason}. ${remedy}`.trim(),
    );
  }
}
