import { ifDefined } from '../../sim/format/yaml/if-defined.ts';
import { listOf } from '../../sim/format/yaml/list-schema.ts';
import { partsPerMillion, single } from '../../sim/format/yaml/quantity.ts';
import { optional, record } from '../../sim/format/yaml/record.ts';
import { oneOf } from '../../sim/format/yaml/scalars.ts';
import { UNREADABLE } from '../../sim/format/yaml/schema.ts';
import type { Schema, ValueOf } from '../../sim/format/yaml/schema.ts';
import { HOUR, MILLISECOND, SECOND } from '../../sim/index.ts';
import { address } from './address-schema.ts';
import { RANGE_VALUES, SINGLE_VALUES } from './value-schemas.ts';
import type { ValueSchemas } from './value-schemas.ts';
import { UNUSED_CTRL_KEYS, UNUSED_CTRL_OPTIONS, UNUSED_RAFT_KEYS, UNUSED_SECTIONS } from './unused-keys.ts';
import { keyIn } from './key-in.ts';
import type { ControllerConfig } from './settings.ts';

/** Returns the schema of the `raft` section. */
function raftSchema(form: ValueSchemas) {
  /**
   * The schema of a Raft timeout, from 1 ms to 1 h. Shorter timeouts would flood a run with heartbeats, and
   * with longer ones nothing would happen.
   */
  const timeout = form.duration(MILLISECOND, HOUR);
  /**
   * The schema of a threshold for the warning that there is no leader, from 10 s to 24 h. OpenZiti ignores
   * shorter values, but here they are an error (requirement S4.1).
   */
  const leaderlessTimeout = form.duration(10 * SECOND, 24 * HOUR);
  return record(
    'the Raft settings of a controller',
    [
      optional(
        'electionTimeout',
        timeout,
        'An undecided election restarts after one to two times this. Default 5s.',
      ),
      optional(
        'heartbeatTimeout',
        timeout,
        'A follower that hears no leader starts an election after one to three times this; for this long after hearing one it grants no vote. Default 3s.',
      ),
      optional(
        'voteGuard',
        oneOf(['timeout', 'known-leader']),
        'timeout: a voter ignores candidates for heartbeatTimeout after hearing from a leader; known-leader: also until it has forgotten that leader, as in hashicorp/raft. Default: known-leader for simulated controllers, otherwise timeout.',
      ),
      optional(
        'leaderLeaseTimeout',
        timeout,
        'A leader without contact to a quorum for this long steps down; at most heartbeatTimeout. Default 3s.',
      ),
      optional(
        'heartbeatInterval',
        timeout,
        'A leader sends to all members at least this often. Default: a tenth of heartbeatTimeout.',
      ),
      optional(
        'clockDriftBound',
        single(partsPerMillion, [0, 100_000]),
        "The bound on every clock's error that leases allow for. Default 500ppm.",
      ),
      optional(
        'reads',
        oneOf(['lease', 'read-index']),
        'lease: a leader with a valid lease serves reads immediately; read-index: after a round of heartbeats. Default lease.',
      ),
      optional('maxAppendEntries', form.count(1, 10_000), 'Max entries in one message. Default 64.'),
      optional(
        'maxInflight',
        form.count(1, 1_000),
        'Max messages with entries in flight to one peer. Default 16.',
      ),
      optional(
        'snapshotThreshold',
        form.count(1, 1_000_000),
        'A snapshot is taken when this many entries have been applied since the last. Default 500.',
      ),
      optional('trailingLogs', form.count(0, 1_000_000), 'Entries kept behind a snapshot. Default 500.'),
      optional(
        'maxPending',
        form.count(1, 100_000),
        'Max proposals, and max reads, waiting at a leader. Default 256.',
      ),
      optional('maxSessions', form.count(1, 100_000), 'Max client sessions. Default 64.'),
      optional('maxApplyBatch', form.count(1, 100_000), 'Max entries applied in one batch. Default 64.'),
      optional(
        'applyDelay',
        form.duration(0, HOUR),
        'Time between two batches of applying while entries wait; one that finds none waiting is applied at once. Default 0s.',
      ),
      optional(
        'preferredLeader',
        form.boolean,
        'Whether this controller is a preferred leader. Default false.',
      ),
      optional(
        'warnWhenLeaderlessFor',
        leaderlessTimeout,
        'A controller that has known no leader for longer than this warns. Default 1m.',
      ),
      optional(
        'criticalWhenLeaderlessFor',
        leaderlessTimeout,
        'A controller that has known no leader for longer than this reports a critical state. Default: five times warnWhenLeaderlessFor.',
      ),
      optional(
        'leaderlessEndsAfter',
        timeout,
        'A leader must have been known for this long without a break to end a leaderless episode. Default: electionTimeout.',
      ),
    ],
    form.unused(UNUSED_RAFT_KEYS),
  );
}

