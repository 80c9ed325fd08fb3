import type { ClusterContext, ClusterFamily } from '../cluster.ts';
import { WorkSampler } from './progress/work-sampler.ts';
import { PACE_PROPERTIES } from './properties.ts';
import { Verdicts } from './verdicts.ts';

/** Returns the family of the guarantees about speed, waste and progress. */
export function pace(context: ClusterContext): ClusterFamily {
  return {
    name: 'pace',
    properties: PACE_PROPERTIES,
    monitor: (view, report) => new WorkSampler(context, new Verdicts(view, report)),
  };
}
