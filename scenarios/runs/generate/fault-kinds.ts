import type { Streams } from '../../../sim/index.ts';
import { DEFAULTS } from '../../input/file/defaults.ts';
import { CHAOS_KINDS } from '../../input/file/scenario-keywords.ts';
import type { ChaosKind } from '../../input/file/scenario-keywords.ts';
import { weightsOf, pickWeighted } from './random-values.ts';
import type { ChaosSettings } from '../../input/file/section-schemas.ts';

/**
 * The kinds of fault and operator action from which a swarm scenario's seeds choose, with their relative
 * frequencies.
 */
export const SWARM_KINDS: Readonly<Partial<Record<ChaosKind, number>>> = {
  isolate: 4,
  partition: 4,
  cut: 2,
  flap: 1,
  slow: 3,
  lossy: 2,
  duplicate: 2,
  clog: 3,
  crash: 5,
  pause: 2,
  drift: 1,
  diskSlow: 1,
  diskFull: 1,
  diskWipe: 2,
  diskCorrupt: 1,
  join: 2,
  remove: 2,
  promote: 1,
  demote: 1,
  transfer: 2,
  figure8: 4,
  burst: 3,
  ambush: 6,
  // Only controllers validate joins.
  joinTrial: 0,
};

const SWARM_KINDS_OF_CONTROLLERS: typeof SWARM_KINDS = { ...SWARM_KINDS, joinTrial: 2 };

/**
 * The kinds of fault that occur in a run, with their weights. `total` also includes the weights of the kinds
 * that the seed omitted.
 */
export interface RunFaultKinds {
  readonly present: readonly (readonly [kind: ChaosKind, weight: number])[];
  readonly total: number;
}

/** Whether one of these kinds occurs in the run. */
export function occurs({ present }: RunFaultKinds, ...any: readonly ChaosKind[]): boolean {
  return present.some(([kind]) => any.includes(kind));
}

/** Draws which kinds of fault occur in a run. */
export function generateKinds(
  chaos: ChaosSettings,
  absent: number,
  ofControllers: boolean,
  streams: Streams,
): RunFaultKinds {
  const stream = streams.stream('draw/kinds');
  const swarm = ofControllers ? SWARM_KINDS_OF_CONTROLLERS : SWARM_KINDS;
  const table = chaos.kinds ?? (chaos.swarm === true ? swarm : DEFAULTS.kinds);
  const possible = weightsOf(CHAOS_KINDS, table).filter(([, weight]) => weight > 0);
  const total = possible.reduce((sum, [, weight]) => sum + weight, 0);
  const present = possible.filter(() => !stream.chance(absent));
  // The file's own settings always apply. Only an unconstrained swarm sometimes has no kind, or just one.
  if (chaos.swarm !== true || chaos.kinds !== undefined || chaos.absent !== undefined)
    return { present, total };
  const variant = pickWeighted(stream, [
    ['as drawn', 22],
    ['nothing', 1],
    ['one kind', 2],
  ]);
  if (variant === 'nothing') return { present: [], total };
  if (variant === 'one kind') return { present: [stream.pick(possible)], total: Math.round(total / 4) };
  return { present, total };
}
