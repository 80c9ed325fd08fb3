import { closestMatch } from '../../sim/primitives/values/closest-match.ts';
import type { ObligationResult } from '../../sim/index.ts';
import { doubt } from '../../sim/checks/property/obligations.ts';

/** The subject of the doubts about a gate as a whole. */
export const THE_GATE = 'the gate';

/** The options that both forms of gate have. */
const COMMON = ['runs', 'budget', 'shrinkFor', 'seed', 'exercise', 'requireComplete'];

/**
 * Returns a doubt for each option with which a gate tests less than its author thinks. `own` has the names of the options
 * that only this form of gate has. Released versions have accepted such calls, so they are no errors.
 */
export function optionDoubts(
  options: { readonly runs?: number; readonly exercise?: unknown },
  own: readonly string[],
): ObligationResult[] {
  if (typeof options !== 'object')
    return [
      doubt(
        THE_GATE,
        `because its options are a ${typeof options}`,
        'Pass an object, such as { runs: 200 }.',
      ),
    ];
  const unknown = unknownOptions(THE_GATE, options, [...COMMON, ...own]);
  const { runs = 1, exercise } = options;
  if (typeof exercise === 'string')
    throw new TypeError(`gate: exercise must be a list, such as ['${exercise}']`);
  return runs >= 1 ? unknown : [...unknown, doubt(THE_GATE, `because its option runs is ${runs}`)];
}

/** Returns a doubt about `subject` for each of its options that is not known. */
export function unknownOptions(
  subject: string,
  options: object,
  known: readonly string[],
): ObligationResult[] {
  return Object.keys(options)
    .filter((name) => !known.includes(name))
    .map((name) => {
      const nearest = closestMatch(name, known);
      const remedy =
        nearest === null ? 'Its options are in docs/reference/api-vitest.md.' : `Did you mean ${nearest}?`;
      return doubt(subject, `because it has no option '${name}'`, remedy);
    });
}
