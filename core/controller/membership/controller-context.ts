import type { Micros, NodeId } from '../../process/process.ts';
import { advertisementOf, reasonToHandOver } from '../advertisement.ts';
import { committedConfiguration, holdsLease, isLeader, isMember } from '../../raft/index.ts';
import type { Member, RaftState } from '../../raft/index.ts';
import { addressText, blankContacts, contactsOf, parseAddress } from '../discovery/index.ts';
import type { Contact, DiscoveryContext, DiscoverySettings } from '../discovery/index.ts';
import { lastContactTime } from '../eviction/index.ts';
import type { EvictionContext } from '../eviction/index.ts';
import { isInitialMember, isUndecided } from '../bootstrap/index.ts';
import type { InitialConfiguration, InitialMember, BootstrapContext } from '../bootstrap/index.ts';
import { gossipContacts } from '../gossip/index.ts';
import type { GossipContext } from '../gossip/index.ts';
import { isReserved } from '../joining/index.ts';
import type { JoinContext, JoinSettings, JoinDurable, MemberView } from '../joining/index.ts';
import type {
  OperateContext,
  OperateSettings,
  PreferredCandidate,
  PreferredContext,
} from '../operating/index.ts';
import type { Replicated } from '../replicated/replicated.ts';
import type { ControllerSettings } from '../settings.ts';
import type { StatusState } from '../status/status-state.ts';
import type { MembershipState } from './membership-state.ts';

/** The controller state that all membership components read in a step. */
export interface ControllerContext {
  readonly settings: ControllerSettings;
  readonly raft: RaftState<Replicated>;
  readonly status: StatusState;
  /** A number that identifies this start of the process, and differs after each restart. */
  readonly startIncarnation: number;
  readonly now: Micros;
}

/** The id of the cluster that a node bootstrapped or joined; 0 for none. */
export function clusterOf(
  joinDurable: JoinDurable,
  initialConfig: InitialConfiguration | null,
  self: NodeId,
): number {
  if (joinDurable.cluster !== 0) return joinDurable.cluster;
  return initialConfig !== null && isInitialMember(initialConfig, self, joinDurable.incarnation)
    ? initialConfig.cluster
    : 0;
}

/** This node's cluster id; 0 if it is uninitialized. */
export function ownCluster(state: MembershipState, self: NodeId): number {
  return clusterOf(state.joining.target.durable, state.bootstrap.durable.decided, self);
}

/** This node's identity, as sent to other nodes. */
function ownContact(state: MembershipState, controller: ControllerContext): Contact {
  const self = controller.raft.fixed.self;
  return {
    node: self,
    address: controller.settings.address,
    incarnation: state.joining.target.durable.incarnation,
    cluster: ownCluster(state, self),
  };
}

/** Returns the part of the controller's state that discovery reads. */
export function discoveryContext(state: MembershipState, controller: ControllerContext): DiscoveryContext {
  const { discovery, maxItems } = controller.settings;
  return { self: ownContact(state, controller), settings: discovery, maxItems };
}

/** Returns the part of the controller's state that gossip reads. */
export function gossipContext(state: MembershipState, controller: ControllerContext): GossipContext {
  const { discovery, gossip, maxItems } = controller.settings;
  const { members } = controller.raft.configuration;
  return {
    self: ownContact(state, controller),
    discovery,
    settings: gossip,
    members,
    maxItems,
    now: controller.now,
  };
}

/**
 * The part of the controller's state that bootstrap reads. Fields that scan all contacts are computed lazily.
 */
class ControllerBootstrapContext implements BootstrapContext {
  readonly self: InitialMember;
  readonly cluster: number;
  readonly reserved: boolean;
  readonly settings: DiscoverySettings;
  private readonly state: MembershipState;
  private readonly controller: ControllerContext;
  private cachedContacts: readonly InitialMember[] | undefined;

  constructor(state: MembershipState, controller: ControllerContext) {
    const { node, address, incarnation, cluster } = ownContact(state, controller);
    this.self = { node, incarnation, address };
    this.cluster = cluster;
    this.reserved = isReserved(state.joining, controller.now);
    this.settings = controller.settings.discovery;
    this.state = state;
    this.controller = controller;
  }

  get connected(): boolean {
    return clusterInView(this.state, this.controller) !== 0;
  }

