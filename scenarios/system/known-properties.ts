import { nearestWord } from '../../sim/format/yaml/nearest-word.ts';
import { BUILT_IN, objectiveProperties, withHeadlines, worldFidelity } from '../../sim/index.ts';
import type { Objectives, PropertyInfo, WorldProfile } from '../../sim/index.ts';
import { DEFAULTS } from '../file/defaults.ts';
import type { Vocabulary } from '../file/check-scenario.ts';
import type { SystemKind } from '../file/scenario.ts';
import { HEADLINES } from '../properties/headlines.ts';
import { clusterFamilies } from '../properties/index.ts';
import type { ClusterContext } from '../properties/index.ts';
import type { ClusterTypes } from '../raft-cluster/types.ts';

const profile: WorldProfile = {
  network: { latency: DEFAULTS.latency, loss: 0, duplicate: 0, order: 'any' },
  disk: { latency: DEFAULTS.diskLatency },
  clocks: { driftPpm: 0 },
};

/** All properties that there are, in the order of their families. The first are checked in every run. What they say depends on no setting. */
export const ALL_PROPERTIES: readonly PropertyInfo[] = withHeadlines(
  [
    ...BUILT_IN,
    ...[
      ...clusterFamilies({ options: DEFAULTS.raft, profile, controller: DEFAULTS.controller }),
      worldFidelity<ClusterTypes>(profile),
    ].flatMap((family) => family.properties),
  ],
  HEADLINES,
);

function idsWith(above: Pick<ClusterContext, 'controller'>): readonly string[] {
  const families = clusterFamilies({ options: DEFAULTS.raft, profile, ...above });
  return families.flatMap((family) => family.properties.map(({ id }) => id));
}

const RAFT_PROPERTIES = new Set(idsWith({}));

/** The ids of those that only controllers have. */
const CONTROLLER_PROPERTIES: readonly string[] = idsWith({ controller: DEFAULTS.controller }).filter(
  (id) => !RAFT_PROPERTIES.has(id),
);

/** What the file of a scenario may speak of. */
export const VOCABULARY: Vocabulary = {
  properties: ALL_PROPERTIES.map(({ id }) => id),
  ofControllers: CONTROLLER_PROPERTIES,
};

/** What can be checked of such a system, in the order in which it is, with what its clients are promised. */
export function propertiesOf(system: SystemKind, objectives: Objectives = {}): readonly PropertyInfo[] {
  return [...ALL_PROPERTIES.filter(({ id }) => has(system, id)), ...objectiveProperties(objectives)];
}

/** What is wrong with the first id that no property of such a system has; null if there is none. `own`: a user's properties. */
export function complaintAbout(
  ids: readonly string[],
  system: SystemKind,
  objectives: Objectives = {},
  own: readonly PropertyInfo[] = [],
): string | null {
  const foreign = ids.find((id) => !has(system, id));
  if (foreign !== undefined) {
    return `'${foreign}' is a property of controllers, and this scenario simulates plain Raft members`;
  }
  const known = [...ALL_PROPERTIES, ...objectiveProperties(objectives), ...own].map(({ id }) => id);
  const unknown = ids.find((id) => !known.includes(id));
  if (unknown === undefined) return null;
  const nearest = nearestWord(unknown, known);
  return `there is no property '${unknown}'${nearest === null ? '' : `: did you mean ${nearest}?`}`;
}

function has(system: SystemKind, id: string): boolean {
  return system !== 'raft' || !CONTROLLER_PROPERTIES.includes(id);
}
