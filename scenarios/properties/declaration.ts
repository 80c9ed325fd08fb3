import type { PropertyInfo, PropertyTier } from '../../sim/index.ts';

/** The tiers of properties, beginning with the promises that matter most. */
export const TIERS: readonly PropertyTier[] = ['documented', 'guarantee', 'lemma'];

/**
 * The parts of the cluster that a property can concern. The subject decides under which headline of a summary a
 * property counts, and which messages and states the report of a violation shows.
 */
export const SUBJECTS = [
  'single-leader',
  'status-convergence',
  'leaderless-warning',
  'join-validation',
  'membership-changes',
  'leader-endpoint',
  // The replicated log, and what clients see of it.
  'replication',
  // How controllers find each other and bootstrap a cluster.
  'discovery',
  // The handover to a preferred leader.
  'preference',
  // The other events and lists that operators read.
  'reporting',
  // Several mechanisms. Each violation names, in `protects`, the property that it puts at risk.
  'several',
  // The cluster as a whole, which a bug in any mechanism can break.
  'cluster',
  // The simulator and its load balancer, which are not under test.
  'simulator',
] as const;

/** One of the {@link SUBJECTS}. */
export type Subject = (typeof SUBJECTS)[number];

/** What a property of the cluster declares beside its sentence. */
export interface Declaration {
  readonly tier: PropertyTier;
  readonly subject: Subject;
  /** See {@link PropertyInfo.onlyIfNamed}. */
  readonly onlyIfNamed?: boolean;
}

/** A property of the cluster. One of the kind `sometimes` cannot be violated, and so has no tier or subject. */
export type DeclaredProperty = PropertyInfo &
  (Declaration | { readonly kind: 'sometimes'; readonly subject?: undefined });

/** Returns the properties with the declaration of their family, except for what they declare themselves. */
export function declared<const Id extends string>(
  family: Declaration,
  properties: readonly (PropertyInfo & Partial<Declaration> & { readonly id: Id })[],
): readonly (PropertyInfo & Declaration & { readonly id: Id })[] {
  return properties.map((property) => ({ ...family, ...property }));
}

/** The requirements of Raft's safety and liveness. */
export const RAFT_REQUIREMENTS: readonly string[] = ['C4', 'S0.7'];

function ofKind<Kind extends PropertyInfo['kind']>(kind: Kind) {
  return <const Id extends string>(id: Id, sentence: string, requirements = RAFT_REQUIREMENTS) =>
    ({ id, sentence, requirements, kind }) as const;
}

/** Describes an invariant. */
export const always = ofKind('always');
/** Describes a property with a deadline. */
export const eventually = ofKind('eventually');
/** Describes a situation that a campaign should reach at least once. */
export const sometimes = ofKind('sometimes');

/** Returns a property as a scenario sees it: one that applies only if it is named is like any other once it is. */
export function asNamedIn<P extends PropertyInfo>(named: readonly string[], property: P): P {
  const isNamed = property.onlyIfNamed === true && named.includes(property.id);
  return isNamed ? { ...property, onlyIfNamed: false } : property;
}
