import type { AwaitedState, Micros, NodeRef } from '../../../sim/index.ts';
import type { OperatorActionOf, OperatorKind, ScenarioAction } from './scenario.ts';
import type { Variant } from '../../../sim/format/yaml/keyed-union.ts';
import { after, requester, joiner, member } from './node-schemas.ts';
import { optional, record, required } from '../../../sim/format/yaml/record.ts';
import { oneOf, text } from '../../../sim/format/yaml/scalars.ts';
import { mapSchema } from '../../../sim/format/yaml/schema.ts';
import type { Schema } from '../../../sim/format/yaml/schema.ts';
import { isActionOf } from './scenario.ts';
import { at, span } from '../../../sim/format/faults/time-fields.ts';
import { ifDefined } from '../../../sim/format/yaml/if-defined.ts';

const by = optional('by', requester, 'The sender of the request. Default: random, usually the operator.');

const via = optional(
  'via',
  member,
  'The controller at which the operator makes the request, without any delay. Default: `by` sends it to any controller.',
);

/** Every operator's action that a scenario can list, by the key that identifies it. */
export const operatorVariants: readonly Variant<ScenarioAction>[] = [
  variant(
    'join',
    record('join', [
      at,
      after,
      required(
        'join',
        record('join: { node: NODE }', [
          required(
            'node',
            joiner,
            'The running node to add. Four more names stand for controllers that the join must refuse, and of which little else is simulated: `foreign` is initialized in another cluster, and `other-deployment`, `other-version` and `older-version` are blank.',
          ),
          optional(
            'as',
            oneOf(['learner']),
            'Joins as a permanent learner. Default: it becomes a voter once it has caught up.',
          ),
          optional(
            'via',
            joiner,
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
  variant(
    'init',
    record('init', [
      at,
      after,
      required(
        'init',
        member,
        'Bootstraps a cluster with this controller alone; rejected while it sees a cluster of its deployment.',
      ),
      by,
    ]),
    ({ init }) => ({ kind: 'init', node: init }),
    ({ node }) => ({ init: node }),
  ),
  variant(
    'apiDown',
    record('apiDown', [
      at,
      after,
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
      after,
      required(
        'transfer',
        record('transfer: { to: NODE }, or transfer: {}', [
          optional('to', member, 'The new leader. Default: the most up-to-date voter.'),
          via,
        ]),
        'Transfers leadership.',
      ),
      by,
    ]),
    ({ transfer }) => ({ kind: 'transfer', ...transfer }),
    (transfer) => ({ transfer }),
  ),
];

/** Returns the schema of a change to one member, such as `remove: ctrl2`. */
function ofNode(kind: 'remove' | 'promote' | 'demote', doc: string): Variant<ScenarioAction> {
  return variant(
    kind,
    record(kind, [at, after, required(kind, member, doc), via, by]),
    (r) => ({ kind, node: r[kind], ...ifDefined('via', r.via) }),
    (action) => ({
      ...({ [kind]: action.node } as Record<typeof kind, NodeRef>),
      ...ifDefined('via', action.via),
    }),
  );
}

/** Returns the schema of one kind of operator action, with its conversions from and to the file's syntax. */
function variant<
  K extends OperatorKind,
  R extends { readonly at: Micros; readonly after?: AwaitedState; readonly by?: NodeRef },
>(
  key: K,
  schema: Schema<R>,
  to: (record: R) => OperatorActionOf<K>,
  from: (action: OperatorActionOf<K>) => Omit<R, 'at' | 'after' | 'by'>,
): Variant<ScenarioAction> {
  return {
    key,
    schema: mapSchema(
      schema,
      (record): ScenarioAction => ({
        at: record.at,
        ...ifDefined('after', record.after),
        operator: to(record),
        ...ifDefined('by', record.by),
      }),
      (action) => {
        if (!isActionOf(action, key)) throw new Error(`this is not a ${key}`);
        return {
          at: action.at,
          ...ifDefined('after', action.after),
          ...from(action.operator),
          ...ifDefined('by', action.by),
        } as R;
      },
    ),
  };
}