  get contacts(): readonly InitialMember[] {
    return (this.cachedContacts ??= blankContacts(this.state.discovery));
  }
}

/** Returns the part of the controller's state that bootstrap reads. */
export function bootstrapContext(state: MembershipState, controller: ControllerContext): BootstrapContext {
  return new ControllerBootstrapContext(state, controller);
}

/** A cluster of the deployment known from discovery or gossip; 0 for none. */
function clusterInView(state: MembershipState, controller: ControllerContext): number {
  const seen = contactsOf(state.discovery).find(({ cluster }) => cluster !== 0);
  if (seen !== undefined) return seen.cluster;
  const heard = gossipContacts(state.gossip, controller.now).find(
    ({ cluster, standing }) => cluster !== 0 && standing === 'alive',
  );
  return heard?.cluster ?? 0;
}

/** The nodes to query for the leader: those reported to belong to a cluster. */
function clusterContacts(state: MembershipState, controller: ControllerContext): readonly NodeId[] {
  const nodes = new Set<NodeId>();
  for (const { node, cluster } of contactsOf(state.discovery)) if (cluster !== 0) nodes.add(node);
  for (const { node, cluster, standing } of gossipContacts(state.gossip, controller.now)) {
    if (cluster !== 0 && standing !== 'dead') nodes.add(node);
  }
  nodes.delete(controller.raft.fixed.self);
  return [...nodes].sort((a, b) => a - b);
}

/** Returns the inputs of the eviction decision, including the age of each member's last contact. */
export function evictionContext(state: MembershipState, controller: ControllerContext): EvictionContext {
  const { raft, now } = controller;
  return {
    now,
    self: raft.fixed.self,
    leaseSince: state.leaseSince,
    changeInFlight: raft.configuration.index > raft.commit,
    members: raft.configuration.members.map(({ id, incarnation, suffrage }) => {
      const heard = lastContactTime(state.lastContacts[id], incarnation);
      return {
        id,
        incarnation,
        isVoter: suffrage === 'voter',
        contactAge: id === raft.fixed.self ? 0 : heard < 0 ? Infinity : now - heard,
      };
    }),
  };
}

/**
 * The number of entries by which a voter may lag and still count as caught up, because Raft replicates that
 * many quickly at any batch size.
 */
const MAX_CAUGHT_UP_LAG = 64;

/** Returns the inputs of the preferred-leader check, including the eligibility of each voter. */
export function preferredContext(controller: ControllerContext): PreferredContext {
  const { raft, status, settings, now } = controller;
  const { role } = raft;
  const { self } = raft.fixed;
  const own = advertisementOf(settings);
  const voters: PreferredCandidate[] = [];
  for (const { id, incarnation, suffrage } of raft.configuration.members) {
    const peer = status.peers[id];
    if (suffrage !== 'voter' || id === self || peer?.incarnation !== incarnation) continue;
    const reason = reasonToHandOver(own, peer.advertised);
    if (reason === null) continue;
    const match = role.kind === 'leader' ? (role.progress[id]?.match ?? -1) : -1;
    // Under load only the fastest follower ever holds all entries; Raft sends the rest before it transfers leadership.
    const isCaughtUp = match + Math.max(MAX_CAUGHT_UP_LAG, settings.raft.maxAppendEntries) >= raft.commit;
    voters.push({ id, reason, isOnline: peer.online, isCaughtUp });
  }
  return { now, holdsLease: holdsLease(raft, now), voters };
}

/** Whether this node is the leader and holds a lease. */
export function leads(controller: ControllerContext): boolean {
  return holdsLease(controller.raft, controller.now);
}

/**
 * Base context of the components that serve requests. All fields are lazy: most steps create a context, and read
 * almost none of it.
 *
 * A context keeps the states that it was created with, so create a new one after either has changed.
 */
abstract class RequestContext {
  protected readonly state: MembershipState;
  protected readonly controller: ControllerContext;
  protected readonly raft: RaftState<Replicated>;
  private cachedContacts: readonly NodeId[] | undefined;

  constructor(state: MembershipState, controller: ControllerContext) {
    this.state = state;
    this.controller = controller;
    this.raft = controller.raft;
  }

  get now(): Micros {
    return this.controller.now;
  }

  get maxItems(): number | undefined {
    return this.controller.settings.maxItems;
  }

