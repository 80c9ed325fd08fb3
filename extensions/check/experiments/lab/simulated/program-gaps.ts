import { gap } from '../../../../../sim/checks/property/claim.ts';
import type { Claim, Monitor, ProcessTypes, WorldView } from '../../../../../sim/index.ts';
import { assertionNote } from '../../../../programs/node/assert/assertion-notes.ts';
import { UNEVALUATED } from '../../../../programs/properties/assertions.ts';
import { gapOfLack } from '../../../../programs/properties/caught-refusals.ts';

/** Adds to `gaps` what leaves any run of programs incomplete, such as a missing addon. */
export function programGaps(view: WorldView<ProcessTypes>, gaps: Map<unknown, Claim>): Monitor<ProcessTypes> {
  return {
    onNote(node, observed) {
      const lack = gapOfLack(view, node, observed);
      if (lack !== null) gaps.set(lack.id, lack);
      const note = assertionNote(observed);
      if (note?.kind !== 'always' || note.unevaluated === undefined) return;
      const reason = `because its condition is a ${note.unevaluated}`;
      gaps.set(note.sentence, gap(`the assertion '${note.sentence}'`, reason, UNEVALUATED.remedy));
    },
  };
}
