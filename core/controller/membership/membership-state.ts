import type { ForwardMessage } from '../forwarding/client-forwarding.ts';
import type { Micros } from '../../process/process.ts';
import type { DiscoveryMessage, DiscoveryState } from '../discovery/index.ts';
import type { EvictionState } from '../eviction/eviction.ts';
import type { LastContact } from '../eviction/last-contact.ts';
import type { BootstrapDurable, BootstrapMessage, BootstrapState, InitRequest } from '../bootstrap/index.ts';
import type { GossipMessage, GossipState } from '../gossip/index.ts';
import { blankJoinDurable } from '../joining/join-context.ts';
import type { JoiningState, JoinMessage, JoinDurable, JoinRequest } from '../joining/index.ts';
import type { OperateMessage, OperatingState, PreferredState, OperateRequest } from '../operating/index.ts';
import type { RaftMessage } from '../../raft/index.ts';
import type { Replicated } from '../replicated/replicated.ts';
import type { StatusMessage } from '../status/status-state.ts';

/** The states of the membership components, which do not depend on each other. */
export interface MembershipState {
  readonly discovery: DiscoveryState;
  readonly bootstrap: BootstrapState;
  readonly gossip: GossipState;
  readonly joining: JoiningState;
  readonly operating: OperatingState;
  readonly eviction: EvictionState;
  readonly preference: PreferredState;
  /** The leader's last-contact records by node id, for eviction. */
  readonly lastContacts: readonly (LastContact | undefined)[];
  /** Local time since which this leader has held its lease continuously, as of the last check; -1 without a lease. */
  readonly leaseSince: Micros;
  /** Whether this node's own join request is pending. */
  readonly isOwnJoinPending: boolean;
  /** Local time until which this node's API does not respond, although its Raft port does; 0 after a start. */
  readonly apiDownUntil: Micros;
}

/**
 * Returns a copy of the membership state with some fields replaced. It copies field by field, because each
 * spread site gives its copies their own hidden class in V8, and code that sees many hidden classes is slow.
 */
export function withParts(state: MembershipState, parts: Partial<MembershipState>): MembershipState {
  return {
    discovery: parts.discovery ?? state.discovery,
    bootstrap: parts.bootstrap ?? state.bootstrap,
    gossip: parts.gossip ?? state.gossip,
    joining: parts.joining ?? state.joining,
    operating: parts.operating ?? state.operating,
    eviction: parts.eviction ?? state.eviction,
    preference: parts.preference ?? state.preference,
    lastContacts: parts.lastContacts ?? state.lastContacts,
    leaseSince: parts.leaseSince ?? state.leaseSince,
    isOwnJoinPending: parts.isOwnJoinPending ?? state.isOwnJoinPending,
    apiDownUntil: parts.apiDownUntil ?? state.apiDownUntil,
  };
}

/** Replaces the gossip state, unless it is unchanged. */
export function withGossip(state: MembershipState, gossip: GossipState): MembershipState {
  return gossip === state.gossip ? state : withParts(state, { gossip });
}

/** The persistent membership state. */
export interface MembershipDurable {
  /** The persistent bootstrap state, or null if this disk has never taken part in a bootstrap. */
  readonly founding: BootstrapDurable | null;
  /** The persistent join state. It exists from the first start, because it holds the disk's incarnation. */
  readonly joining: JoinDurable;
}

/** The state of an empty disk, which takes the incarnation of the process start that finds it empty. */
export function blankMembership(incarnation: number): MembershipDurable {
  return { founding: null, joining: blankJoinDurable(incarnation) };
}

/** Membership messages between controllers. */
export type MembershipMessage =
  | DiscoveryMessage
  | BootstrapMessage
  | GossipMessage
  | JoinMessage
  | OperateMessage;

/** The kinds of the messages between controllers that are not membership messages. */
type OtherKind = RaftMessage<Replicated>['kind'] | StatusMessage['kind'] | ForwardMessage['kind'];

const NON_MEMBERSHIP_KINDS: ReadonlySet<string> = new Set<OtherKind>([
  'append',
  'append-response',
  'vote',
  'vote-response',
  'snapshot',
  'timeout-now',
  'heartbeat',
  'sync-request',
  'sync-response',
  'forward',
  'forward-response',
]);

/** Whether this is a membership message. */
export function isMembershipMessage<M extends { readonly kind: string }>(
  message: M | MembershipMessage,
): message is MembershipMessage {
  return !NON_MEMBERSHIP_KINDS.has(message.kind);
}

/** Membership requests from operators and joining nodes. */
export type MembershipRequest = InitRequest | JoinRequest | OperateRequest;
