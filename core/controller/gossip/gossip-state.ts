import type { Micros, NodeId } from '../../process/process.ts';
import type { Contact, DiscoverySettings } from '../discovery/discovery-port.ts';
import type { LoweredLimits } from '../limits.ts';

/** A node's state in SWIM. */
export type SwimState = 'alive' | 'suspect' | 'dead';

/** A SWIM membership update: a node's address, identity and state, as some node reports them. */
export interface GossipUpdate extends Contact {
  readonly standing: SwimState;
  /**
   * SWIM's incarnation number, renamed because "incarnation" identifies a disk here. Only the node itself increments
   * it, to refute an update about it. The higher number is the newer update.
   */
  readonly refutation: number;
}

const RANKS: Readonly<Record<SwimState, number>> = { alive: 0, suspect: 1, dead: 2 };

/**
 * Returns whether gossip update `a` replaces update `b` about the same node (SWIM, section 4.2). The higher
 * refutation number wins, then the worse state (dead, suspect, alive), then the higher disk incarnation. All
 * nodes thus agree on one update, even a wrong one, until its subject refutes it.
 */
export function overrides(a: GossipUpdate, b: GossipUpdate): boolean {
  if (a.refutation !== b.refutation) return a.refutation > b.refutation;
  if (a.standing !== b.standing) return RANKS[a.standing] > RANKS[b.standing];
  return a.incarnation > b.incarnation;
}

/** Returns the `alive` gossip update that a node publishes about itself. */
export function aliveUpdateOf(contact: Contact, refutation: number): GossipUpdate {
  return makeUpdate(contact, 'alive', refutation);
}

/** Builds a gossip update from a contact and its SWIM state. */
export function makeUpdate(
  { node, address, incarnation, cluster }: Contact,
  standing: SwimState,
  refutation: number,
): GossipUpdate {
  return { node, address, incarnation, cluster, standing, refutation };
}

/** Whether an update reports the node as alive with exactly this identity. */
export function describes(update: GossipUpdate, contact: Contact): boolean {
  return (
    update.standing === 'alive' &&
    update.address === contact.address &&
    update.incarnation === contact.incarnation &&
    update.cluster === contact.cluster
  );
}

/** The node that requested an indirect probe. The node that probes on its behalf forwards the ack to it. */
export interface Relay {
  readonly node: NodeId;
  readonly sequence: number;
}

/** Fields of every gossip message. */
interface Gossip {
  /** The sender's deployment name. Messages from another deployment are ignored. */
  readonly deployment: string;
  /** The probe's sequence number, assigned by the node that started it. */
  readonly sequence: number;
  /** Piggybacked updates: about the sender, about the receiver, and about a few other nodes. */
  readonly rumours: readonly GossipUpdate[];
}

/** SWIM's ping. */
export interface GossipPing extends Gossip {
  readonly kind: 'gossip-ping';
  /** The origin of an indirect probe; null for a direct one. */
  readonly relay: Relay | null;
}

/** SWIM's ack. */
export interface GossipAck extends Gossip {
  readonly kind: 'gossip-ack';
  readonly relay: Relay | null;
}

/** SWIM's ping-req: requests an indirect probe of an unresponsive `target`. */
export interface GossipPingRequest extends Gossip {
  readonly kind: 'gossip-ping-request';
  readonly target: NodeId;
}

/** The SWIM messages. */
export type GossipMessage = GossipPing | GossipAck | GossipPingRequest;

/** Settings of the SWIM failure detector. Durations are microseconds of local time. */
export interface GossipSettings {
  /** Interval between probes. */
  readonly probeInterval: Micros;
  /** Timeout of a direct probe, after which indirect probes start; less than `probeInterval`. */
  readonly probeTimeout: Micros;
  /** Number of nodes that probe indirectly. */
  readonly indirectProbes: number;
  /** Suspicion timeout in probe intervals, multiplied by the number of decimal digits of the cluster size. */
  readonly suspicionIntervals: number;
  /** The time after which dead nodes other than seeds are forgotten. */
  readonly forgetAfter: Micros;
}

const SECOND = 1_000_000;

/**
 * The default gossip settings, which are memberlist's LAN defaults. Where memberlist uses the logarithm of
 * the cluster size, this implementation uses its number of digits.
 */
