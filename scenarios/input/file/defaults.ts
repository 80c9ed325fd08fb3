import { MILLISECOND, SECOND } from '../../../sim/index.ts';
import { CONTROLLER_DEFAULTS, RAFT_DEFAULTS } from '../configuration/defaults.ts';
import { SCENARIO_DEFAULTS } from '../../../sim/format/scenario-defaults.ts';
import type { Range } from '../../../sim/format/yaml/quantity.ts';

const every: Range = [5 * SECOND, 40 * SECOND];
const lasts: Range = [1 * SECOND, 20 * SECOND];
const backoff: Range = [50 * MILLISECOND, 200 * MILLISECOND];

/**
 * The default values of the keys that a scenario file omits. A swarm scenario instead draws many of them at
 * random for each seed.
 */
export const DEFAULTS = {
  ...SCENARIO_DEFAULTS,
  raft: RAFT_DEFAULTS,
  controller: CONTROLLER_DEFAULTS,
  nodes: 5,
  spares: 0,
  clients: 3,
  /** The request rate in operations per second. */
  rate: 5,
  keys: 5,
  mix: { put: 4, cas: 2, get: 4 },
  backoff,
  patience: 30 * SECOND,
  queue: 8,
  every,
  lasts,
  kinds: { isolate: 2, partition: 2, crash: 2 },
  partitions: { halves: 2, minority: 2, bridge: 1, ring: 1, oneWay: 1 },
  atLeader: 0.5,
  /**
   * The maximum numbers of nodes, spares and clients in a swarm scenario, whose seeds draw omitted settings
   * at random.
   */
  swarm: { nodes: 9, spares: 2, clients: 8 },
} as const;

/** The most operations that can wait at one client. */
export const MAX_QUEUE = 1000;
