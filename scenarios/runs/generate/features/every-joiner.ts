import { ACTOR, MILLISECOND, PEER, SECOND } from '../../../../sim/index.ts';
import type { AwaitedState, Micros, NodeRef, Stream } from '../../../../sim/index.ts';
import type { ScenarioAction } from '../../../input/file/scenario.ts';
import type { FeatureContext } from './feature.ts';
import { mayShrinkFreely } from './operator-sessions.ts';

/** A node that can be asked to join, and the actions from time 0 that make it one of its kind. */
interface Joiner {
  readonly node: NodeRef;
  readonly preparation?: readonly ScenarioAction[];
  /** The state in which the node exists, if that is a brief one. */
  readonly state?: string;
}

/** The time that a preparation gets, which is enough for a change of members. */
const PREPARATION: Micros = 2 * SECOND;

/** The kinds of node that an operator can ask to join. */
const JOINER_KINDS = [
  'blank',
  'voter',
  'learner',
  'removed',
  'founder',
  'wiped',
  'reinitialized',
  'replaced',
  'reserved',
] as const;

/** How to get a node of each kind. The cluster can do without `spare`, and without the initial voter `founder`. */
const JOINERS: Readonly<
  Record<(typeof JOINER_KINDS)[number], (spare: NodeRef, founder?: NodeRef) => Joiner>
> = {
  blank: (spare) => ({ node: '@newcomer', preparation: [{ at: 0, fault: { kind: 'start', node: spare } }] }),
  voter: () => ({ node: '@follower' }),
  learner: (spare) => ({
    node: '@learner',
    preparation: [{ at: 0, operator: { kind: 'demote', node: spare } }],
  }),
  removed: (spare) => ({
    node: '@removed',
    preparation: [{ at: 0, operator: { kind: 'remove', node: spare } }],
  }),
  founder: (spare, founder) => JOINERS.removed(founder ?? spare),
  wiped(spare) {
    const after = { state: 'disk-expendable', within: MILLISECOND };
    return {
      node: spare,
      preparation: [{ at: 0, after, fault: { kind: 'diskWipe', node: spare, for: SECOND } }],
    };
  },
  reinitialized(spare) {
    // Only a node that has not found the cluster yet accepts `init`.
    const init = { at: SECOND + 20 * MILLISECOND, operator: { kind: 'init', node: spare } } as const;
    return { node: spare, preparation: [...(JOINERS.wiped(spare).preparation ?? []), init] };
  },
  replaced(spare) {
    // One voter learns of the removal and of the return together.
    const isolate = { at: 0, fault: { kind: 'isolate', node: '@follower', for: 4 * PREPARATION } } as const;
    const wipe = {
      at: PREPARATION - 100 * MILLISECOND,
      fault: { kind: 'diskWipe', node: '@removed', for: MILLISECOND },
    } as const;
    return { node: spare, preparation: [isolate, ...(JOINERS.removed(spare).preparation ?? []), wipe] };
  },
  reserved(spare) {
    // A blank node asks to join by itself.
    const wipe = {
      at: PREPARATION,
      fault: { kind: 'diskWipe', node: '@removed', for: MILLISECOND },
    } as const;
    const preparation = [
      ...(JOINERS.removed(spare).preparation ?? []),
      wipe,
      ...(JOINERS.blank(spare).preparation ?? []),
    ];
    return { node: ACTOR, preparation, state: 'join-reserved' };
  },
};

/** The number of kinds that one run tries. */
const KINDS_PER_RUN = 3;

/** Asks some kinds of node to join, as a voter and as a learner, each with a leader and during an election. */
export function generateJoinsOfEveryKind(context: FeatureContext, stream: Stream): readonly ScenarioAction[] {
  const { dismissible, spares, end } = context;
  const expendable = mayShrinkFreely(context) ? spares : dismissible;
  if (expendable.length === 0) return [];
  const spare = stream.pick(expendable);
  return stream
    .shuffle(JOINER_KINDS)
    .slice(0, KINDS_PER_RUN)
    .flatMap((kind) => {
      const start = stream.int(0, Math.floor(end / 2));
      const actions = joinsOf(JOINERS[kind](spare, context.expendable[0]), end, stream);
      return actions.map((action) => ({ ...action, at: start + action.at }));
    });
}

function joinsOf(
  { node, preparation = [], state }: Joiner,
  within: Micros,
  stream: Stream,
): readonly ScenarioAction[] {
  const join = (via: NodeRef, after: AwaitedState): ScenarioAction => ({
    at: state === undefined ? PREPARATION : 0,
    after,
    operator: { kind: 'join', node, via, ...(stream.chance(0.5) && { as: 'learner' }) },
  });
  if (state === undefined)
    return [
      ...preparation,
      join('@leader', { state: 'leader-serving', within }),
      join(ACTOR, { state: 'vote', within }),
    ];
  // A reservation ends before an election would come by chance, so the leader that has made it fails.
  const after = { state, within };
  const crash = { at: 0, after, fault: { kind: 'crash', node: PEER, for: PREPARATION } } as const;
  return [...preparation, ...(stream.chance(0.5) ? [join(PEER, after)] : [crash, join('@follower', after)])];
}
