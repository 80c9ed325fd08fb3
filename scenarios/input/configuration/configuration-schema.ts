import { ifDefined } from '../../../sim/format/yaml/if-defined.ts';
import { listOf } from '../../../sim/format/yaml/list-schema.ts';
import { optional, record } from '../../../sim/format/yaml/record.ts';
import { UNREADABLE } from '../../../sim/format/yaml/schema.ts';
import type { Schema, ValueOf } from '../../../sim/format/yaml/schema.ts';
import { fieldsIn } from '../settings/fields.ts';
import type { StatedForNode, StatedIn } from '../settings/fields.ts';
import { address } from './address-schema.ts';
import { RANGE_VALUES, SINGLE_VALUES } from './value-schemas.ts';
import type { ValueSchemas } from './value-schemas.ts';
import { UNUSED_CTRL_KEYS, UNUSED_CTRL_OPTIONS, UNUSED_RAFT_KEYS, UNUSED_SECTIONS } from './unused-keys.ts';
import { keyIn } from './key-in.ts';

/** The Raft settings of a controller's file. The names are OpenZiti's where it has the setting. */
export type RaftSettings = StatedIn<'raft'>;

/** The `controller` section of a controller's file, which configures the layer above Raft (requirement S1.7). */
interface ControllerConfig extends StatedIn<'controller'> {
  readonly heartbeat?: StatedIn<'controller.heartbeat'>;
  readonly join?: StatedIn<'controller.join'>;
}

/**
 * Returns the schema of the `controller` section. `state_sync_interval` may be next to `heartbeat:` or inside
 * it, because its indentation in the published example is ambiguous, but not in both places.
 */
function controllerSchema(form: ValueSchemas): Schema<ControllerConfig> {
  const own = fieldsIn('controller', form);
  const written = record('what a controller does above Raft', [
    optional(
      'heartbeat',
      record('how controllers watch each other: { base_timeout, dynamic_adjustment, interval }', [
        ...fieldsIn('controller.heartbeat', form),
        ...own.filter((field) => field.key === 'state_sync_interval'),
      ]),
      'How controllers watch each other.',
    ),
    ...own,
    optional(
      'join',
      record(
        'how joins are timed: { timeout, stepTimeout, bindTimeout, reservationTime }',
        fieldsIn('controller.join', form),
      ),
      'How joins are timed.',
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
  return record(
    'where a controller looks for the others: { seeds, dns, registries, bootstrapExpect, retry }',
    [
      ...fieldsIn('discovery', form),
      optional(
        'seeds',
        listOf(address, 'addresses', { max: 101, distinct: true }),
        'Addresses that are contacted first. No effect in a simulation: its nodes know of each other by themselves.',
      ),
      optional(
        'dns',
        listOf(address, 'addresses', { max: 5, distinct: true }),
        'No effect: a real controller contacts only its seeds, and a simulation has its DNS resolvers in discovery of the scenario.',
      ),
      optional('registries', listOf(address, 'addresses', { max: 5, distinct: true }), 'No effect, as dns.'),
      optional(
        'retry',
        record('the waits between two attempts: { min, max }', fieldsIn('discovery.retry', form)),
        'How long a controller waits before it retries discovery.',
      ),
    ],
  );
}

/** The discovery settings of a controller's file (requirement S0.1). */
type DiscoveryConfig = ValueOf<ReturnType<typeof discoverySchema>>;

/**
 * Returns the schema of the `eviction` section, which says when unreachable members are removed (requirement
 * S0.4).
 */
function evictionSchema(form: ValueSchemas) {
  return record('when members that have gone are removed: { after, minVoters }', fieldsIn('eviction', form));
}

/** The settings for the removal of unreachable members (requirement S0.4). */
type EvictionConfig = ValueOf<ReturnType<typeof evictionSchema>>;

/** A description of a controller's file, for error messages. */
export const CONFIGURATION_DESCRIPTION =
  'the configuration of a controller: { raft, controller, discovery, eviction, ctrl }';

/**
 * Returns the schema of a controller's YAML file. `cluster:` is OpenZiti's newer name for `raft:`, and
 * stating both is an error.
 */
function configurationSchema(form: ValueSchemas): Schema<ControllerConfiguration> {
  const raft = record(
    'the Raft settings of a controller',
    fieldsIn('raft', form),
    form.unused(UNUSED_RAFT_KEYS),
  );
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
  readonly raft?: StatedForNode;
}
