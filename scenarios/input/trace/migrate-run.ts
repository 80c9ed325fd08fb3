import { withCurrentIds } from '../../../sim/checks/property/property-selection.ts';
import type { PropertyNames } from '../../../sim/checks/property/property-selection.ts';
import type { GeneratedRun } from '../../runs/generate/generated-run.ts';
import { DEFAULTS } from '../file/defaults.ts';

/** The settings whose default is not the behaviour from before they existed, each with the value that gives that. */
const BEFORE_ADDED = { forwarding: false };

/** Any other setting that a trace lacks has its default. */
const ADDED_SETTINGS = { ...DEFAULTS.controller, ...BEFORE_ADDED };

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
