import { MILLISECOND, SECOND } from '../../../../sim/index.ts';
import type { Micros, NodeRef, Stream } from '../../../../sim/index.ts';
import type { OperatorKind, ScenarioAction } from '../../../input/file/scenario.ts';
import type { OperatorAction } from '../../../nodes/raft-cluster/operator-action.ts';
import { OPERATOR, clientName } from '../../../nodes/raft-cluster/system.ts';
import { faultDuration } from '../fault-context.ts';
import { drawMultiple } from '../random-values.ts';
import type { FeatureContext } from './feature.ts';
import { mistypedAddress } from './mistyped-address.ts';

/** The kinds of request in a session. `init` has features of its own. */
type RequestKind = Exclude<OperatorKind, 'init'>;

/** How often an operator makes each kind of request. */
const WEIGHTS: readonly (readonly [kind: RequestKind, weight: number])[] = [
  ['join', 8],
  ['promote', 5],
  ['demote', 4],
  ['remove', 4],
  ['transfer', 4],
  ['apiDown', 1],
];

/** For each kind of request, a node on which it usually has an effect. */
const USUAL_TARGETS: Readonly<Record<RequestKind, NodeRef>> = {
  join: '@removed',
  promote: '@learner',
  demote: '@follower',
  remove: '@follower',
  transfer: '@follower',
  apiDown: '@leader',
};

/**
 * Generates the sessions of operators who neither wait for a response nor look at the cluster first. A session has
 * several requests in quick succession, of any kind but `init`, mostly about the same node. So they are concurrent, repeated
 * and often contradict each other. Some sessions begin as the leader is lost, or in the election after that.
 */
export function generateOperatorSessions(context: FeatureContext, stream: Stream): readonly ScenarioAction[] {
  const pace = stream.pick([4 * SECOND, 8 * SECOND, 16 * SECOND]);
  const actions: ScenarioAction[] = [];
  for (let at = stream.int(0, pace); at < context.end; at += stream.int(1, 2 * pace)) {
    actions.push(...generateSession(context, at, stream));
    if (stream.chance(0.5)) actions.push(generateLeaderLoss(context, at, stream));
  }
  return actions;
}

function generateSession(context: FeatureContext, start: Micros, stream: Stream): readonly ScenarioAction[] {
  const requesters = [OPERATOR, ...Array.from({ length: context.clients }, (_, index) => clientName(index))];
  const actions: ScenarioAction[] = [];
  // A removed node can return only with a blank disk. Without this, the cluster would only ever shrink.
  if (!mayBootstrapAgain(context) && stream.chance(0.5))
    actions.push({ at: start, fault: { kind: 'diskWipe', node: '@removed', for: stream.int(1, SECOND) } });
  let kind = anyKind(context, stream);
  let node = stream.chance(0.5) ? USUAL_TARGETS[kind] : anyNode(context, stream);
  let at = start;
  for (let left = stream.int(1, 4); left > 0; left--) {
    if (kind === 'join' && !node.startsWith('@')) actions.push({ at, fault: { kind: 'start', node } });
    actions.push({ at, operator: requestOf(context, kind, node, stream), by: stream.pick(requesters) });
    if (stream.chance(0.4)) node = anyNode(context, stream);
    if (stream.chance(0.7)) kind = anyKind(context, stream);
    at += stream.int(1, stream.pick([MILLISECOND, 400 * MILLISECOND, 2 * SECOND]));
  }
  return actions;
}

/**
 * Draws a fault of the leader that outlasts an election. It comes as the leader saves its next entry, so that no other
 * node has the change, or while the change is replicated, or so early that the session meets the election.
 */
function generateLeaderLoss(
  { timing, scale }: FeatureContext,
  session: Micros,
  stream: Stream,
): ScenarioAction {
  const fault = { node: '@leader', for: drawMultiple(stream, scale, 0.6, 1.5) };
  if (stream.chance(0.6))
    return { at: session, fault: { kind: 'isolate', ...fault, when: { on: 'save', n: 1 } } };
  const offset = stream.chance(0.5)
    ? stream.int(0, 4 * timing.latency[1])
    : -drawMultiple(stream, timing.heartbeatTimeout, 1, 3);
  const kind = stream.pick(['isolate', 'crash', 'pause'] as const);
  return { at: Math.max(0, session + offset), fault: { kind, ...fault } };
}

function anyKind(context: FeatureContext, stream: Stream): RequestKind {
  const kind = stream.weighted(WEIGHTS);
  // Raft survives lost disks only while they are a minority of the voters, so those runs keep their voters.
  if (context.losable.length > 0 && (kind === 'remove' || kind === 'demote')) return 'promote';
  return kind === 'remove' && mayBootstrapAgain(context) ? 'demote' : kind;
}

/** Whether any member may be removed or demoted: no voter loses its disk, and wiped nodes cannot bootstrap. */
export function mayShrinkFreely(context: FeatureContext): boolean {
  return context.losable.length === 0 && !mayBootstrapAgain(context);
}

/** Whether removed and wiped nodes could become enough to bootstrap a second cluster, which nobody has asked for. */
function mayBootstrapAgain({ controller, voters, spares }: FeatureContext): boolean {
  return controller.bootstrapExpect > 0 && controller.bootstrapExpect < voters.length + spares.length;
}

/** The other outsiders belong to the feature `unfitNodes`. */
const REQUESTED_OUTSIDERS = ['foreign', 'other-deployment', 'other-version'];

function anyNode({ voters, spares }: FeatureContext, stream: Stream): NodeRef {
  return stream.pick(
    stream.chance(0.7) ? [...voters, ...spares] : ['@leader', '@follower', '@learner', '@removed'],
  );
}

function requestOf(
  context: FeatureContext,
  kind: RequestKind,
  node: NodeRef,
  stream: Stream,
): OperatorAction {
  switch (kind) {
    case 'join':
      return {
        kind,
        node: stream.chance(0.15) ? stream.pick(REQUESTED_OUTSIDERS) : node,
        ...(stream.chance(0.25) && { as: 'learner' }),
        ...(stream.chance(0.5) && { via: anyNode(context, stream) }),
        ...(stream.chance(0.2) && { address: mistypedAddress(stream.pick(context.voters), stream) }),
      };
    case 'transfer':
      return stream.chance(0.7) ? { kind, to: node } : { kind };
    case 'apiDown':
      return { kind, node, for: faultDuration(context, stream) };
    case 'promote':
    case 'demote':
    case 'remove':
      return { kind, node };
  }
}
