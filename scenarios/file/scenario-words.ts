import type { BALANCER_PROFILES } from '../balancer/balancer-settings.ts';

/** Whom clients ask. */
export const THROUGH = ['members', 'balancer'] as const;

/** The names of {@link BALANCER_PROFILES}. */
export const BALANCER_PROFILE_WORDS = [
  'standard',
  'fast',
] as const satisfies readonly (keyof typeof BALANCER_PROFILES)[];

/** Whom each node's settings name as seeds. */
export const SEEDS_WORDS = ['all', 'some', 'none', 'any'] as const;

/** One of {@link SEEDS_WORDS}. */
export type SeedsWord = (typeof SEEDS_WORDS)[number];

/** The faults and actions that chaos can draw, and three sequences of them. */
export const CHAOS_KINDS = [
  'isolate',
  'partition',
  'cut',
  'flap',
  'slow',
  'lossy',
  'duplicate',
  'clog',
  'crash',
  'pause',
  'drift',
  'diskSlow',
  'diskFull',
  'diskWipe',
  'diskCorrupt',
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

/** The shapes of a partition. */
export const PARTITION_SHAPES = ['halves', 'minority', 'bridge', 'ring', 'oneWay'] as const;

/** One of {@link PARTITION_SHAPES}. */
export type PartitionShape = (typeof PARTITION_SHAPES)[number];