/** The Raft settings of a controller's file. The names are OpenZiti's where it has the setting. */
export type RaftSettings = ValueOf<ReturnType<typeof raftSchema>>;

/**
 * Returns the schema of the `controller` section. `state_sync_interval` may be next to `heartbeat:` or inside
 * it, because its indentation in the published example is ambiguous, but not in both places.
 */
function controllerSchema(form: ValueSchemas): Schema<ControllerConfig> {
  const timeout = form.duration(MILLISECOND, HOUR);
  const syncInterval = optional(
    'state_sync_interval',
    timeout,
    'Time between two runs of the task that compares what a controller sees with what the cluster has agreed on. Default 5s.',
  );
  const written = record('what a controller does above Raft', [
    optional(
      'heartbeat',
      record('how controllers watch each other: { base_timeout, dynamic_adjustment, interval }', [
        optional(
          'base_timeout',
          timeout,
          'A controller is offline after this long (plus twice the average delay) without proof of life. Default 2s.',
        ),
        optional('dynamic_adjustment', form.boolean, 'Whether the average delay counts. Default true.'),
        optional('interval', timeout, 'Time between two heartbeats to the same controller. Default 250ms.'),
        syncInterval,
      ]),
      'How controllers watch each other.',
    ),
    syncInterval,
    optional(
      'join',
      record('how joins are timed: { timeout, stepTimeout, bindTimeout, reservationTime }', [
        optional(
          'timeout',
          timeout,
          'A controller responds to a join request within this time. Default 30s.',
        ),
        optional(
          'stepTimeout',
          timeout,
          'Each check of a node, its reservation and the entry take at most this long. Default 5s.',
        ),
        optional(
          'bindTimeout',
          timeout,
          'A member whose node has not been bound after this time is removed again. Default 15s.',
        ),
        optional(
          'reservationTime',
          timeout,
          'A node is reserved for a cluster for this long; longer than all steps together, or joins fail needlessly. Default 1m.',
        ),
      ]),
      'How joins are timed.',
    ),
    optional(
      'forwarding',
      form.boolean,
      "Whether a follower forwards its clients' requests to the leader, instead of refusing them. Default: true for simulated controllers, except in a shrunk scenario; otherwise false.",
    ),
  ]);
  return {
    ...written,
    read(node, location) {
      const value = written.read(node, location);
      if (value === UNREADABLE) return UNREADABLE;
      const { heartbeat, state_sync_interval: beside, ...others } = value;
      if (heartbeat === undefined) return value;
      const { state_sync_interval: inside, ...rest } = heartbeat;
      if (beside !== undefined && inside !== undefined) {
        const key = keyIn(keyIn(node, 'heartbeat')?.value, 'state_sync_interval')?.key ?? node;
        location.key('heartbeat').report(key, {
          found: 'state_sync_interval a second time',
          expected: 'it once, next to heartbeat or inside it',
        });
        return UNREADABLE;
      }

      return {
        ...others,
        heartbeat: rest,
        ...ifDefined('state_sync_interval', beside ?? inside),
      };
    },
  };
}

/**
 * Returns the schema of the `discovery` section, which says where to look for the cluster, but never who its
 * members are (requirement S0.1).
 */
function discoverySchema(form: ValueSchemas) {
  const wait = form.duration(MILLISECOND, HOUR);
  return record(
    'where a controller looks for the others: { seeds, dns, registries, bootstrapExpect, retry }',
    [
      optional(
        'bootstrapExpect',
        form.count(0, 101),
        'Number of blank nodes that bootstrap a cluster together. Default 0: the cluster exists from the start.',
      ),
      optional(
        'seeds',
        listOf(address, 'addresses', { max: 101, distinct: true }),
        'Addresses that are contacted first. No effect in a simulation: its nodes know of each other by themselves.',
      ),
      optional(
        'dns',
        listOf(address, 'addresses', { max: 5, distinct: true }),
        'DNS resolvers that are queried next. No effect in a simulation: its services are in discovery of the scenario.',
      ),
      optional(
        'registries',
        listOf(address, 'addresses', { max: 5, distinct: true }),
        'Registries that are queried next, and told where this controller is. No effect in a simulation, as dns.',
      ),
      optional(
        'retry',
        record('the waits between two attempts: { min, max }', [
          optional('min', wait, 'The shortest, used first. Default 1s.'),
          optional('max', wait, 'The longest; at least twice min. Default 1m.'),
        ]),
        'How long a controller waits before it retries discovery.',
      ),
    ],
  );
}

