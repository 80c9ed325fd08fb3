import type { Micros, NodeId } from '../../process/process.ts';
import type { Contact, DiscoverySettings } from '../discovery/discovery-port.ts';

/** What is said of a node: it is there, it may have gone, it has gone. */
export type Standing = 'alive' | 'suspect' | 'dead';

/** A node's address, identity and state, as some node reports them. */
export interface Rumour extends Contact {
  readonly standing: Standing;
  /**
   * SWIM's incarnation number, under another name because incarnations are of disks here: only the node itself makes
   * it higher, to refute what is said of it. Of two rumours the one with the higher number is the newer.
   */
  readonly refutation: number;
}

const RANKS: Readonly<Record<Standing, number>> = { alive: 0, suspect: 1, dead: 2 };

/**
 * Whether `a` is to be believed rather than `b` (SWIM, 4.2): the newer one, of equally new ones the worse, of equally
 * bad ones the higher incarnation, so that all agree until the node itself has refuted the wrong one.
 */
export function overrides(a: Rumour, b: Rumour): boolean {
  if (a.refutation !== b.refutation) return a.refutation > b.refutation;
  if (a.standing !== b.standing) return RANKS[a.standing] > RANKS[b.standing];
  return a.incarnation > b.incarnation;
}

/** What a node says of itself. */
export function rumourOf(contact: Contact, refutation: number): Rumour {
  return withStanding(contact, 'alive', refutation);
}

/** A rumour, field by field. */
export function withStanding(
  { node, address, incarnation, cluster }: Contact,
  standing: Standing,
  refutation: number,
): Rumour {
  return { node, address, incarnation, cluster, standing, refutation };
}

/** Whether what is said of a node is what it says of itself. */
export function describes(rumour: Rumour, contact: Contact): boolean {
  return (
    rumour.standing === 'alive' &&
    rumour.address === contact.address &&
    rumour.incarnation === contact.incarnation &&
    rumour.cluster === contact.cluster
  );
}

/** The sender of a probe on another's behalf passes the answer on to it. */
export interface Relay {
  readonly node: NodeId;
  readonly sequence: number;
}

/** What every message of the gossip carries. */
interface Gossip {
  /** Nodes of another deployment are not listened to. */
  readonly deployment: string;
  /** Of the probe, drawn by the node that began it. */
  readonly sequence: number;
  /** What the sender says of itself, what it holds of the receiver, and a few of what it holds of others. */
  readonly rumours: readonly Rumour[];
}

/** Are you there? */
export interface GossipPing extends Gossip {
  readonly kind: 'gossip-ping';
  /** On whose behalf; null for one's own. */
  readonly relay: Relay | null;
}

/** Yes. */
export interface GossipAck extends Gossip {
  readonly kind: 'gossip-ack';
  readonly relay: Relay | null;
}

/** Is it there? It does not answer me. */
export interface GossipPingRequest extends Gossip {
  readonly kind: 'gossip-ping-request';
  readonly target: NodeId;
}

/** What nodes gossip. */
export type GossipMessage = GossipPing | GossipAck | GossipPingRequest;

/** How a node watches the others in passing. Durations are microseconds of the own clock. */
export interface GossipSettings {
  /** From one probe to the next. */
  readonly probeInterval: Micros;
  /** How long a probe waits for its answer before others are asked to probe; less than `probeInterval`. */
  readonly probeTimeout: Micros;
  /** How many others are asked. */
  readonly indirectProbes: number;
  /** A suspect has so many probe intervals to refute, times the number of decimal digits of the cluster's size. */
  readonly suspicionIntervals: number;
  /** The dead are forgotten after so long, seeds excepted. */
  readonly forgetAfter: Micros;
}

const SECOND = 1_000_000;

/** memberlist's for a local network; it has the logarithm where this has the number of digits. */
export const GOSSIP_DEFAULTS: GossipSettings = {
  probeInterval: SECOND,
  probeTimeout: 0.5 * SECOND,
  indirectProbes: 3,
  suspicionIntervals: 4,
  forgetAfter: 600 * SECOND,
};

/** What is held of one node. */
export interface Entry {
  readonly rumour: Rumour;
  /** Own clock when its standing last changed. */
  readonly since: Micros;
  /** How many messages have carried this very rumour. */
  readonly told: number;
}

/** A probe under way. */
interface Probe {
  readonly target: NodeId;
  readonly sequence: number;
  /** By the own clock. */
  readonly begunAt: Micros;
  /** Whether others have been asked to probe, too. */
  readonly indirect: boolean;
  readonly answered: boolean;
}

/** What one node has heard. It decides nothing (requirement S0.7): no quorum, no configuration, no status reads it. */
export interface GossipState {
  /** What it says of itself. */
  readonly own: Rumour;
  /** Of the others, sorted by node. */
  readonly entries: readonly Entry[];
  readonly probe: Probe | null;
  /** Of the newest probe. */
  readonly sequence: number;
  /** The node probed last, of those that may be there, and of those that are lost. */
  readonly probed: NodeId;
  readonly reached: NodeId;
  /** The node whose rumour was added last to a message that had room for it. */
  readonly recited: NodeId;
}

/** What the gossip reads of its controller. */
export interface GossipContext {
  /** This node as it describes itself. */
  readonly self: Contact;
  readonly discovery: DiscoverySettings;
  readonly settings: GossipSettings;
  /** The members in the log: probed like seeds while nothing is known of them, as no other node may name them again. */
  readonly members: readonly { readonly id: NodeId }[];
  readonly now: Micros;
}

/** What the gossip wants done: talk, and nothing else. */
export interface GossipOutbox {
  send(to: NodeId, message: GossipMessage): void;
  /** Calls `gossipDue` after a time from `[min, max]`, drawn at random, instead of whatever was asked for before. */
  gossipAfter(min: Micros, max: Micros): void;
  note(observation: GossipNote): void;
}

/** What a node observes: it believes another one of a contact than before. */
export interface GossipNote {
  readonly kind: 'gossip';
  readonly node: NodeId;
  readonly standing: Standing | 'forgotten';
}

/** The same with other entries. */
export function withEntries(state: GossipState, own: Rumour, entries: readonly Entry[]): GossipState {
  if (own === state.own && entries === state.entries) return state;
  const { probe, sequence, probed, reached, recited } = state;
  return { own, entries, probe, sequence, probed, reached, recited };
}

/** The same with another probe. */
export function withProbe(state: GossipState, probe: Probe | null): GossipState {
  const { own, entries, sequence, probed, reached, recited } = state;
  return { own, entries, probe, sequence, probed, reached, recited };
}

/** What is held of a node. */
export function entryOf(state: GossipState, node: NodeId): Entry | undefined {
  for (const entry of state.entries) if (entry.rumour.node === node) return entry;
  return undefined;
}

/** How many decimal digits the number of known nodes has: grows like its logarithm, and is exact. */
export function magnitude(state: GossipState): number {
  let digits = 1;
  for (let bound = 10; state.entries.length + 1 >= bound; bound *= 10) digits += 1;
  return digits;
}

/** A contact as the gossip sees it. */
export interface GossipContact extends Contact {
  readonly standing: Standing;
  /** For how long it has been so. */
  readonly age: Micros;
}

/** The nodes and their addresses, as far as this node knows, sorted by node and without itself: a view of contacts, no more. */
export function gossipContacts(state: GossipState, now: Micros): readonly GossipContact[] {
  return state.entries.map(({ rumour, since }) => {
    const { node, address, incarnation, cluster, standing } = rumour;
    return { node, address, incarnation, cluster, standing, age: now - since };
  });
}
