import type { BALANCER_PROFILES } from '../../nodes/balancer/balancer-settings.ts';
import { FAULTS, FAULT_KEYS } from '../../../sim/index.ts';
import type { Fault, FaultKey } from '../../../sim/index.ts';

/** The destinations to which clients can send their requests. */
export const THROUGH = ['members', 'balancer'] as const;

/** The names of {@link BALANCER_PROFILES}. */
export const BALANCER_PROFILE_NAMES = [
  'standard',
  'fast',
] as const satisfies readonly (keyof typeof BALANCER_PROFILES)[];

/**
 * The values of the scenario setting that decides how many of the other nodes each node has as discovery
 * seeds.
 */
export const SEED_MODES = ['all', 'some', 'none', 'any'] as const;

/** One of {@link SEED_MODES}. */
export type SeedMode = (typeof SEED_MODES)[number];

/** A kind of fault that chaos can draw. */
export type ChaosFault = Exclude<Fault['kind'], 'heal' | 'restart' | 'start'>;

/**
 * Returns whether seeds can generate this kind of fault at random. That excludes repairs, and kinds that are
 * stored as a variant of another kind, such as `suspend`.
 */
function isChaosFault(key: FaultKey): key is ChaosFault {
  return FAULTS[key].kind === key && FAULTS[key].isRepair !== true;
}

/**
 * The kinds of fault and operator action that a seed can generate at random, and three scripted sequences of
 * them. Changing their order changes the plan of every seed.
 */
export const CHAOS_KINDS = [
  'isolate',
  ...FAULT_KEYS.filter(isChaosFault).filter((key) => key !== 'isolate'),
  'join',
  'remove',
  'promote',
  'demote',
  'transfer',
  'figure8',
  'ambush',
  'burst',
  'joinTrial',
] as const;

/** One of {@link CHAOS_KINDS}. */
export type ChaosKind = (typeof CHAOS_KINDS)[number];

/**
 * The names of the episodes: scripted sequences of faults and requests, such as the isolation of the leader,
 * that a scenario can include in every run.
 */
export const EPISODES = [
  'joinBlank',
  'joinInitialized',
  'isolateLeader',
  'loseQuorum',
  'joinWithoutApi',
  'divergeLogs',
  'failTransfer',
  'missReplacement',
  'partitionCluster',
  'separateRoles',
] as const;

/** One of {@link EPISODES}. */
export type Episode = (typeof EPISODES)[number];

/** The names of the features that change the configuration of the controllers. `--config` rules them out. */
export const SETTING_FEATURE_NAMES = [
  'bootstrap',
  'init',
  'eviction',
  'preferredLeaders',
  'joinTimeouts',
  'heartbeats',
  'leases',
  'voteGuard',
  'readIndex',
  'compaction',
  'smallBatches',
  'slowApply',
  'backPressure',
  'fewSessions',
  'perNode',
  'otherSettings',
  'documentedWarnings',
  'earlyWarnings',
] as const;

/** One of {@link SETTING_FEATURE_NAMES}. */
export type SettingFeatureName = (typeof SETTING_FEATURE_NAMES)[number];

/** The names of the features that a seed can draw, in the order in which it draws them. */
export const FEATURE_NAMES = [
  ...SETTING_FEATURE_NAMES,
  'discovery',
  'balancer',
  'drift',
  'overloadedClients',
  'busyClients',
  'fallingLeaders',
  'idleClients',
  'frequentFaults',
  'lostDisks',
  'interruptedJoins',
  'quorumLoss',
  'longOutages',
  'missedReplacement',
  'secondCluster',
  'hastyOperators',
  'lateMessages',
  'outdatedVoter',
  'checkTimeout',
  'conflictingLogs',
  'unfitNodes',
  'faultsByRole',
  'pacedClients',
  'absentVoter',
  'lateCopies',
  'steadyLatency',
  'everyJoiner',
] as const;

/** One of {@link FEATURE_NAMES}. */
export type FeatureName = (typeof FEATURE_NAMES)[number];

/** The name of a feature that changes what surrounds the controllers. */
export type EnvironmentFeatureName = Exclude<FeatureName, SettingFeatureName>;

/** The topologies of a generated partition. */
export const PARTITION_SHAPES = ['halves', 'minority', 'bridge', 'ring', 'oneWay'] as const;

/** One of {@link PARTITION_SHAPES}. */
export type PartitionShape = (typeof PARTITION_SHAPES)[number];

/** The steps that the routine of an acceptance phase can have. */
export const ACCEPTANCE_STEPS = [
  'minorityDown',
  'serve',
  'transfer',
  'join',
  'remove',
  'changeSuffrage',
  'crashLeader',
  'conflictingLogs',
] as const;

/** One of {@link ACCEPTANCE_STEPS}. */
export type AcceptanceStep = (typeof ACCEPTANCE_STEPS)[number];
