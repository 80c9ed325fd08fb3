import { isAddress } from '../discovery/address.ts';
import type { Contact } from '../discovery/discovery-port.ts';
import {
  describes,
  entryOf,
  clusterSizeDigits,
  overrides,
  aliveUpdateOf,
  withEntries,
  makeUpdate,
} from './gossip-state.ts';
import type {
  GossipEntry,
  GossipContext,
  GossipOutbox,
  GossipState,
  GossipUpdate,
  SwimState,
} from './gossip-state.ts';
import type { NodeId } from '../../process/process.ts';
import { limitOf } from '../limits.ts';
import type { LoweredLimits } from '../limits.ts';

/**
 * The highest node id accepted in a gossip update. Node ids index arrays elsewhere, so a wrong id must not
 * make them huge.
 */
const NODE_MAX = 65_535;

/** Applies another node's updates, and refutes those about this node. */
export function onUpdates(
  state: GossipState,
  updates: readonly GossipUpdate[],
  context: GossipContext,
  out: GossipOutbox,
): GossipState {
  let next = state;
  for (const update of updates) {
    if (update.node === context.self.node) next = refute(next, update, context);
    else next = applyUpdate(next, update, context, out);
  }
  return next;
}

/** Publishes a new update about this node if its identity has changed. */
export function describeSelf(state: GossipState, context: GossipContext): GossipState {
  if (describes(state.own, context.self)) return state;
  return publish(state, state.own.refutation + 1, context);
}

/** Changes a node's state on the evidence of this node's own failure detector. */
export function setSwimState(
  state: GossipState,
  entry: GossipEntry,
  standing: SwimState,
  context: GossipContext,
  out: GossipOutbox,
): GossipState {
  const update = makeUpdate(entry.update, standing, entry.update.refutation);
  out.note({ kind: 'gossip', node: update.node, standing });
  return replaceEntry(state, { update, since: context.now, transmissions: 0 });
}

/** Removes nodes that have been dead for `forgetAfter` from the gossip table, except seeds. */
export function forgetDead(state: GossipState, context: GossipContext, out: GossipOutbox): GossipState {
  const { settings, discovery, now } = context;
  const entries = state.entries.filter(({ update, since }) => {
    if (update.standing !== 'dead' || now - since < settings.forgetAfter) return true;
    if (discovery.seeds.includes(update.node)) return true;
    out.note({ kind: 'gossip', node: update.node, standing: 'forgotten' });
    return false;
  });
  return entries.length === state.entries.length ? state : withEntries(state, state.own, entries);
}

/**
 * Adds a node that discovery has contacted directly to the gossip table. If the table already has an entry
 * for it, the entry stays unchanged, because only the node itself may refute it.
 */
export function onIntroduction(
  state: GossipState,
  contact: Contact,
  context: GossipContext,
  out: GossipOutbox,
): GossipState {
  if (state.entries.some(({ update }) => update.node === contact.node)) return state;
  return onUpdates(state, [aliveUpdateOf(contact, 0)], context, out);
}

/** Refutes a wrong update about this node with a higher number, unless the update is already outdated. */
function refute(state: GossipState, update: GossipUpdate, context: GossipContext): GossipState {
  const { refutation } = state.own;
  if (update.refutation < refutation || !isCount(update.refutation)) return state;
  if (update.refutation === refutation && describes(update, context.self)) return state;
  return publish(state, update.refutation + 1, context);
}

function publish(state: GossipState, refutation: number, context: GossipContext): GossipState {
  return withEntries(state, aliveUpdateOf(context.self, refutation), state.entries);
}

function applyUpdate(
  state: GossipState,
  update: GossipUpdate,
  context: GossipContext,
  out: GossipOutbox,
): GossipState {
  const held = entryOf(state, update.node);
  if (held === undefined ? update.standing === 'dead' : !overrides(update, held.update)) return state;
  if (!isValidUpdate(update)) return state;
  if (held === undefined) return addEntry(state, update, context, out);
  const same = update.standing === held.update.standing;
  if (!same) out.note({ kind: 'gossip', node: update.node, standing: update.standing });
  return replaceEntry(state, { update, since: same ? held.since : context.now, transmissions: 0 });
}

