import { LIMITS } from '../../../core/controller/index.ts';
import { withCurrentIds } from '../../../sim/checks/property/property-selection.ts';
import type { PropertyNames } from '../../../sim/checks/property/property-selection.ts';
import type { GeneratedRun } from '../../runs/generate/generated-run.ts';

/** The settings that some traces lack, each with the value that gives the behaviour from before it existed. */
const ADDED_SETTINGS = { forwarding: false, maxItems: LIMITS.gossipEntries };

/** Converts the run in a trace of any release to the current form. `successors` has the former ids of properties. */
export function migrateRun(run: GeneratedRun, successors: readonly PropertyNames[]): GeneratedRun {
  const { controller, properties, named } = run;
  return {
    ...run,
    ...(controller && { controller: { ...ADDED_SETTINGS, ...controller } }),
    ...(properties && { properties: withCurrentIds(properties, successors) }),
    ...(named && { named: withCurrentIds(named, successors) }),
  };
}
