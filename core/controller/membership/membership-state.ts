import type { Micros } from '../../process/process.ts';
import type { DiscoveryMessage, DiscoveryState } from '../discovery/index.ts';
import type { EvictionState, Sighting } from '../eviction/index.ts';
import type { FoundingDurable, FoundingMessage, FoundingState } from '../founding/index.ts';
import type { GossipMessage, GossipState } from '../gossip/index.ts';
import { blankSlice } from '../joining/join-context.ts';
import type { JoiningState, JoinMessage, JoinSlice } from '../joining/index.ts';
import type { OperateMessage, OperatingState, PreferredState } from '../operating/index.ts';
import type { RaftMessage } from '../../raft/index.ts';
import type { Replicated } from '../replicated/replicated.ts';
import type { StatusMessage } from '../status/status-state.ts';

/** All parts of membership: a component each, none of which knows of the others. */
export interface MembershipState {
  readonly discovery: DiscoveryState;
  readonly founding: FoundingState;
  readonly gossip: GossipState;
  readonly joining: JoiningState;
  readonly operating: OperatingState;
  readonly eviction: EvictionState;
  readonly preference: PreferredState;
  /** What this leader has heard from each node, as evictions need it. */
  readonly sightings: readonly (Sighting | undefined)[];
  /** Own clock from when on this leader has held its lease without a break, as of the last look; -1 without one. */
  readonly leaseSince: Micros;
  /** This node has asked to be joined to a cluster, and has not been answered yet. */
  readonly joins: boolean;
}

/**
 * The same with other parts, field by field: each place that spreads an object gives its copies a hidden class of their own,
 * and code that meets many of them is slow.
 */
export function withParts(state: MembershipState, parts: Partial<MembershipState>): MembershipState {
  return {
    discovery: parts.discovery ?? state.discovery,
    founding: parts.founding ?? state.founding,
    gossip: parts.gossip ?? state.gossip,
    joining: parts.joining ?? state.joining,
    operating: parts.operating ?? state.operating,
    eviction: parts.eviction ?? state.eviction,
    preference: parts.preference ?? state.preference,
    sightings: parts.sightings ?? state.sightings,
    leaseSince: parts.leaseSince ?? state.leaseSince,
    joins: parts.joins ?? state.joins,
  };
}

/** The same with other gossip, which never ends. */
export function withGossip(state: MembershipState, gossip: GossipState): MembershipState {
  return gossip === state.gossip ? state : withParts(state, { gossip });
}

/** What of it is kept across crashes. */
export interface MembershipDurable {
  /** Null on a disk that has taken part in no founding. */
  readonly founding: FoundingDurable | null;
  /** It holds the incarnation of the disk, so it is there from the first start on. */
  readonly joining: JoinSlice;
}

/** A blank disk's, whose incarnation is that of the start that finds it blank. */
export function blankMembership(incarnation: number): MembershipDurable {
  return { founding: null, joining: blankSlice(incarnation) };
}

/** What controllers send each other about membership. */
export type MembershipMessage =
  | DiscoveryMessage
  | FoundingMessage
  | GossipMessage
  | JoinMessage
  | OperateMessage;

/** Everything else that controllers send each other. */
type OtherKind = RaftMessage<Replicated>['kind'] | StatusMessage['kind'];

const OTHERS: ReadonlySet<string> = new Set<OtherKind>([
  'append',
  'append-response',
  'vote',
  'vote-response',
  'snapshot',
  'timeout-now',
  'heartbeat',
  'sync-request',
  'sync-response',
]);

/** Whether the message is one of membership. */
export function isAboutMembership<M extends { readonly kind: string }>(
  message: M | MembershipMessage,
): message is MembershipMessage {
  return !OTHERS.has(message.kind);
}
