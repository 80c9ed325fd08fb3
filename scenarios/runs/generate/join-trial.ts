import { MILLISECOND } from '../../../sim/index.ts';
import type { FaultTrigger, Fault, Micros, NodeRef, Stream } from '../../../sim/index.ts';
import type { ScenarioAction, OperatorActionOf } from '../../input/file/scenario.ts';
import { drawMultiple, pickWeighted } from './random-values.ts';
import { faultDuration } from './fault-context.ts';
import type { FaultContext } from './fault-context.ts';
import { triggerOf } from './single-fault.ts';

/**
 * The unit, in microseconds, in which the faults of an interrupted join are timed. It is about the longest
 * round trip with the default network delays.
 */
const ROUND_TRIP: Micros = 400 * MILLISECOND;

/**
 * Generates a join that is interrupted by a fault at one of its steps. The node may be blank or not, and
 * running or not. Any controller, including the node itself, may receive the request, with the correct
 * address or a wrong one. The operator often retries.
 */
export function generateJoinTrial(
  context: FaultContext,
  at: Micros,
  stream: Stream,
): readonly ScenarioAction[] {
  const node = drawJoiner(context, stream);
  if (node === null) return [];
  const spare = context.spares.includes(node);
  const returns = spare && stream.chance(0.5) && context.dismissible.includes(node);
  const prelude = returns ? generateReturn(node, at, stream) : [];
  const started = prelude.at(-1)?.at ?? at;
  const up = spare && stream.chance(0.85);
  const requestedAt = started + drawMultiple(stream, ROUND_TRIP, 0, 4);
  const join = joinOf(context, node, stream);
  const actions: ScenarioAction[] = [...prelude];
  if (up) actions.push({ at: started, fault: { kind: 'start', node } });
  actions.push({ at: requestedAt, operator: join });
  if (stream.chance(0.7)) {
    // An armed crash waits for its trigger. Any other fault must be timed to hit the join in progress.
    const fault = generateJoinFault(context, node, stream);
    const armed = fault.kind === 'crash' && fault.when !== undefined;
    actions.push({ at: armed ? started : requestedAt + drawMultiple(stream, ROUND_TRIP, 0, 6), fault });
  }
  if (stream.chance(0.5)) {
    actions.push({
      at: requestedAt + drawMultiple(stream, ROUND_TRIP, 0, 20),
      operator: joinOf(context, node, stream),
    });
  }
  return actions;
}

function drawJoiner(context: FaultContext, stream: Stream): NodeRef | null {
  const who = pickWeighted(stream, [
    ['spare', 8],
    ['member', 2],
    ['removed', 1],
  ]);
  if (who === 'removed') return '@removed';
  if (who === 'member' || context.spares.length === 0) return stream.pick(context.voters);
  return stream.pick(context.spares);
}

/** Generates the removal of a node and the wipe of its disk, so that it returns with a new incarnation. */
function generateReturn(node: NodeRef, at: Micros, stream: Stream): readonly ScenarioAction[] {
  const wiped = at + drawMultiple(stream, ROUND_TRIP, 1, 10);
  const down = drawMultiple(stream, ROUND_TRIP, 0, 3);
  return [
    { at, operator: { kind: 'remove', node } },
    { at: wiped, fault: { kind: 'diskWipe', node: '@removed', for: down } },
    { at: wiped + down, fault: { kind: 'start', node } },
  ];
}

/** Draws a request to join the node, through any controller, and sometimes with a wrong address. */
export function joinOf(context: FaultContext, node: NodeRef, stream: Stream): OperatorActionOf<'join'> {
  const via = drawReceiver(context, node, stream);
  return {
    kind: 'join',
    node,
    ...(stream.chance(0.25) ? { as: 'learner' as const } : {}),
    ...(via === null ? {} : { via }),
    ...(stream.chance(0.12) ? { address: stream.pick(WRONG_ADDRESSES) } : {}),
  };
}

/** Wrong addresses for a join: an unused one, another member's, and two invalid ones. */
const WRONG_ADDRESSES = [
  'tls:nowhere.lockstep:1280',
  'tls:ctrl1.lockstep:1280',
  'ctrl1',
  'tls:ctrl1:0',
] as const;

function drawReceiver(context: FaultContext, node: NodeRef, stream: Stream): NodeRef | null {
  const whom = pickWeighted(stream, [
    ['any', 3],
    ['leader', 1],
    ['follower', 2],
    ['voter', 2],
    ['joiner', 2],
    ['spare', 1],
  ]);
  switch (whom) {
    case 'any':
      return null;
    case 'leader':
      return '@leader';
    case 'follower':
      return '@follower';
    case 'voter':
      return stream.pick(context.voters);
    case 'joiner':
      return node;
    case 'spare':
      return context.spares.length === 0 ? null : stream.pick(context.spares);
  }
}

/**
 * Draws the fault that interrupts a join: a crash between two effects of a step, a pause, or a cut link
 * between the leader and the joining node.
 */
function generateJoinFault(context: FaultContext, node: NodeRef, stream: Stream): Fault {
  const target = pickWeighted(stream, [
    ['leader', 4],
    ['joiner', 4],
    ['to', 1],
    ['from', 1],
    ['both', 1],
    ['pause', 1],
  ]);
  const duration = (): Micros => faultDuration(context, stream);
  switch (target) {
    case 'leader':
      return { kind: 'crash', node: '@leader', when: leaderPoint(stream), for: duration() };
    case 'joiner':
      return { kind: 'crash', node, when: joinerPoint(stream), for: duration() };
    case 'to':
      return { kind: 'cut', link: { from: '@leader', to: node }, for: duration() };
    case 'from':
      return { kind: 'cut', link: { from: node, to: '@leader' }, for: duration() };
    case 'both':
      return { kind: 'isolate', node, for: duration() };
    case 'pause':
      return { kind: 'pause', node: stream.chance(0.5) ? '@leader' : node, for: duration() };
  }
}

function leaderPoint(stream: Stream): FaultTrigger {
  const trigger = pickWeighted(stream, [
    ['join-check', 4],
    ['join-reserve', 2],
    ['join-bind', 3],
    ['append', 1],
    ['save', 1],
    ['saved', 1],
  ]);
  return triggerOf(trigger, trigger === 'join-check' ? stream.int(1, 3) : stream.int(1, 2));
}

function joinerPoint(stream: Stream): FaultTrigger {
  const trigger = pickWeighted(stream, [
    ['join-ask', 1],
    ['join-finding', 4],
    ['join-reserved', 3],
    ['join-bound', 3],
    ['save', 3],
    ['saved', 3],
  ]);
  return triggerOf(trigger, trigger === 'join-finding' ? stream.int(1, 3) : stream.int(1, 2));
}