/** The discovery settings of a controller's file (requirement S0.1). */
export type DiscoveryConfig = ValueOf<ReturnType<typeof discoverySchema>>;

/**
 * Returns the schema of the `eviction` section, which says when unreachable members are removed (requirement
 * S0.4).
 */
function evictionSchema(form: ValueSchemas) {
  return record('when members that have gone are removed: { after, minVoters }', [
    optional(
      'after',
      form.duration(SECOND, 24 * HOUR),
      'A leader removes a member from which it has heard nothing for longer than this. Default: no member is removed for silence.',
    ),
    optional('minVoters', form.count(1, 101), 'Min number of voters that remain. Default 3.'),
  ]);
}

/** The settings for the removal of unreachable members (requirement S0.4). */
export type EvictionConfig = ValueOf<ReturnType<typeof evictionSchema>>;

/** A description of a controller's file, for error messages. */
export const CONFIGURATION_DESCRIPTION =
  'the configuration of a controller: { raft, controller, discovery, eviction, ctrl }';

/**
 * Returns the schema of a controller's YAML file. `cluster:` is OpenZiti's newer name for `raft:`, and
 * stating both is an error.
 */
function configurationSchema(form: ValueSchemas): Schema<ControllerConfiguration> {
  const raft = raftSchema(form);
  const written = record(
    CONFIGURATION_DESCRIPTION,
    [
      optional('raft', raft, 'Consensus.'),
      optional('cluster', raft, 'The newer name of raft.'),
      optional('controller', controllerSchema(form), 'What a controller does above Raft.'),
      optional('discovery', discoverySchema(form), 'Where a controller looks for the others.'),
      optional('eviction', evictionSchema(form), 'When members that have gone are removed.'),
      optional(
        'ctrl',
        record(
          "OpenZiti's control channel: { options: { advertiseAddress } }",
          [
            optional(
              'options',
              record(
                'the options of the control channel: { advertiseAddress }',
                [
                  optional(
                    'advertiseAddress',
                    address,
                    'Where the others reach this controller. No effect in a simulation, where addresses follow from names.',
                  ),
                ],
                form.unused(UNUSED_CTRL_OPTIONS),
              ),
              'Its options.',
            ),
          ],
          form.unused(UNUSED_CTRL_KEYS),
        ),
        "OpenZiti's control channel.",
      ),
    ],
    form.unused(UNUSED_SECTIONS),
  );
  return {
    expected: written.expected,
    read(node, location) {
      const value = written.read(node, location);
      if (value === UNREADABLE) return UNREADABLE;
      const { raft: older, cluster: newer, controller, discovery, eviction, ctrl } = value;
      if (older !== undefined && newer !== undefined && location.source.ignored === undefined) {
        location.key('cluster').report(keyIn(node, 'cluster')?.key ?? node, {
          found: 'both cluster and raft',
          expected: 'one of the two: cluster is the newer name of raft',
        });
        return UNREADABLE;
      }
      return {
        ...ifDefined('raft', newer ?? older),
        ...ifDefined('controller', controller),
        ...ifDefined('discovery', discovery),
        ...ifDefined('eviction', eviction),
        ...ifDefined('address', ctrl?.options?.advertiseAddress),
      };
    },
    print({ address: own, ...sections }) {
      const ctrl = own === undefined ? {} : { ctrl: { options: { advertiseAddress: own } } };
      return written.print({ ...sections, ...ctrl });
    },
    jsonSchema: () => written.jsonSchema(),
  };
}

/** The schema of a scenario's `config`, whose values may be ranges. */
export const drawnConfiguration = configurationSchema(RANGE_VALUES);

/**
 * The schema of a controller's own configuration file, in which each setting has one value instead of a
 * range.
 */
export const plainConfiguration = configurationSchema(SINGLE_VALUES);

/**
 * The settings that a controller's YAML states. Durations are in microseconds, and omitted keys are absent. A
 * {@link Range} has equal ends in a controller's own file; in a scenario, each seed draws one value from it.
 */
export interface ControllerConfiguration {
  readonly raft?: RaftSettings;
  readonly controller?: ControllerConfig;
  readonly discovery?: DiscoveryConfig;
  readonly eviction?: EvictionConfig;
  /**
   * The controller's own address, from `ctrl.options.advertiseAddress`. Only a controller's own file has it.
   */
  readonly address?: string;
}

/**
 * The settings that a scenario can state for a single node, because they need not be the same on all nodes.
 */
export interface NodeConfiguration {
  readonly raft?: Pick<
    RaftSettings,
    'preferredLeader' | 'snapshotThreshold' | 'trailingLogs' | 'maxInflight' | 'maxPending'
  >;
}
