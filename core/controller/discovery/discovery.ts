import type { Micros, NodeId } from '../../process/process.ts';
import { limitOf } from '../limits.ts';
import type {
  Contact,
  DiscoveryContext,
  DiscoveryMessage,
  DiscoveryOutbox,
  Hello,
  HelloResponse,
  Hint,
  Introduction,
  Register,
  ContactRefusal,
} from './discovery-port.ts';
import { dropSilent, withHint, withDiscoveredNode, withMember } from './discovery-state.ts';
import type { DiscoveryState, DiscoveredNode } from './discovery-state.ts';
import { isAddress, parseAddress } from './address.ts';

/**
 * Starts discovery (S0.2). An uninitialized node searches until it belongs to a cluster; a member until it knows a
 * leader, and again after `restartSearch`.
 */
export function startDiscovery(context: DiscoveryContext, out: DiscoveryOutbox): DiscoveryState {
  const known = [...new Set(context.settings.seeds)]
    .filter((node) => node !== context.self.node)
    .sort((a, b) => a - b)
    .map((node): DiscoveredNode => ({ node, contact: null, missed: 0, refused: null }));
  const repairing = context.self.cluster !== 0;
  return search({ known, rounds: 0, backoff: context.settings.retry.min, repairing }, context, out);
}

/**
 * Timer handler: sends another round of hellos while searching. Seeds are retried forever (#1523). A node that is not
 * searching still renews its registry entries.
 */
export function onDiscoveryTimer(
  state: DiscoveryState,
  context: DiscoveryContext,
  out: DiscoveryOutbox,
): DiscoveryState {
  if (isSearching(state, context)) return search(state, context, out);
  const { services, retry } = context.settings;
  if (services.length === 0) return state;
  for (const service of services) out.send(service, registration(context));
  const longest = longestWait(context);
  out.discoverAfter(longest, Math.max(longest, retry.max));
  return state;
}

/**
 * Restarts the search at once: for a member without a leader, which also contacts its fellow members (S4.5), or for a
 * node that is uninitialized again.
 */
export function restartSearch(
  state: DiscoveryState,
  members: readonly NodeId[],
  context: DiscoveryContext,
  out: DiscoveryOutbox,
): DiscoveryState {
  let fresh: DiscoveryState = { ...state, rounds: 0, backoff: context.settings.retry.min, repairing: true };
  for (const member of members) fresh = withMember(fresh, member, context);
  return search(fresh, context, out);
}

/** Stops a member's search once a leader is known. */
export function stopSearching(state: DiscoveryState): DiscoveryState {
  if (!state.repairing) return state;
  return { ...state, repairing: false };
}

/** Handles a discovery message. Lookups and registrations are for services; a controller ignores them. */
export function onDiscoveryMessage(
  state: DiscoveryState,
  from: NodeId,
  message: DiscoveryMessage,
  context: DiscoveryContext,
  out: DiscoveryOutbox,
): DiscoveryState {
  switch (message.kind) {
    case 'hello':
      return onHello(state, from, message, context, out);
    case 'hello-answer':
      return onHelloResponse(state, from, message, context, out);
    case 'lookup':
    case 'register':
      return state;
    case 'lookup-answer':
      return onHints(state, from, message.contacts, context, out);
  }
}

function onHello(
  state: DiscoveryState,
  from: NodeId,
  message: Hello,
  context: DiscoveryContext,
  out: DiscoveryOutbox,
): DiscoveryState {
  if (from === context.self.node) return state;
  const refused = refusalOf(state, from, message, context);
  const { deployment } = context.settings;
  const { address, incarnation, cluster } = context.self;
  // A node of another deployment learns this node's identity, so that its operator sees the mistake, but no contacts.
  const contacts =
    refused === null ? hintsFor(state, from, deployment).slice(0, limitOf('hints', context)) : [];
  out.send(from, { kind: 'hello-answer', deployment, address, incarnation, cluster, contacts });
  return onIntroduction(state, from, message, refused, context, out);
}

