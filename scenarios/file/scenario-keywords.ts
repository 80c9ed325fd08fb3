import type { BALANCER_PROFILES } from '../balancer/balancer-settings.ts';
import { FAULTS, FAULT_KEYS } from '../../sim/index.ts';
import type { Fault, FaultKey } from '../../sim/index.ts';

/** The destinations to which clients can send their requests. */
export const THROUGH = ['members', 'balancer'] as const;

/** The names of {@link BALANCER_PROFILES}. */
export const BALANCER_PROFILE_NAMES = [
  'standard',
  'fast',
] as const satisfies readonly (keyof typeof BALANCER_PROFILES)[];

/** The options for which other nodes each node has as seeds. */
export const SEED_MODES = ['all', 'some', 'none', 'any'] as const;

/** One of {@link SEED_MODES}. */
export type SeedMode = (typeof SEED_MODES)[number];

/** A kind of fault that chaos can draw. */
export type ChaosFault = Exclude<Fault['kind'], 'heal' | 'restart' | 'start'>;

/** Chaos draws neither repairs nor the kinds that are stored as a form of another, such as `suspend`. */
function isChaosFault(key: FaultKey): key is ChaosFault {
  return FAULTS[key].kind === key && FAULTS[key].isRepair !== true;
}

/** The faults and actions that chaos can draw, and three sequences of them. A seed's plan depends on their order. */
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

/** Sequences of faults and requests that a scenario can have in every run. */
export const EPISODES = [
  'joinBlank',
  'joinInitialized',
  'isolateLeader',
  'loseQuorum',
  'joinWithoutApi',
] as const;

/** One of {@link EPISODES}. */
export type Episode = (typeof EPISODES)[number];

/** The topologies of a generated partition. */
export const PARTITION_SHAPES = ['halves', 'minority', 'bridge', 'ring', 'oneWay'] as const;

/** One of {@link PARTITION_SHAPES}. */
export type PartitionShape = (typeof PARTITION_SHAPES)[number];
