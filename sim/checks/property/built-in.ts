import type { PropertyInfo } from './property.ts';

/** The built-in property that no process throws an error or fails an assertion. */
export const NO_CRASH: PropertyInfo = {
  id: 'no-crash',
  sentence: 'No process throws an error or fails an assertion.',
  requirements: ['C2'],
  kind: 'always',
};

/**
 * The built-in property that limits the event rate. Nodes that only keep each other busy would make a run
 * very slow, or endless.
 */
export const NO_STORM: PropertyInfo = {
  id: 'no-storm',
  sentence: "The number of events per second of virtual time stays within the run's limit.",
  requirements: ['C2'],
  kind: 'always',
};

/** The properties that every run has, in the order of reports. They cannot be deselected. */
export const BUILT_IN: readonly PropertyInfo[] = [NO_CRASH, NO_STORM];
