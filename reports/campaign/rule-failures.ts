import { BUILT_IN } from '../../sim/index.ts';
import type { PropertyInfo, Violation } from '../../sim/index.ts';

/** Returns whether a violation is that of a conformance rule, which an intended change may break. */
export function breaksRule(
  { property }: Pick<Violation, 'property'>,
  properties: readonly PropertyInfo[],
): boolean {
  return properties.some(({ id, tier }) => id === property && tier === 'conformance');
}

/** Returns whether these properties include a promise or a lemma beside those that every run checks. */
export function hasPromises(properties: readonly PropertyInfo[]): boolean {
  return properties.some(
    ({ id, tier, kind }) =>
      tier !== 'conformance' && kind !== 'sometimes' && !BUILT_IN.some((each) => each.id === id),
  );
}

/** Says that the runs have violated nothing else once the conformance rules were left out. */
export function formatOnlyRules(runs: number): string {
  const where = runs === 1 ? 'this seed' : `all ${runs} seeds`;
  return `only conformance has objected: the checked promises and lemmas have held in ${where}`;
}
