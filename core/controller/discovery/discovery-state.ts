import type { Micros, NodeId } from '../../process/process.ts';
import type { Contact, DiscoveryContext } from './discovery-port.ts';

/** A node that may be there. */
export interface Known {
  readonly node: NodeId;
  /** As it described itself, while it answers; null for a node that only others have named. */
  readonly contact: Contact | null;
  /** How many times it has been asked since it last answered. */
  readonly missed: number;
  /** Why its last introduction was not believed; null if it was, or if there was none. */
  readonly refused: ContactRefusal | null;
}

/** Why a node is not believed to be one of the deployment. */
export type ContactRefusal =
  | 'OTHER_DEPLOYMENT'
  | 'MALFORMED_ADDRESS'
  | 'MALFORMED_IDENTITY'
  | 'ADDRESS_TAKEN';

/** Where a node is in its search for the others. Nothing of it outlives a crash: the seeds are in the settings. */
export interface DiscoveryState {
  /** Sorted by node; the seeds always among them. */
  readonly known: readonly Known[];
  /** How many times all have been asked since the search began. */
  readonly sweeps: number;
  /** The next wait. */
  readonly wait: Micros;
  /** Whether a member searches, because it misses its leader; a blank node always does. */
  readonly repairing: boolean;
}

/** The nodes of the deployment that answer, by their own account, sorted by node. */
export function contactsOf(state: DiscoveryState): readonly Contact[] {
  const contacts: Contact[] = [];
  for (const { contact } of state.known) if (contact !== null) contacts.push(contact);
  return contacts;
}

/** Those among them that are blank: what a cluster can be founded with. */
export function blankContacts(state: DiscoveryState): readonly Contact[] {
  return contactsOf(state).filter(({ cluster }) => cluster === 0);
}

/** Whether a node of the deployment that answers belongs to a cluster. */
export function seesCluster(state: DiscoveryState): boolean {
  return state.known.some(({ contact }) => contact !== null && contact.cluster !== 0);
}

/** How many nodes are remembered at the most, the seeds not counted: an answer may name any number. */
const KNOWN_MAX = 64;
/** A node that has not answered so many requests is no contact any more. */
const CONTACT_MISSES = 3;
/** A node that has not answered so many requests is forgotten, unless it is a seed. */
const FORGET_MISSES = 6;

/** Before all are asked again: a node that does not answer is first no contact any more, then forgotten. */
export function dropSilent(known: readonly Known[], context: DiscoveryContext): readonly Known[] {
  const next: Known[] = [];
  for (const { node, contact, missed, refused } of known) {
    if (missed >= FORGET_MISSES && !context.settings.seeds.includes(node)) continue;
    const there = missed < CONTACT_MISSES;
    next.push({ node, contact: there ? contact : null, missed: missed + 1, refused });
  }
  return next;
}

/** Adds or updates a node. In a full table, a contact replaces a node that does not answer. */
export function withKnown(state: DiscoveryState, entry: Known, context: DiscoveryContext): DiscoveryState {
  const index = state.known.findIndex(({ node }) => node === entry.node);
  const known = index < 0 ? inserted(state.known, entry, context) : state.known.with(index, entry);
  return known === state.known ? state : { ...state, known };
}

/** Adds a node that others have named; the same state if it is known already, or the table is full. */
export function withHint(state: DiscoveryState, node: NodeId, context: DiscoveryContext): DiscoveryState {
  if (node === context.self.node || state.known.some((each) => each.node === node)) return state;
  return withKnown(state, { node, contact: null, missed: 1, refused: null }, context);
}

/** With a fellow member, which is asked once more, in vain so far or not. */
export function withMember(state: DiscoveryState, node: NodeId, context: DiscoveryContext): DiscoveryState {
  const entry = state.known.find((each) => each.node === node);
  if (entry === undefined) return withHint(state, node, context);
  if (entry.missed < FORGET_MISSES) return state;
  const { contact, refused } = entry;
  return withKnown(state, { node, contact, missed: FORGET_MISSES - 1, refused }, context);
}

function inserted(known: readonly Known[], entry: Known, context: DiscoveryContext): readonly Known[] {
  const others = known.filter(({ node }) => !context.settings.seeds.includes(node));
  let room = known;
  if (others.length >= KNOWN_MAX) {
    const least = leastLikely(others);
    // A node that was only named replaces none that answers, and none that was asked only once.
    if (least === null || (entry.contact === null && least.missed < 2)) return known;
    room = known.filter((each) => each !== least);
  }
  return [...room, entry].sort((a, b) => a.node - b.node);
}

/** Of those that do not answer, the one that has been asked in vain most often. */
function leastLikely(known: readonly Known[]): Known | null {
  let least: Known | null = null;
  for (const each of known) {
    if (each.contact === null && (least === null || each.missed > least.missed)) least = each;
  }
  return least;
}
