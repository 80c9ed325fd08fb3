import type { Micros, NodeRef } from '../../sim/index.ts';
import type { OperatorActionOf, OperatorKind, ScenarioAction } from './scenario.ts';
import type { Variant } from '../../sim/format/yaml/keyed-union.ts';
import { requester, joiner, member } from './node-schemas.ts';
import { optional, record, required } from '../../sim/format/yaml/record.ts';
import { oneOf, text } from '../../sim/format/yaml/scalars.ts';
import { mapSchema } from '../../sim/format/yaml/schema.ts';
import type { Schema } from '../../sim/format/yaml/schema.ts';
import { isActionOf } from './scenario.ts';
import { at, span } from '../../sim/format/faults/time-fields.ts';
import { ifDefined } from '../../sim/format/yaml/if-defined.ts';

const by = optional('by', requester, 'The sender of the request. Default: random, usually the operator.');

/** Every operator's action that a scenario can list, by the key that identifies it. */
export const operatorVariants: readonly Variant<ScenarioAction>[] = [
  variant(
    'join',
    record('join', [
      at,
      required(
        'join',
        record('join: { node: NODE }', [
          required(
            'node',
            joiner,
            'The running node to add. Three more names stand for controllers that the join must refuse, and of which little else is simulated: `foreign` is initialized in another cluster, and `other-deployment` and `other-version` are blank.',
          ),
          optional(
            'as',
            oneOf(['learner']),
            'Joins as a permanent learner. Default: it becomes a voter once it has caught up.',
          ),
          optional(
            'via',
            member,
            'The controller that receives the request, which can be the joining node itself. Default: any controller.',
          ),
          optional(
            'address',
            text('an address, valid or not', '.*'),
            'The address given for the node. Default: its own address, which for `ctrl4` is `tls:ctrl4.lockstep:1280`.',
          ),
        ]),
        'Adds a running node to the cluster.',
      ),
      by,
    ]),
    ({ join }) => ({ kind: 'join', ...join }),
    (join) => ({ join }),
  ),
  ofNode(
    'init',
    'Bootstraps a cluster with this controller alone; rejected while it sees a cluster of its deployment.',
  ),
  variant(
    'apiDown',
    record('apiDown', [
      at,
      required(
        'apiDown',
        member,
        "Takes this controller's API down while its Raft port stays up, so that it fails the network check of a join.",
      ),
      required(
        'for',
        span,
        "How long the API is down, by the controller's clock; a restart ends the outage.",
      ),
    ]),
    (outage) => ({ kind: 'apiDown', node: outage.apiDown, for: outage.for }),
    (action) => ({ apiDown: action.node, for: action.for }),
  ),
  ofNode('remove', 'Removes this member from the cluster.'),
  ofNode('promote', 'Makes this learner a voter.'),
  ofNode('demote', 'Makes this voter a learner.'),
  variant(
    'transfer',
    record('transfer', [
      at,
      required(
        'transfer',
        record('transfer: { to: NODE }, or transfer: {}', [
          optional('to', member, 'The new leader. Default: the most up-to-date voter.'),
        ]),
        'Transfers leadership.',
      ),
      by,
    ]),
    ({ transfer }) => ({ kind: 'transfer', ...transfer }),
    (transfer) => ({ transfer }),
  ),
];

/** Returns the schema of an operator action whose only argument is a member, such as `remove: ctrl2`. */
function ofNode(kind: 'init' | 'remove' | 'promote' | 'demote', doc: string): Variant<ScenarioAction> {
  return variant(
    kind,
    record(kind, [at, required(kind, member, doc), by]),
    (r) => ({ kind, node: r[kind] }),
    ({ node }) => ({ [kind]: node }) as Record<typeof kind, NodeRef>,
  );
}

/** Returns the schema of one kind of operator action, with its conversions from and to the file's syntax. */
function variant<K extends OperatorKind, R extends { readonly at: Micros; readonly by?: NodeRef }>(
  key: K,
  schema: Schema<R>,
  to: (record: R) => OperatorActionOf<K>,
  from: (action: OperatorActionOf<K>) => Omit<R, 'at' | 'by'>,
): Variant<ScenarioAction> {
  return {
    key,
    schema: mapSchema(
      schema,
      (record): ScenarioAction => ({ at: record.at, operator: to(record), ...ifDefined('by', record.by) }),
      (action) => {
        if (!isActionOf(action, key)) throw new Error(`this is not a ${key}`);
        return { at: action.at, ...from(action.operator), ...ifDefined('by', action.by) } as R;
      },
    ),
  };
}
