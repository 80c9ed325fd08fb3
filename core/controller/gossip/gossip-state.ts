import type { Micros, NodeId } from '../../process/process.ts';
import type { Contact, DiscoverySettings } from '../discovery/discovery-port.ts';

/** A node's state in SWIM. */
export type Standing = 'alive' | 'suspect' | 'dead';

/** A SWIM membership update: a node's address, identity and state, as some node reports them. */
export interface Rumour extends Contact {
  readonly standing: Standing;
  /**
   * SWIM's incarnation number, renamed because "incarnation" identifies a disk here. Only the node itself increments
   * it, to refute an update about it. The higher number is the newer update.
   */
  readonly refutation: number;
}

const RANKS: Readonly<Record<Standing, number>> = { alive: 0, suspect: 1, dead: 2 };

/**
 * Whether `a` overrides `b` (SWIM, 4.2): the newer wins, then the worse state, then the higher disk incarnation, so
 * that all nodes agree until the node itself refutes the wrong one.
 */
export function overrides(a: Rumour, b: Rumour): boolean {
  if (a.refutation !== b.refutation) return a.refutation > b.refutation;
  if (a.standing !== b.standing) return RANKS[a.standing] > RANKS[b.standing];
  return a.incarnation > b.incarnation;
}

/** A node's `alive` update about itself. */
export function rumourOf(contact: Contact, refutation: number): Rumour {
  return withStanding(contact, 'alive', refutation);
}

/** Builds an update from a contact and a state. */
export function withStanding(
  { node, address, incarnation, cluster }: Contact,
  standing: Standing,
  refutation: number,
): Rumour {
  return { node, address, incarnation, cluster, standing, refutation };
}

/** Whether an update reports the node as alive with exactly this identity. */
export function describes(rumour: Rumour, contact: Contact): boolean {
  return (
    rumour.standing === 'alive' &&
    rumour.address === contact.address &&
    rumour.incarnation === contact.incarnation &&
    rumour.cluster === contact.cluster
  );
}

/** The origin of an indirect probe, to which the prober forwards the ack. */
export interface Relay {
  readonly node: NodeId;
  readonly sequence: number;
}

/** Fields of every gossip message. */
interface Gossip {
  /** Messages from another deployment are ignored. */
  readonly deployment: string;
  /** The probe's sequence number, assigned by the node that started it. */
  readonly sequence: number;
  /** Piggybacked updates: about the sender, about the receiver, and about a few other nodes. */
  readonly rumours: readonly Rumour[];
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
  /** Dead nodes other than seeds are forgotten after this time. */
  readonly forgetAfter: Micros;
}

const SECOND = 1_000_000;

/** memberlist's LAN defaults; it uses the logarithm of the cluster size where this uses the number of digits. */
export const GOSSIP_DEFAULTS: GossipSettings = {
  probeInterval: SECOND,
  probeTimeout: 0.5 * SECOND,
  indirectProbes: 3,
  suspicionIntervals: 4,
  forgetAfter: 600 * SECOND,
};

/** The gossip table's entry for one node. */
export interface Entry {
  readonly rumour: Rumour;
  /** Local time of its last state change. */
  readonly since: Micros;
  /** Number of messages that have carried this update. */
  readonly told: number;
}

/** A probe in progress. */
interface Probe {
  readonly target: NodeId;
  readonly sequence: number;
  /** Local time. */
  readonly begunAt: Micros;
  /** Whether indirect probes have been requested. */
  readonly indirect: boolean;
  readonly answered: boolean;
}

/** A node's gossip state. Advisory only (requirement S0.7): no quorum, configuration or status depends on it. */
export interface GossipState {
  /** This node's update about itself. */
  readonly own: Rumour;
  /** The other nodes, sorted by node. */
  readonly entries: readonly Entry[];
  readonly probe: Probe | null;
  /** Sequence number of the latest probe. */
  readonly sequence: number;
  /**
   * Round-robin cursors: the last probed node that is alive or suspect, and (`reached`) the last dead or unknown one.
   */
  readonly probed: NodeId;
  readonly reached: NodeId;
  /** Round-robin cursor: the last node whose update was piggybacked regardless of its age. */
  readonly recited: NodeId;
}

/** The controller state that gossip reads. */
export interface GossipContext {
  /** This node's identity. */
  readonly self: Contact;
  readonly discovery: DiscoverySettings;
  readonly settings: GossipSettings;
  /** The members in the log. Those without an entry are probed like seeds, as no other node may mention them again. */
  readonly members: readonly { readonly id: NodeId }[];
  readonly now: Micros;
}

/** Effects of gossip, which changes neither the disk nor Raft. */
export interface GossipOutbox {
  send(to: NodeId, message: GossipMessage): void;
  /** Sets the timer for `gossipDue` to a random delay in `[min, max]`, replacing the previous one. */
  gossipAfter(min: Micros, max: Micros): void;
  note(observation: GossipNote): void;
}

/** Logged when a node's gossip state changes. */
export interface GossipNote {
  readonly kind: 'gossip';
  readonly node: NodeId;
  readonly standing: Standing | 'forgotten';
}

/** Replaces the node's own update and the entries. */
export function withEntries(state: GossipState, own: Rumour, entries: readonly Entry[]): GossipState {
  if (own === state.own && entries === state.entries) return state;
  const { probe, sequence, probed, reached, recited } = state;
  return { own, entries, probe, sequence, probed, reached, recited };
}

/** Replaces the probe. */
export function withProbe(state: GossipState, probe: Probe | null): GossipState {
  const { own, entries, sequence, probed, reached, recited } = state;
  return { own, entries, probe, sequence, probed, reached, recited };
}

/** The entry for a node, if any. */
export function entryOf(state: GossipState, node: NodeId): Entry | undefined {
  for (const entry of state.entries) if (entry.rumour.node === node) return entry;
  return undefined;
}

/** Decimal digits of the number of known nodes: an exact integer substitute for its logarithm. */
export function magnitude(state: GossipState): number {
  let digits = 1;
  for (let bound = 10; state.entries.length + 1 >= bound; bound *= 10) digits += 1;
  return digits;
}

/** A contact with its gossip state. */
export interface GossipContact extends Contact {
  readonly standing: Standing;
  /** Time since its last state change. */
  readonly age: Micros;
}

/** The other known nodes with their addresses, sorted by node. These are contacts, not the membership. */
export function gossipContacts(state: GossipState, now: Micros): readonly GossipContact[] {
  return state.entries.map(({ rumour, since }) => {
    const { node, address, incarnation, cluster, standing } = rumour;
    return { node, address, incarnation, cluster, standing, age: now - since };
  });
}