export const GOSSIP_DEFAULTS: GossipSettings = {
  probeInterval: SECOND,
  probeTimeout: 0.5 * SECOND,
  indirectProbes: 3,
  suspicionIntervals: 4,
  forgetAfter: 600 * SECOND,
};

/** The gossip table's entry for one node. */
export interface GossipEntry {
  readonly update: GossipUpdate;
  /** The local time at which the node's SWIM state last changed. */
  readonly since: Micros;
  /** Number of messages that have carried this update. */
  readonly transmissions: number;
}

/** A probe in progress. */
interface GossipProbe {
  readonly target: NodeId;
  readonly sequence: number;
  /** The local time at which the probe started. */
  readonly startedAt: Micros;
  /** Whether indirect probes have been requested. */
  readonly indirect: boolean;
  readonly acked: boolean;
}

/** A node's gossip state. Advisory only (requirement S0.7): no quorum, configuration or status depends on it. */
export interface GossipState {
  /** The gossip update that this node currently publishes about itself. */
  readonly own: GossipUpdate;
  /** The other nodes, sorted by node. */
  readonly entries: readonly GossipEntry[];
  readonly probe: GossipProbe | null;
  /** Sequence number of the latest probe. */
  readonly sequence: number;
  /**
   * The round-robin cursor for probes: the last probed node that is alive or suspect. `lastProbedLost` is the
   * same for dead or unknown nodes.
   */
  readonly lastProbed: NodeId;
  readonly lastProbedLost: NodeId;
  /**
   * The last node whose update was added to a message although it is no longer recent. Such old updates are
   * sent in round-robin order, which continues after this node.
   */
  readonly lastRotated: NodeId;
}

/** The controller state that gossip reads. */
export interface GossipContext extends LoweredLimits {
  /** This node's identity. */
  readonly self: Contact;
  readonly discovery: DiscoverySettings;
  readonly settings: GossipSettings;
  /**
   * The members of this node's Raft configuration. A member without an entry in the gossip table is probed
   * like a seed, because no other node may ever mention it again.
   */
  readonly members: readonly { readonly id: NodeId }[];
  readonly now: Micros;
}

/** The outbox through which gossip emits its effects. Gossip changes neither the disk nor Raft. */
export interface GossipOutbox {
  send(to: NodeId, message: GossipMessage): void;
  /** Sets the timer for `onGossipTimer` to a random delay in `[min, max]`, replacing the previous one. */
  gossipAfter(min: Micros, max: Micros): void;
  note(observation: GossipNote): void;
}

/** Logged when a node's gossip state changes. */
export interface GossipNote {
  readonly kind: 'gossip';
  readonly node: NodeId;
  readonly standing: SwimState | 'forgotten';
}

/** Returns a copy of the gossip state with this node's own update and the table entries replaced. */
export function withEntries(
  state: GossipState,
  own: GossipUpdate,
  entries: readonly GossipEntry[],
): GossipState {
  const { probe, sequence, lastProbed, lastProbedLost, lastRotated } = state;
  return { own, entries, probe, sequence, lastProbed, lastProbedLost, lastRotated };
}

/** Returns a copy of the gossip state with the current probe replaced. */
export function withProbe(state: GossipState, probe: GossipProbe | null): GossipState {
  const { own, entries, sequence, lastProbed, lastProbedLost, lastRotated } = state;
  return { own, entries, probe, sequence, lastProbed, lastProbedLost, lastRotated };
}

/** Returns the gossip table's entry for a node, if there is one. */
export function entryOf(state: GossipState, node: NodeId): GossipEntry | undefined {
  for (const entry of state.entries) if (entry.update.node === node) return entry;
  return undefined;
}

/** Decimal digits of the number of known nodes: an exact integer substitute for its logarithm. */
export function clusterSizeDigits(state: GossipState): number {
  let digits = 1;
  for (let bound = 10; state.entries.length + 1 >= bound; bound *= 10) digits += 1;
  return digits;
}

/** A contact with its gossip state. */
export interface GossipContact extends Contact {
  readonly standing: SwimState;
  /** The time since the node's SWIM state last changed. */
  readonly age: Micros;
}

/** The other known nodes with their addresses, sorted by node. These are contacts, not the membership. */
export function gossipContacts(state: GossipState, now: Micros): readonly GossipContact[] {
  return state.entries.map(({ update, since }) => {
    const { node, address, incarnation, cluster, standing } = update;
    return { node, address, incarnation, cluster, standing, age: now - since };
  });
}