function addEntry(
  state: GossipState,
  update: GossipUpdate,
  context: GossipContext,
  out: GossipOutbox,
): GossipState {
  let kept = state.entries;
  if (kept.length >= limitOf('gossipEntries', context)) {
    const seeds = context.discovery.seeds;
    const dead = kept.find((each) => each.update.standing === 'dead' && !seeds.includes(each.update.node));
    if (dead === undefined) return state;
    kept = kept.filter((each) => each !== dead);
  }
  out.note({ kind: 'gossip', node: update.node, standing: update.standing });
  const entries = [...kept, { update, since: context.now, transmissions: 0 }];
  return withEntries(
    state,
    state.own,
    entries.sort((a, b) => a.update.node - b.update.node),
  );
}

function replaceEntry(state: GossipState, entry: GossipEntry): GossipState {
  const index = state.entries.findIndex(({ update }) => update.node === entry.update.node);
  return withEntries(state, state.own, state.entries.with(index, entry));
}

function isValidUpdate({ node, address, incarnation, cluster, refutation }: GossipUpdate): boolean {
  return (
    isCount(node) &&
    node <= NODE_MAX &&
    isCount(incarnation) &&
    isCount(cluster) &&
    isCount(refutation) &&
    isAddress(address)
  );
}

/**
 * Returns whether a value is a non-negative safe integer that can still be incremented. An update with the
 * maximum number could never be refuted.
 */
function isCount(value: number): boolean {
  return Number.isSafeInteger(value) && value >= 0 && value < Number.MAX_SAFE_INTEGER;
}

/**
 * The maximum number of old gossip updates that one message carries. They are sent in round-robin order, so
 * that a node that missed an update eventually learns of all nodes.
 */
const OLD_UPDATES_MAX = 2;
/**
 * How often a gossip update is sent before it stops counting as recent, per decimal digit of the cluster
 * size.
 */
const RETRANSMIT_MULTIPLIER = 4;

/**
 * Selects the updates to piggyback on a message: about the sender, about the receiver (which refutes it if wrong),
 * the least-sent recent ones, and a few others round-robin. Their number is bounded.
 */
export function selectUpdates(
  state: GossipState,
  to: NodeId,
  limits: LoweredLimits,
): { readonly state: GossipState; readonly updates: readonly GossipUpdate[] } {
  const updates: GossipUpdate[] = [state.own];
  const held = entryOf(state, to);
  if (held !== undefined) updates.push(held.update);
  const recent = recentEntries(state, held, limitOf('recentUpdates', limits));
  for (const { update } of recent) updates.push(update);
  let lastRotated = state.lastRotated;
  for (let i = 0; i < OLD_UPDATES_MAX; i += 1) {
    const next = nextInRotation(state.entries, lastRotated);
    if (next === null) break;
    lastRotated = next.update.node;
    if (!updates.includes(next.update)) updates.push(next.update);
  }
  const entries =
    recent.length === 0 ? state.entries : state.entries.map((each) => countTransmission(each, recent));
  const { own, probe, sequence, lastProbed, lastProbedLost } = state;
  return { state: { own, entries, probe, sequence, lastProbed, lastProbedLost, lastRotated }, updates };
}

/** Returns the entries with recent updates that have been sent least often. */
function recentEntries(
  state: GossipState,
  held: GossipEntry | undefined,
  max: number,
): readonly GossipEntry[] {
  const limit = RETRANSMIT_MULTIPLIER * clusterSizeDigits(state);
  const recent: GossipEntry[] = [];
  for (const entry of state.entries) if (entry.transmissions < limit && entry !== held) recent.push(entry);
  return recent.length <= max
    ? recent
    : recent.sort((a, b) => a.transmissions - b.transmissions).slice(0, max);
}

/**
 * Returns the gossip entry that follows that of `node` in round-robin order, or null if there are no entries.
 */
export function nextInRotation(entries: readonly GossipEntry[], node: NodeId): GossipEntry | null {
  for (const entry of entries) if (entry.update.node > node) return entry;
  return entries[0] ?? null;
}

function countTransmission(entry: GossipEntry, recent: readonly GossipEntry[]): GossipEntry {
  if (!recent.includes(entry)) return entry;
  return { update: entry.update, since: entry.since, transmissions: entry.transmissions + 1 };
}