function onHelloResponse(
  state: DiscoveryState,
  from: NodeId,
  message: HelloResponse,
  context: DiscoveryContext,
  out: DiscoveryOutbox,
): DiscoveryState {
  if (from === context.self.node) return state;
  const refused = refusalOf(state, from, message, context);
  const next = onIntroduction(state, from, message, refused, context, out);
  return refused === null ? onHints(next, from, message.contacts, context, out) : next;
}

/**
 * Handles the sender's identity in a hello or hello response: records the sender as a contact, or records why
 * it was rejected if `refused` is set.
 */
function onIntroduction(
  state: DiscoveryState,
  from: NodeId,
  message: Hello | HelloResponse,
  refused: ContactRefusal | null,
  context: DiscoveryContext,
  out: DiscoveryOutbox,
): DiscoveryState {
  const before = state.known.find(({ node }) => node === from);
  if (refused !== null) {
    if (before?.refused === refused) return state;
    const description = describeRefusal(refused, from, message, context.settings.deployment);
    out.note({ kind: 'contact-refused', node: from, code: refused, message: description });
    return withDiscoveredNode(
      state,
      { node: from, contact: null, missed: before?.missed ?? 0, refused },
      context,
    );
  }
  const { address, incarnation, cluster } = message;
  const contact: Contact = { node: from, address, incarnation, cluster };
  if (cluster !== 0 && before?.contact?.cluster !== cluster) noteRival(state, contact, context, out);
  const updated = withDiscoveredNode(state, { node: from, contact, missed: 0, refused: null }, context);
  const isNewNode = before?.contact?.incarnation !== incarnation && isSearching(state, context);
  // A node for which the table has no room is new at each hello, and would keep putting off the next round.
  const next = isNewNode && updated !== state ? resetBackoff(updated, context, out) : updated;
  out.contacted(contact);
  if (cluster !== 0 && context.self.cluster === 0) out.joinThrough(contact);
  return next;
}

/** Resets discovery's retry delay, because a newly found node may know other nodes. */
function resetBackoff(
  state: DiscoveryState,
  context: DiscoveryContext,
  out: DiscoveryOutbox,
): DiscoveryState {
  const { min, max } = context.settings.retry;
  out.discoverAfter(min, Math.max(min, Math.min(2 * min, max)));
  return { ...state, backoff: min };
}

/**
 * Handles the unverified node addresses (hints) from a lookup service or another node, by sending a hello to
 * each new node at once. Does nothing unless this node is searching.
 */
function onHints(
  state: DiscoveryState,
  from: NodeId,
  hints: readonly Hint[],
  context: DiscoveryContext,
  out: DiscoveryOutbox,
): DiscoveryState {
  if (!isSearching(state, context)) return state;
  let next = state;
  let count = 0;
  let first = '';
  for (let i = 0; i < hints.length; i += 1) {
    // The start rotates, so that each hint gets its turn when there are more than the table holds.
    const hint = hints[(state.rounds * limitOf('hints', context) + i) % hints.length];
    if (hint === undefined) continue;
    const error = hintError(hint, context);
    if (error === null) {
      const before = next;
      next = withHint(next, hint.node, context);
      if (next !== before) out.send(hint.node, helloOf(context));
    } else {
      if (count === 0) first = error;
      count += 1;
    }
  }
  if (count > 0) out.note({ kind: 'hints-refused', from, count, message: first });
  return next;
}

/** Sends a round of hellos. Services are queried from the second round on, or at once if there are no seeds. */
function search(state: DiscoveryState, context: DiscoveryContext, out: DiscoveryOutbox): DiscoveryState {
  const { settings } = context;
  const known = dropSilent(state.known, context);
  for (const { node } of known) out.send(node, helloOf(context));
  for (const service of settings.services) {
    out.send(service, registration(context));
    if (state.rounds > 0 || settings.seeds.length === 0) {
      out.send(service, { kind: 'lookup', deployment: settings.deployment });
    }
  }
  const { backoff, repairing } = state;
  out.discoverAfter(backoff, Math.max(backoff, Math.min(2 * backoff, settings.retry.max)));
  return { known, rounds: state.rounds + 1, backoff: Math.min(2 * backoff, longestWait(context)), repairing };
}

