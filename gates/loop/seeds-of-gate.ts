import type { Seed } from '../../reports/index.ts';
import { firstSeed } from '../environment-overrides.ts';
import type { EnvironmentOverrides } from '../environment-overrides.ts';
import type { GateSubject } from './subject.ts';

/** The seeds that a gate runs. */
export interface GateSeeds {
  /** The scenario's own seeds that are not in the range. They run first, whatever the number of runs. */
  readonly own: readonly Seed[];
  /** The first seed of the consecutive range. */
  readonly from: number;
}

/**
 * Chooses a gate's seeds. The gate's seed overrides the scenario's, and the environment's overrides both.
 * However, the seed of a known failure runs in every build. `isRegression` says that the gate exists only for
 * that failure.
 */
export function seedsOfGate(
  { seeds = [] }: Pick<GateSubject, 'seeds'>,
  { seed }: { readonly seed?: Seed },
  overrides: Pick<EnvironmentOverrides, 'seed'>,
  isRegression: boolean,
): GateSeeds {
  const found = isRegression && seed !== undefined ? [firstSeed(seed)] : [];
  const own = seed === undefined ? seeds : found;
  const [only] = own.length === 1 ? own : [];
  const from = firstSeed(overrides.seed ?? seed ?? (typeof only === 'number' ? only : 1));
  return { own: own.filter((each) => each !== from), from };
}
