import { gap } from '../../sim/checks/property/claim.ts';
import type { Claim } from '../../sim/index.ts';
import { expectKnown } from '../../sim/primitives/values/expect-known.ts';

/** The subject of the doubts about a gate as a whole. */
export const THE_GATE = 'the gate';

/** The options that both forms of gate have. */
const COMMON = ['runs', 'budget', 'shrinkFor', 'seed', 'exercise', 'requireComplete'];

/**
 * Validates a gate's options. `own` has the names of those that only this form of gate has.
 *
 * @throws {TypeError} if an option is unknown
 */
export function checkOptions(options: { readonly exercise?: unknown }, own: readonly string[]): void {
  if (typeof options !== 'object')
    throw new TypeError(
      `gate: the options must be an object, such as { runs: 200 }, not a ${typeof options}`,
    );
  expectKnown('gate', options, [...COMMON, ...own]);
  if (typeof options.exercise === 'string')
    throw new TypeError(`gate: exercise must be a list, such as ['${options.exercise}']`);
}

/** Returns a doubt if a gate's options ask for no run. */
export function runsDoubts({ runs = 1 }: { readonly runs?: number }): readonly Claim[] {
  return runs >= 1 ? [] : [gap(THE_GATE, `because its option runs is ${runs}`)];
}