/** Whether this node searches for peers: it has no cluster (id 0), or is a member that looks for a leader. */
function isSearching(state: DiscoveryState, context: DiscoveryContext): boolean {
  return context.self.cluster === 0 || state.repairing;
}

/**
 * Returns the upper limit of discovery's retry delay before jitter. It is half of `retry.max`, because jitter
 * may double the delay.
 */
function longestWait({ settings: { retry } }: DiscoveryContext): Micros {
  return Math.max(retry.min, Math.floor(retry.max / 2));
}

function registration({ self, settings }: DiscoveryContext): Register {
  return { kind: 'register', deployment: settings.deployment, address: self.address };
}

/**
 * Reports a contact whose cluster differs from this node's, or from another contact's if this node has none.
 */
function noteRival(
  state: DiscoveryState,
  { node, cluster }: Contact,
  context: DiscoveryContext,
  out: DiscoveryOutbox,
): void {
  let known = context.self.cluster;
  for (const { contact } of state.known) {
    if (known === 0 && contact !== null && contact.node !== node) known = contact.cluster;
  }
  if (known !== 0 && known !== cluster) out.note({ kind: 'rival-cluster', node, known, cluster });
}

function helloOf({ self, settings }: DiscoveryContext): Hello {
  const { address, incarnation, cluster } = self;
  return { kind: 'hello', deployment: settings.deployment, address, incarnation, cluster };
}

function hintsFor(state: DiscoveryState, requester: NodeId, deployment: string): readonly Hint[] {
  const hints: Hint[] = [];
  for (const { node, contact } of state.known) {
    if (contact === null || node === requester) continue;
    hints.push({ node, address: contact.address, deployment });
  }
  return hints;
}

/** The highest node id accepted in a hint. Node ids index arrays, so a wrong id must not make them huge. */
const NODE_MAX = 65_535;

/** Returns the reason for rejecting a node's introduction, or null if it is valid. */
function refusalOf(
  state: DiscoveryState,
  from: NodeId,
  introduction: Introduction,
  context: DiscoveryContext,
): ContactRefusal | null {
  if (introduction.deployment !== context.settings.deployment) return 'OTHER_DEPLOYMENT';
  if (!isAddress(introduction.address)) return 'MALFORMED_ADDRESS';
  if (!isIntegerAtLeast(introduction.incarnation, 1) || !isIntegerAtLeast(introduction.cluster, 0))
    return 'MALFORMED_IDENTITY';
  const taken =
    introduction.address === context.self.address ||
    state.known.some(({ node, contact }) => node !== from && contact?.address === introduction.address);
  return taken ? 'ADDRESS_TAKEN' : null;
}

/** Returns the log message for a rejected introduction, with the cause and the fix. */
function describeRefusal(
  code: ContactRefusal,
  from: NodeId,
  introduction: Introduction,
  deployment: string,
): string {
  const who = `node ${String(from)} at '${introduction.address}'`;
  switch (code) {
    case 'OTHER_DEPLOYMENT':
      return `${who} belongs to the deployment '${introduction.deployment}', not to '${deployment}': correct the seeds, or its deployment`;
    case 'MALFORMED_ADDRESS': {
      const parsed = parseAddress(introduction.address);
      return `${who} has a malformed address: ${parsed.kind === 'malformed' ? parsed.reason : ''}`;
    }
    case 'MALFORMED_IDENTITY':
      return `${who} has no valid identity: check which program listens there`;
    case 'ADDRESS_TAKEN':
      return `${who} has the address of another node: give it its own`;
  }
}

/** Returns the reason why a hint is invalid, or null if the hinted node is worth contacting. */
function hintError(hint: Hint, context: DiscoveryContext): string | null {
  const { node, address, deployment } = hint;
  if (!isIntegerAtLeast(node, 0) || node > NODE_MAX) return `'${String(node)}' is no node`;
  if (deployment !== context.settings.deployment)
    return `'${address}' belongs to the deployment '${deployment}'`;
  const parsed = parseAddress(address);
  return parsed.kind === 'malformed' ? `'${address}' is malformed: ${parsed.reason}` : null;
}

function isIntegerAtLeast(value: number, min: number): boolean {
  return Number.isSafeInteger(value) && value >= min;
}
