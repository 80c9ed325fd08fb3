import type { Micros, NodeId } from '../../process/process.ts';
import { limitOf } from '../limits.ts';
import type { Contact, DiscoveryContext, ContactRefusal } from './discovery-port.ts';

/** An entry in the table of discovered nodes. */
export interface DiscoveredNode {
  readonly node: NodeId;
  /** The node's self-reported identity while it responds; null for a node known only from hints. */
  readonly contact: Contact | null;
  /** Hellos sent to the node since its last response. */
  readonly missed: number;
  /**
   * The reason why the node's last introduction was rejected, or null if it was accepted or there was none.
   */
  readonly refused: ContactRefusal | null;
}

/** State of peer discovery. Volatile: after a crash it restarts from the seeds in the settings. */
export interface DiscoveryState {
  /** The table of discovered nodes, sorted by node id. It always includes the seeds. */
  readonly known: readonly DiscoveredNode[];
  /**
   * The number of rounds of hello messages that this node has sent since it began to search for its cluster.
   */
  readonly rounds: number;
  /** The delay before the next round of hello messages, in microseconds, before random jitter is added. */
  readonly backoff: Micros;
  /** Whether a member is searching because it has no leader. An uninitialized node always searches. */
  readonly repairing: boolean;
}

/** The responding nodes of the deployment, as they report themselves, sorted by node. */
export function contactsOf(state: DiscoveryState): readonly Contact[] {
  const contacts: Contact[] = [];
  for (const { contact } of state.known) if (contact !== null) contacts.push(contact);
  return contacts;
}

/** The blank (uninitialized) contacts: the candidates for bootstrapping a cluster. */
export function blankContacts(state: DiscoveryState): readonly Contact[] {
  return contactsOf(state).filter(({ cluster }) => cluster === 0);
}

/** The number of unanswered hellos after which a node no longer counts as a contact. */
const CONTACT_MISSES = 3;
/** The number of unanswered hellos after which a node is forgotten, unless it is a seed. */
const FORGET_MISSES = 6;

/**
 * Returns the discovery table for a new round of hellos, with each node's count of unanswered hellos
 * increased. A node stops counting as a contact after {@link CONTACT_MISSES}, and is dropped after
 * {@link FORGET_MISSES} unless it is a seed.
 */
export function dropSilent(
  known: readonly DiscoveredNode[],
  context: DiscoveryContext,
): readonly DiscoveredNode[] {
  const next: DiscoveredNode[] = [];
  for (const { node, contact, missed, refused } of known) {
    if (missed >= FORGET_MISSES && !context.settings.seeds.includes(node)) continue;
    const isResponsive = missed < CONTACT_MISSES;
    next.push({ node, contact: isResponsive ? contact : null, missed: missed + 1, refused });
  }
  return next;
}

/**
 * Adds or updates a node in the discovery table. If the table is full, a contact replaces an unresponsive
 * node.
 */
export function withDiscoveredNode(
  state: DiscoveryState,
  entry: DiscoveredNode,
  context: DiscoveryContext,
): DiscoveryState {
  const index = state.known.findIndex(({ node }) => node === entry.node);
  const known = index < 0 ? insertNode(state.known, entry, context) : state.known.with(index, entry);
  return known === state.known ? state : { ...state, known };
}

/** Adds a node from a hint; returns the same state if the node is known or the table is full. */
export function withHint(state: DiscoveryState, node: NodeId, context: DiscoveryContext): DiscoveryState {
  if (node === context.self.node || state.known.some((each) => each.node === node)) return state;
  return withDiscoveredNode(state, unmet(node), context);
}

/** Returns the entry of a node that is about to get its first hello. */
function unmet(node: NodeId): DiscoveredNode {
  return { node, contact: null, missed: 1, refused: null };
}

/**
 * Adds a member of this node's cluster to the discovery table, or keeps its entry for one more round even if
 * it has never responded.
 */
export function withMember(state: DiscoveryState, node: NodeId, context: DiscoveryContext): DiscoveryState {
  const entry = state.known.find((each) => each.node === node);
  // The configuration bounds the members, so they are added even to a full table.
  if (entry === undefined)
    return node === context.self.node ? state : { ...state, known: inserted(state.known, unmet(node)) };
  if (entry.missed < FORGET_MISSES) return state;
  const { contact, refused } = entry;
  return withDiscoveredNode(state, { node, contact, missed: FORGET_MISSES - 1, refused }, context);
}

function insertNode(
  known: readonly DiscoveredNode[],
  entry: DiscoveredNode,
  context: DiscoveryContext,
): readonly DiscoveredNode[] {
  const others = known.filter(({ node }) => !context.settings.seeds.includes(node));
  let kept = known;
  // A bootstrap needs all its founders in the table at once.
  if (others.length >= Math.max(limitOf('knownNodes', context), context.settings.bootstrapExpect - 1)) {
    const worst = leastResponsive(others);
    // A hinted node replaces neither a responding node nor one that was tried only once.
    if (worst === null || (entry.contact === null && worst.missed < 2)) return known;
    kept = known.filter((each) => each !== worst);
  }
  return inserted(kept, entry);
}

function inserted(known: readonly DiscoveredNode[], entry: DiscoveredNode): readonly DiscoveredNode[] {
  return [...known, entry].sort((a, b) => a.node - b.node);
}

/** The unresponsive node with the most unanswered hellos. */
function leastResponsive(known: readonly DiscoveredNode[]): DiscoveredNode | null {
  let worst: DiscoveredNode | null = null;
  for (const each of known) {
    if (each.contact === null && (worst === null || each.missed > worst.missed)) worst = each;
  }
  return worst;
}
