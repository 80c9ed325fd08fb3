import type { ClusterContext, ClusterFamily } from '../../cluster.ts';
import { WorkSampler } from './progress/work-sampler.ts';
import { PACE_PROPERTIES, PACE_RULES } from './properties.ts';
import { Verdicts } from './verdicts.ts';

/** Returns the family of the guarantees about speed, waste and progress, and of the stricter rules beside them. */
export function pace(context: ClusterContext): ClusterFamily {
  return {
    name: 'pace',
    properties: [...PACE_PROPERTIES, ...PACE_RULES],
    monitor: (view, report) => new WorkSampler(context, new Verdicts(view, report)),
  };
}