  get startIncarnation(): number {
    return this.controller.startIncarnation;
  }

  get self(): NodeId {
    return this.raft.fixed.self;
  }

  get cluster(): number {
    return ownCluster(this.state, this.self);
  }

  get leader(): NodeId {
    return this.raft.leader;
  }

  get term(): number {
    return this.raft.durable.term;
  }

  get contacts(): readonly NodeId[] {
    return (this.cachedContacts ??= clusterContacts(this.state, this.controller));
  }

  get isMember(): boolean {
    return isMember(this.raft) && !this.raft.durable.removed;
  }

  get committedIndex(): number {
    return committedConfiguration(this.raft).index;
  }

  /** Whether this node is the leader. Unlike the function `leads`, it requires no lease. */
  get leads(): boolean {
    return isLeader(this.raft);
  }

  /** Whether this node is the leader, and has committed an entry of its own term. */
  get ready(): boolean {
    const { role, commit } = this.raft;
    return role.kind === 'leader' && commit >= role.firstIndex;
  }
}

/** The part of the controller's state that the join component reads, computed lazily. */
export class ControllerJoinContext extends RequestContext implements JoinContext {
  private joinSettings: JoinSettings | undefined;
  private activeMembers: readonly MemberView[] | undefined;
  private committedMembers: readonly MemberView[] | undefined;

  get settings(): JoinSettings {
    return (this.joinSettings ??= withParser(this.controller.settings.join));
  }

  get apiReady(): boolean {
    return this.now >= this.state.apiDownUntil;
  }

  get address(): string {
    return this.controller.settings.address;
  }

  get version(): string {
    return this.controller.settings.version;
  }

  get deployment(): string {
    return this.controller.settings.discovery.deployment;
  }

  get incarnation(): number {
    return this.raft.durable.incarnation;
  }

  get isBootstrapping(): boolean {
    return isUndecided(this.state.bootstrap);
  }

  get clusterInView(): number {
    return clusterInView(this.state, this.controller);
  }

  get active(): readonly MemberView[] {
    return (this.activeMembers ??= this.viewOf(this.raft.configuration.members));
  }

  get committed(): readonly MemberView[] {
    return (this.committedMembers ??= this.viewOf(committedConfiguration(this.raft).members));
  }

  get removed(): boolean {
    return this.raft.durable.removed;
  }

  private viewOf(members: readonly Member[]): readonly MemberView[] {
    const initialConfig = this.state.bootstrap.durable.decided;
    return members.map((member) => viewOf(member, this.raft, initialConfig));
  }
}

/** The part of the controller's state that the handling of operator requests reads, computed lazily. */
export class ControllerOperateContext extends RequestContext implements OperateContext {
  get settings(): OperateSettings {
    return this.controller.settings.operate;
  }

  get holdsLease(): boolean {
    return holdsLease(this.raft, this.now);
  }

  get active(): readonly Member[] {
    return this.raft.configuration.members;
  }

  get committed(): readonly Member[] {
    return committedConfiguration(this.raft).members;
  }
}

function viewOf(
  member: Member,
  raft: RaftState<Replicated>,
  initialConfig: InitialConfiguration | null,
): MemberView {
  const { id, incarnation, suffrage } = member;
  const bound = raft.replica.machine.bound[id];
  if (bound?.incarnation === incarnation) {
    return { id, incarnation, suffrage, address: bound.address, recorded: true };
  }
  const initialMember = initialConfig?.founders.find(
    (each) => each.node === id && each.incarnation === incarnation,
  );
  return {
    id,
    incarnation,
    suffrage,
    address: initialMember?.address ?? '',
    recorded: initialMember !== undefined,
  };
}

function canonical(text: string): string | null {
  const parsed = parseAddress(text);
  return parsed.kind === 'address' ? addressText(parsed.address) : null;
}

/**
 * Adds the address parser to the join timeouts. It copies field by field, because a spread with a new field
 * creates a new hidden class in V8 each time.
 */
function withParser(times: Omit<JoinSettings, 'parseAddress'>): JoinSettings {
  const { timeout, retryInterval, stepTimeout, bindTimeout, reservationTime, standingInterval } = times;
  return {
    timeout,
    retryInterval,
    stepTimeout,
    bindTimeout,
    reservationTime,
    standingInterval,
    parseAddress: canonical,
  };
}
