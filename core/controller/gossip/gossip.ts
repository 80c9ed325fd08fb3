import type { NodeId } from '../../process/process.ts';
import { entryOf, clusterSizeDigits, aliveUpdateOf, withProbe } from './gossip-state.ts';
import type {
  GossipAck,
  GossipContext,
  GossipMessage,
  GossipOutbox,
  GossipPingRequest,
  GossipState,
  Relay,
} from './gossip-state.ts';
import {
  describeSelf,
  forgetDead,
  nextInRotation,
  onUpdates,
  selectUpdates,
  setSwimState,
} from './gossip-updates.ts';

/**
 * The period, in probes, at which gossip probes a lost node instead of a live one. A lost node is a dead one,
 * or a seed or member that has no entry in the gossip table.
 */
const LOST_EVERY = 5;

/**
 * Starts the SWIM gossip protocol (Das, Gupta, Motivala, 2002) with an empty table, knowing only the seeds.
 * Whatever the node knew before a crash is learned again.
 */
export function startGossip(context: GossipContext, out: GossipOutbox): GossipState {
  const { self, settings } = context;
  out.gossipAfter(0, settings.probeInterval);
  return {
    own: aliveUpdateOf(self, 0),
    entries: [],
    probe: null,
    sequence: 0,
    lastProbed: self.node,
    lastProbedLost: self.node,
    lastRotated: self.node,
  };
}

/** Timer handler: starts indirect probes for an unanswered probe, or else the next probe. */
export function onGossipTimer(state: GossipState, context: GossipContext, out: GossipOutbox): GossipState {
  const { settings } = context;
  const { probe } = state;
  if (probe !== null && !probe.indirect && !probe.acked) {
    const { target, sequence, startedAt } = probe;
    // An indirect probe takes twice as long: four delays of 200 ms do not fit into the rest of the interval.
    out.gossipAfter(settings.probeInterval, settings.probeInterval);
    const next = withProbe(state, { target, sequence, startedAt, indirect: true, acked: false });
    return requestIndirectProbes(next, target, sequence, context, out);
  }
  const current = expireSuspects(describeSelf(endProbe(state, context, out), context), context, out);
  return startProbe(forgetDead(current, context, out), context, out);
}

/** Handles a gossip message. */
export function onGossipMessage(
  state: GossipState,
  from: NodeId,
  message: GossipMessage,
  context: GossipContext,
  out: GossipOutbox,
): GossipState {
  if (message.deployment !== context.discovery.deployment || from === context.self.node) return state;
  const next = onUpdates(describeSelf(state, context), message.rumours, context, out);
  switch (message.kind) {
    case 'gossip-ping':
      return send(
        next,
        from,
        { kind: 'gossip-ack', sequence: message.sequence, relay: message.relay },
        context,
        out,
      );
    case 'gossip-ack':
      return onAck(next, message, context, out);
    case 'gossip-ping-request':
      return onPingRequest(next, from, message, context, out);
  }
}

function onAck(
  state: GossipState,
  { sequence, relay }: GossipAck,
  context: GossipContext,
  out: GossipOutbox,
): GossipState {
  if (relay !== null)
    return send(
      state,
      relay.node,
      { kind: 'gossip-ack', sequence: relay.sequence, relay: null },
      context,
      out,
    );
  const { probe } = state;
  if (probe?.sequence !== sequence || probe.acked) return state;
  const { target, startedAt, indirect } = probe;
  if (!indirect) {
    // No indirect probe is needed: the timer for it fires when the next probe is due.
    const rest = Math.max(0, startedAt + context.settings.probeInterval - context.now);
    out.gossipAfter(rest, rest);
  }
  return withProbe(state, { target, sequence, startedAt, indirect, acked: true });
}

function onPingRequest(
  state: GossipState,
  from: NodeId,
  { sequence, target }: GossipPingRequest,
  context: GossipContext,
  out: GossipOutbox,
): GossipState {
  if (target === context.self.node)
    return send(state, from, { kind: 'gossip-ack', sequence, relay: null }, context, out);
  return send(
    state,
    target,
    { kind: 'gossip-ping', sequence, relay: { node: from, sequence } },
    context,
    out,
  );
}

