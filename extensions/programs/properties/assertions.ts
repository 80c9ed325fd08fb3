import { defineExcuse, propertyIdOf } from '../../../sim/index.ts';
import type { ProcessTypes, PropertyFamily } from '../../../sim/index.ts';
import { assertionNote } from '../node/assert/assertion-notes.ts';

/** The id of the built-in property that checks programs' assertions. Every system with programs has it. */
export const ASSERTIONS_HOLD = 'assertions-hold';

/** Such a condition is always truthy, so the assertion cannot fail. */
export const UNEVALUATED = defineExcuse({
  effect: 'undecided',
  cause: 'for an assertion whose condition is a function or a promise',
  remedy: 'Call or await the condition, and pass its result.',
});

/** The property that every assertion made with `always` from `lockstep/assert` holds. */
export const assertionsHold: PropertyFamily<ProcessTypes> = {
  name: ASSERTIONS_HOLD,
  properties: [
    {
      id: ASSERTIONS_HOLD,
      sentence: 'Every assertion in a program holds.',
      precondition: 'an assertion that a program reaches',
      requirements: [],
      kind: 'always',
    },
  ],
  monitor: (_view, report) => ({
    onNote(node, observed) {
      const note = assertionNote(observed);
      if (note?.kind !== 'always') return;
      report.exercise(ASSERTIONS_HOLD);
      if (note.unevaluated !== undefined) report.excuse?.(ASSERTIONS_HOLD, UNEVALUATED, note.sentence);
      if (note.holds) return;
      const details = note.details === undefined ? '' : ` ${JSON.stringify(note.details)}`;
      report.violate(ASSERTIONS_HOLD, {
        node,
        others: [],
        message: `Assertion failed: ${note.sentence}${note.place === undefined ? '' : ` (${note.place})`}`,
        expected: note.sentence,
        seen: `the assertion is false${details}`,
      });
    },
  }),
};

/**
 * Declares a coverage property for a call of `sometimes` or `reachable` from `lockstep/assert` with the same
 * description. A campaign in which it never occurs is vacuous.
 *
 * ```ts
 * properties: [sometimes('a lease expires while its holder waits')],
 * ```
 */
export function sometimes(sentence: string): PropertyFamily<ProcessTypes> {
  const id = propertyIdOf(sentence);
  return {
    name: id,
    properties: [{ id, sentence, requirements: [], kind: 'sometimes' }],
    monitor: (_view, report) => ({
      onNote(_node, observed) {
        const note = assertionNote(observed);
        if (note?.kind !== 'sometimes' || note.sentence !== sentence) return;
        if (note.unevaluated !== undefined) report.excuse?.(id, UNEVALUATED, note.sentence);
        else if (note.holds) report.exercise(id);
      },
    }),
  };
}
