import { closestMatch } from '../../sim/primitives/values/closest-match.ts';
import { withCurrentIds } from '../../sim/checks/property/property-selection.ts';
import { BUILT_IN, objectiveProperties, withHeadlines, worldFidelity } from '../../sim/index.ts';
import type { Objectives, PropertyInfo, WorldProfile } from '../../sim/index.ts';
import { DEFAULTS } from '../input/file/defaults.ts';
import type { Vocabulary } from '../input/file/check-scenario.ts';
import type { SystemKind } from '../input/file/scenario.ts';
import { asNamedIn, declared } from '../properties/declaration.ts';
import type { DeclaredProperty, Subject } from '../properties/declaration.ts';
import { FORMER_IDS, TIER_SUCCESSORS } from '../properties/former-ids.ts';
import { ACCEPTANCE_HEADLINE, PACE_HEADLINE, headlinesOf } from '../properties/headlines.ts';
import { clusterFamilies } from '../properties/index.ts';
import type { ClusterContext } from '../properties/index.ts';
import type { ClusterTypes } from '../nodes/raft-cluster/types.ts';

const profile: WorldProfile = {
  network: { latency: DEFAULTS.latency, loss: 0, duplicate: 0, order: 'any' },
  disk: { latency: DEFAULTS.diskLatency },
  clocks: { driftPpm: 0 },
};

function withFormerIds(property: DeclaredProperty): DeclaredProperty {
  const formerIds = [...(property.formerIds ?? []), ...(FORMER_IDS[property.id] ?? [])];
  return formerIds.length === 0 ? property : { ...property, formerIds };
}

const DECLARED: readonly DeclaredProperty[] = [
  ...declared({ tier: 'guarantee', subject: 'cluster' }, BUILT_IN),
  ...clusterFamilies({ options: DEFAULTS.raft, profile, controller: DEFAULTS.controller }).flatMap(
    ({ properties }) => properties,
  ),
  ...declared({ tier: 'guarantee', subject: 'simulator' }, worldFidelity<ClusterTypes>(profile).properties),
].map(withFormerIds);

/**
 * All properties of the cluster, in the order of their families, starting with those that every run checks.
 * Their descriptions do not depend on any setting.
 */
export const ALL_PROPERTIES: readonly PropertyInfo[] = withHeadlines(DECLARED, [
  ...headlinesOf(DECLARED),
  PACE_HEADLINE,
]);

const ONLY_IF_NAMED = DECLARED.filter(({ onlyIfNamed }) => onlyIfNamed === true);

/** Returns the ids of the properties that are checked only because `exercise` names them, by a current or a former id. */
export function enabledBy(exercise: readonly string[] = []): readonly string[] {
  const ids = withCurrentIds(exercise, ONLY_IF_NAMED);
  return ONLY_IF_NAMED.map(({ id }) => id).filter((id) => ids.includes(id));
}

const WITH_ACCEPTANCE = withHeadlines(DECLARED, [
  ...headlinesOf(DECLARED),
  PACE_HEADLINE,
  ACCEPTANCE_HEADLINE,
]);

/** Returns the subject of a built-in property, or undefined for any other id. */
export function subjectOf(id: string): Subject | undefined {
  return DECLARED.find((each) => each.id === id)?.subject;
}

function idsWith(above: Pick<ClusterContext, 'controller'>): readonly string[] {
  const families = clusterFamilies({ options: DEFAULTS.raft, profile, ...above });
  return families.flatMap((family) => family.properties.map(({ id }) => id));
}

const RAFT_PROPERTIES = new Set(idsWith({}));

/** The ids of the properties that apply only to controllers. */
const CONTROLLER_PROPERTIES: readonly string[] = idsWith({ controller: DEFAULTS.controller }).filter(
  (id) => !RAFT_PROPERTIES.has(id),
);

/** The property ids that a scenario file may name. */
export const VOCABULARY: Vocabulary = {
  properties: ALL_PROPERTIES.map(({ id }) => id),
  ofControllers: CONTROLLER_PROPERTIES,
  successors: [...ALL_PROPERTIES.filter(({ formerIds }) => formerIds !== undefined), ...TIER_SUCCESSORS],
};

/**
 * Returns the properties that can be checked for a kind of system, in checking order, including those of the
 * given objectives. `named` is the result of {@link enabledBy}.
 */
export function propertiesOf(
  system: SystemKind,
  objectives: Objectives = {},
  hasAcceptance = false,
  named: readonly string[] = [],
): readonly PropertyInfo[] {
  const all = hasAcceptance ? WITH_ACCEPTANCE : ALL_PROPERTIES;
  const applicable = all
    .filter(({ id }) => appliesTo(system, id))
    .map((info) => (system === 'raft' ? ofRaftAlone(info) : info));
  return [...applicable.map((info) => asNamedIn(named, info)), ...objectiveProperties(objectives)];
}

/** Lets the line of the one documented property that Raft has by itself say what else there is to test. */
function ofRaftAlone(info: PropertyInfo): PropertyInfo {
  const { headline, tier } = info;
  if (tier !== 'documented' || headline === undefined) return info;
  const untested =
    'status convergence, leaderless warning and join validation were not tested, and need system: controllers';
  return { ...info, headline: { ...headline, figure: `${headline.figure}; ${untested}` } };
}

/**
 * Validates property ids for a kind of system. Returns an error message for the first unknown one, or null.
 * `own` lists a user's additional properties.
 */
export function validatePropertyIds(
  ids: readonly string[],
  system: SystemKind,
  objectives: Objectives = {},
  own: readonly PropertyInfo[] = [],
): string | null {
  const foreign = ids.find((id) => !appliesTo(system, id));
  if (foreign !== undefined) {
    return `'${foreign}' is a property of controllers, and this scenario simulates plain Raft members`;
  }
  const known = [...ALL_PROPERTIES, ...objectiveProperties(objectives), ...own].map(({ id }) => id);
  const unknown = ids.find((id) => !known.includes(id));
  if (unknown === undefined) return null;
  const nearest = closestMatch(unknown, known);
  return `there is no property '${unknown}'${nearest === null ? '' : `: did you mean ${nearest}?`}`;
}

function appliesTo(system: SystemKind, id: string): boolean {
  return system !== 'raft' || !CONTROLLER_PROPERTIES.includes(id);
}
