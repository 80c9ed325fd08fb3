import { DEFAULT_JOIN_TIMES, LIMITS } from '../../../core/controller/index.ts';
import { RAFT_DEFAULTS } from '../../../core/raft/index.ts';
import { HOUR, MILLISECOND, MINUTE, SECOND } from '../../../sim/index.ts';
import type { Micros } from '../../../sim/index.ts';
import type { Setting, SettingValues } from './setting.ts';

/** The default number of a leader's heartbeats within one heartbeat timeout. */
export const HEARTBEATS_PER_TIMEOUT = 10;

const duration = (min: Micros, max: Micros) => ({ kind: 'duration', min, max }) as const;
const count = (min: number, max: number) => ({ kind: 'count', min, max }) as const;
const BOOLEAN = { kind: 'boolean' } as const;

/** Shorter timeouts would flood a run with heartbeats, and with longer ones nothing would happen. */
const TIMEOUT = duration(MILLISECOND, HOUR);

/** OpenZiti ignores a shorter threshold, but here it is an error (requirement S4.1). */
const LEADERLESS_TIME = duration(10 * SECOND, 24 * HOUR);

const TABLE = [
  {
    section: 'raft',
    key: 'electionTimeout',
    field: 'options.electionTimeout',
    type: TIMEOUT,
    doc: 'An undecided election restarts after one to two times this.',
    default: RAFT_DEFAULTS.electionTimeout,
    isInOpenziti: true,
  },
  {
    section: 'raft',
    key: 'heartbeatTimeout',
    field: 'options.heartbeatTimeout',
    type: TIMEOUT,
    doc: 'A follower that hears no leader starts an election after one to three times this; for this long after hearing one it grants no vote.',
    default: RAFT_DEFAULTS.heartbeatTimeout,
    isInOpenziti: true,
  },
  {
    section: 'raft',
    key: 'voteGuard',
    field: 'options.voteGuard',
    type: { kind: 'word', words: ['timeout', 'known-leader'] },
    doc: 'timeout: a voter ignores candidates for heartbeatTimeout after hearing from a leader; known-leader: also until it has forgotten that leader, as in hashicorp/raft.',
    default: 'known-leader',
    except: { real: 'timeout', plain: 'timeout' },
    openziti: 'behaves as with known-leader',
  },
  {
    section: 'raft',
    key: 'leaderLeaseTimeout',
    field: 'options.leaderLeaseTimeout',
    type: TIMEOUT,
    doc: 'A leader without contact to a quorum for this long steps down; at most heartbeatTimeout.',
    default: RAFT_DEFAULTS.leaderLeaseTimeout,
    except: { scenario: { text: 'heartbeatTimeout', of: ({ options }) => options.heartbeatTimeout } },
    isInOpenziti: true,
  },
  {
    section: 'raft',
    key: 'heartbeatInterval',
    field: 'options.heartbeatInterval',
    type: TIMEOUT,
    doc: 'A leader sends to all members at least this often.',
    default: { text: 'a tenth of heartbeatTimeout', of: defaultInterval },
  },
  {
    section: 'raft',
    key: 'clockDriftBound',
    field: 'options.clockDriftPpm',
    type: { kind: 'ppm', min: 0, max: 100_000 },
    doc: "The bound on every clock's error that leases allow for.",
    default: RAFT_DEFAULTS.clockDriftPpm,
  },
  {
    section: 'raft',
    key: 'reads',
    field: 'options.reads',
    type: { kind: 'word', words: ['lease', 'read-index'] },
    doc: 'lease: a leader with a valid lease serves reads immediately; read-index: after a round of heartbeats.',
    default: RAFT_DEFAULTS.reads,
    // A real machine can be suspended, which stops the clock of a lease.
    except: { real: 'read-index' },
    openziti: 'reads its own copy without either check',
  },
  {
    section: 'raft',
    key: 'maxAppendEntries',
    field: 'options.maxAppendEntries',
    type: count(1, 10_000),
    doc: 'Max entries in one message. A configuration file may have at most 1024.',
    default: RAFT_DEFAULTS.maxAppendEntries,
    isInOpenziti: true,
  },
  {
    section: 'raft',
    key: 'snapshotThreshold',
    field: 'options.snapshotThreshold',
    type: count(1, 1_000_000),
    doc: 'A snapshot is taken when this many entries have been applied since the last.',
    default: RAFT_DEFAULTS.snapshotThreshold,
    isInOpenziti: true,
    perNode: true,
  },
  {
    section: 'raft',
    key: 'trailingLogs',
    field: 'options.trailingLogs',
    type: count(0, 1_000_000),
    doc: 'Entries kept behind a snapshot.',
    default: RAFT_DEFAULTS.trailingLogs,
    isInOpenziti: true,
    perNode: true,
  },
  {
    section: 'raft',
    key: 'maxInflight',
    field: 'options.maxInflight',
    type: count(1, 1_000),
    doc: 'Max messages with entries in flight to one peer.',
    default: RAFT_DEFAULTS.maxInflight,
    perNode: true,
  },
  {
    section: 'raft',
    key: 'maxPending',
    field: 'options.maxPending',
    type: count(1, 100_000),
    doc: 'Max proposals, and max reads, waiting at a leader.',
    default: RAFT_DEFAULTS.maxPending,
    perNode: true,
  },
  {
    section: 'raft',
    key: 'maxSessions',
    field: 'options.maxSessions',
    type: count(1, 100_000),
    doc: 'Max client sessions.',
    default: RAFT_DEFAULTS.maxSessions,
  },
  {
    section: 'raft',
    key: 'maxApplyBatch',
    field: 'options.maxApplyBatch',
    type: count(1, 100_000),
    doc: 'Max entries applied in one batch.',
    default: RAFT_DEFAULTS.maxApplyBatch,
  },
  {
    section: 'raft',
    key: 'applyDelay',
    field: 'options.applyDelay',
    type: duration(0, HOUR),
    doc: 'Time between two batches of applying while entries wait; one that finds none waiting is applied at once.',
    default: RAFT_DEFAULTS.applyDelay,
  },
  {
    section: 'raft',
    key: 'preferredLeader',
    field: 'preferredLeader',
    type: BOOLEAN,
    doc: 'Whether this controller is a preferred leader.',
    default: false,
    isInOpenziti: true,
    perNode: true,
  },
  {
    section: 'raft',
    key: 'warnWhenLeaderlessFor',
    field: 'controller.leaderless.warnAfter',
    type: LEADERLESS_TIME,
    doc: 'A controller that has known no leader for longer than this warns.',
    default: MINUTE,
    isInOpenziti: true,
  },
  {
    section: 'raft',
    key: 'criticalWhenLeaderlessFor',
    field: 'controller.leaderless.criticalAfter',
    type: LEADERLESS_TIME,
    doc: 'A controller that has known no leader for longer than this reports a critical state.',
    default: {
      text: 'five times warnWhenLeaderlessFor',
      of: ({ controller }) => 5 * controller.leaderless.warnAfter,
    },
  },
  {
    section: 'raft',
    key: 'leaderlessEndsAfter',
    field: 'controller.leaderless.settledAfter',
    type: TIMEOUT,
    doc: 'A leader must have been known for this long without a break to end a leaderless episode.',
    default: { text: 'electionTimeout', of: ({ options }) => options.electionTimeout },
  },
  {
    section: 'controller.heartbeat',
    key: 'base_timeout',
    field: 'controller.heartbeat.baseTimeout',
    type: TIMEOUT,
    doc: 'A controller is offline after this long (plus twice the average delay) without proof of life.',
    default: 2 * SECOND,
  },
  {
    section: 'controller.heartbeat',
    key: 'dynamic_adjustment',
    field: 'controller.heartbeat.dynamicAdjustment',
    type: BOOLEAN,
    doc: 'Whether the average delay counts.',
    default: true,
  },
  {
    section: 'controller.heartbeat',
    key: 'interval',
    field: 'controller.heartbeat.interval',
    type: TIMEOUT,
    doc: 'Time between two heartbeats to the same controller.',
    default: 250 * MILLISECOND,
  },
  {
    section: 'controller',
    key: 'state_sync_interval',
    field: 'controller.stateSyncInterval',
    type: TIMEOUT,
    doc: 'Time between two runs of the task that compares what a controller sees with what the cluster has agreed on.',
    default: 5 * SECOND,
  },
  {
    section: 'controller',
    key: 'forwarding',
    field: 'controller.forwarding',
    type: BOOLEAN,
    doc: "Whether a follower forwards its clients' requests to the leader, instead of refusing them.",
    default: true,
    except: { real: false },
    outlastsConfig: true,
    openziti: 'forwards writes',
  },
  {
    section: 'controller',
    key: 'maxItems',
    field: 'controller.maxItems',
    type: count(1, 1_000),
    doc: "Lowers the limit of each of a controller's queues, caches, tables and audit log, so that a short test can fill them.",
    default: LIMITS.gossipEntries,
    seeds: { share: 0.15, value: [1, 4] },
  },
  {
    section: 'controller.join',
    key: 'timeout',
    field: 'controller.join.timeout',
    type: TIMEOUT,
    doc: 'A controller responds to a join request within this time.',
    default: DEFAULT_JOIN_TIMES.timeout,
  },
  {
    section: 'controller.join',
    key: 'stepTimeout',
    field: 'controller.join.stepTimeout',
    type: TIMEOUT,
    doc: 'Each check of a node, its reservation and the entry take at most this long.',
    default: DEFAULT_JOIN_TIMES.stepTimeout,
  },
  {
    section: 'controller.join',
    key: 'bindTimeout',
    field: 'controller.join.bindTimeout',
    type: TIMEOUT,
    doc: 'A new member that has not confirmed within this time that it has saved the cluster id is removed again.',
    default: DEFAULT_JOIN_TIMES.bindTimeout,
  },
  {
    section: 'controller.join',
    key: 'reservationTime',
    field: 'controller.join.reservationTime',
    type: TIMEOUT,
    doc: 'A node is reserved for a cluster for this long; longer than all steps together, or joins fail needlessly.',
    default: DEFAULT_JOIN_TIMES.reservationTime,
  },
  {
    section: 'discovery',
    key: 'bootstrapExpect',
    field: 'controller.bootstrapExpect',
    type: count(0, 101),
    doc: 'Number of blank nodes that bootstrap a cluster together. With 0, a simulated cluster exists from the start.',
    default: 0,
  },
  {
    section: 'discovery.retry',
    key: 'min',
    field: 'controller.retry.min',
    type: TIMEOUT,
    doc: 'The wait before the first retry of discovery. Later waits are longer.',
    default: SECOND,
  },
  {
    section: 'discovery.retry',
    key: 'max',
    field: 'controller.retry.max',
    type: TIMEOUT,
    doc: 'The max wait between two attempts. It must be at least twice `min`.',
    default: MINUTE,
  },
  {
    section: 'eviction',
    key: 'after',
    field: 'controller.eviction.after',
    type: duration(SECOND, 24 * HOUR),
    doc: 'A leader removes a member from which it has heard nothing for longer than this.',
    default: null,
  },
  {
    section: 'eviction',
    key: 'minVoters',
    field: 'controller.eviction.minimumVoters',
    type: count(1, 101),
    doc: 'Min number of voters that remain.',
    default: 3,
  },
] as const satisfies readonly Setting[];

/** A row of {@link SETTINGS}, with the literal types from which the type of a parsed file follows. */
export type SettingRow = (typeof TABLE)[number];

/**
 * The settings of a controller. The file reader, the generator, the shrinker, the real controller and the reference
 * all follow from this table. The defaults are those that the requirements specify (`docs/examples/articles.yaml`), and
 * otherwise OpenZiti's.
 */
export const SETTINGS: readonly Setting[] = TABLE;

/** The settings that may differ between nodes. */
export const NODE_SETTINGS: readonly Setting[] = SETTINGS.filter(({ perNode }) => perNode === true);

/** Returns a tenth of the heartbeat timeout, or half of the lease if the lease would expire within that. */
function defaultInterval({ options: { heartbeatTimeout, leaderLeaseTimeout } }: SettingValues): Micros {
  const usual = Math.round(heartbeatTimeout / HEARTBEATS_PER_TIMEOUT);
  return Math.max(1, usual < leaderLeaseTimeout ? usual : Math.floor(leaderLeaseTimeout / 2));
}