/** Ends the probe: a target that has acked neither directly nor indirectly becomes suspect. */
function endProbe(state: GossipState, context: GossipContext, out: GossipOutbox): GossipState {
  const { probe } = state;
  if (probe === null) return state;
  const entry = entryOf(state, probe.target);
  const next = withProbe(state, null);
  return !probe.acked && entry?.update.standing === 'alive'
    ? setSwimState(next, entry, 'suspect', context, out)
    : next;
}

/** Marks suspects as dead after the suspicion timeout. */
function expireSuspects(state: GossipState, context: GossipContext, out: GossipOutbox): GossipState {
  const { settings, now } = context;
  const timeout = settings.suspicionIntervals * clusterSizeDigits(state) * settings.probeInterval;
  let next = state;
  for (const entry of state.entries) {
    if (entry.update.standing !== 'suspect' || now - entry.since < timeout) continue;
    next = setSwimState(next, entry, 'dead', context, out);
  }
  return next;
}

/** Probes the next node round-robin, starting after this node: all are probed equally often, without randomness. */
function startProbe(state: GossipState, context: GossipContext, out: GossipOutbox): GossipState {
  const { settings } = context;
  const sequence = state.sequence + 1;
  const present = state.entries.filter(({ update }) => update.standing !== 'dead');
  const lost = lostNode(state, context);
  const other = nextInRotation(present, state.lastProbed);
  const probesLost = lost !== null && (other === null || sequence % LOST_EVERY === 0);
  const target = probesLost ? lost : (other?.update.node ?? null);
  if (target === null) {
    out.gossipAfter(settings.probeInterval, settings.probeInterval);
    return state;
  }
  out.gossipAfter(settings.probeTimeout, settings.probeTimeout);
  const { own, entries, lastProbed, lastProbedLost, lastRotated } = state;
  const probe = { target, sequence, startedAt: context.now, indirect: false, acked: false };
  const next = probesLost
    ? { own, entries, probe, sequence, lastProbed, lastProbedLost: target, lastRotated }
    : { own, entries, probe, sequence, lastProbed: target, lastProbedLost, lastRotated };
  return send(next, target, { kind: 'gossip-ping', sequence, relay: null }, context, out);
}

/**
 * Returns the next lost node to probe, in round-robin order, or null if there is none. A lost node is a dead
 * one, or a seed or member that has no entry in the gossip table.
 */
function lostNode(state: GossipState, context: GossipContext): NodeId | null {
  const lost: NodeId[] = [];
  for (const { update } of state.entries) if (update.standing === 'dead') lost.push(update.node);
  for (const seed of context.discovery.seeds) {
    if (seed !== context.self.node && entryOf(state, seed) === undefined) lost.push(seed);
  }
  for (const { id } of context.members) {
    if (id !== context.self.node && !lost.includes(id) && entryOf(state, id) === undefined) lost.push(id);
  }
  lost.sort((a, b) => a - b);
  return lost.find((node) => node > state.lastProbedLost) ?? lost[0] ?? null;
}

/** Sends a ping-req to the next few alive nodes after the target. */
function requestIndirectProbes(
  state: GossipState,
  target: NodeId,
  sequence: number,
  context: GossipContext,
  out: GossipOutbox,
): GossipState {
  const helpers = state.entries.filter(({ update }) => update.standing === 'alive' && update.node !== target);
  const first = helpers.findIndex(({ update }) => update.node > target);
  const ring = first < 0 ? helpers : [...helpers.slice(first), ...helpers.slice(0, first)];
  let next = state;
  for (const { update } of ring.slice(0, context.settings.indirectProbes)) {
    const { deployment } = context.discovery;
    const selected = selectUpdates(next, update.node, context);
    next = selected.state;
    out.send(update.node, {
      kind: 'gossip-ping-request',
      deployment,
      sequence,
      target,
      rumours: selected.updates,
    });
  }
  return next;
}

/** A ping or an ack, without the updates that it carries. */
interface ProbeHeader {
  readonly kind: 'gossip-ping' | 'gossip-ack';
  readonly sequence: number;
  readonly relay: Relay | null;
}

function send(
  state: GossipState,
  to: NodeId,
  { kind, sequence, relay }: ProbeHeader,
  context: GossipContext,
  out: GossipOutbox,
): GossipState {
  const { state: next, updates } = selectUpdates(state, to, context);
  const { deployment } = context.discovery;
  out.send(to, { kind, deployment, sequence, relay, rumours: updates });
  return next;
}
