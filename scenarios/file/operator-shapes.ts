import type { Micros, NodeRef } from '../../sim/index.ts';
import type { OperatorAction } from '../raft-cluster/operator-action.ts';
import type { OperatorActionOf, OperatorKind, ScenarioAction } from './scenario.ts';
import type { Variant } from '../../format/yaml/keyed-union.ts';
import { given } from '../../format/faults/fault-variant.ts';
import { asker, member } from './node-shapes.ts';
import { durations, single } from '../../format/yaml/quantity.ts';
import { optional, record, required } from '../../format/yaml/record.ts';
import { oneOf, text } from '../../format/yaml/scalars.ts';
import { mapped } from '../../format/yaml/shape.ts';
import type { Shape } from '../../format/yaml/shape.ts';

const at = required('at', single(durations), 'When, counted from the start of the run.');

const by = optional('by', asker, 'Who asks; without it, that is drawn, and mostly it is the operator.');

/** Every operator's action that a scenario can list, by the key that identifies it. */
export const operatorVariants: readonly Variant<ScenarioAction>[] = [
  variant(
    'join',
    record('join', [
      at,
      required(
        'join',
        record('join: { node: NODE }', [
          required('node', member, 'The node to add, which runs.'),
          optional(
            'as',
            oneOf(['learner']),
            'As a learner for good; without it, as a voter once it has caught up.',
          ),
          optional(
            'via',
            member,
            'The controller that is asked, the joiner itself perhaps; without it, any of them.',
          ),
          optional(
            'address',
            text('an address, valid or not', '.*'),
            'Where the node is said to listen; without it, at its own address, which for `ctrl4` is `tls:ctrl4.lockstep:1280`.',
          ),
        ]),
        'Adds a running node to the cluster.',
      ),
      by,
    ]),
    ({ join }) => ({ kind: 'join', ...joined(join) }),
    (action) => ({ join: joined(action) }),
  ),
  variant(
    'init',
    record('init', [
      at,
      required(
        'init',
        member,
        'Founds a cluster with this controller alone; refused while it sees one of its deployment.',
      ),
      by,
    ]),
    (r) => ({ kind: 'init', node: r.init }),
    (action) => ({ init: action.node }),
  ),
  variant(
    'remove',
    record('remove', [at, required('remove', member, 'Removes this member from the cluster.'), by]),
    (r) => ({ kind: 'remove', node: r.remove }),
    (action) => ({ remove: action.node }),
  ),
  variant(
    'promote',
    record('promote', [at, required('promote', member, 'Makes this learner a voter.'), by]),
    (r) => ({ kind: 'promote', node: r.promote }),
    (action) => ({ promote: action.node }),
  ),
  variant(
    'demote',
    record('demote', [at, required('demote', member, 'Makes this voter a learner.'), by]),
    (r) => ({ kind: 'demote', node: r.demote }),
    (action) => ({ demote: action.node }),
  ),
  variant(
    'transfer',
    record('transfer', [
      at,
      required(
        'transfer',
        record('transfer: { to: NODE }, or transfer: {}', [
          optional('to', member, 'Who is to lead; without it, the voter that is most up to date.'),
        ]),
        'Hands leadership over.',
      ),
      by,
    ]),
    ({ transfer }) =>
      transfer.to === undefined ? { kind: 'transfer' } : { kind: 'transfer', to: transfer.to },
    (action) => ({ transfer: action.to === undefined ? {} : { to: action.to } }),
  ),
];

type Joined = Omit<OperatorActionOf<'join'>, 'kind'>;

function joined({ node, as, via, address }: Joined): Joined {
  return { node, ...given('as', as), ...given('via', via), ...given('address', address) };
}

/** One kind of action: how it is written, and what it is in a plan. */
function variant<K extends OperatorKind, R extends { readonly at: Micros; readonly by?: NodeRef }>(
  word: K,
  shape: Shape<R>,
  to: (record: R) => OperatorActionOf<K>,
  from: (action: OperatorActionOf<K>) => Omit<R, 'at' | 'by'>,
): Variant<ScenarioAction> {
  return {
    word,
    shape: mapped(
      shape,
      (record): ScenarioAction => ({ at: record.at, operator: to(record), ...given('by', record.by) }),
      (action) => {
        if (!('operator' in action) || !isOf(action.operator, word)) throw new Error(`this is no ${word}`);
        return { at: action.at, ...from(action.operator), ...given('by', action.by) } as R;
      },
    ),
  };
}

function isOf<K extends OperatorKind>(action: OperatorAction, kind: K): action is OperatorActionOf<K> {
  return action.kind === kind;
}
