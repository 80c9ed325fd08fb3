import type { Micros, NodeId, Outbox } from '../process/process.ts';
import { configurationAt, hasVoter, initialDurable } from '../raft/index.ts';
import type {
  Durable,
  LogIndex,
  MembershipChange,
  RaftNote,
  RaftOutbox,
  RaftResponse,
} from '../raft/index.ts';
import type { ClientResponse } from './client-request.ts';
import { ComponentEventQueue } from './component-events.ts';
import type { ComponentRequest, RequestingComponent } from './component-events.ts';
import type { Contact, DiscoveryOutbox } from './discovery/index.ts';
import type { EvictionOutbox } from './eviction/index.ts';
import type { InitialConfiguration, BootstrapDurable, BootstrapOutbox } from './bootstrap/index.ts';
import { awaitedIndex } from './forwarding/awaited-commits.ts';
import type { ForwardOutbox } from './forwarding/client-forwarding.ts';
import type { GossipOutbox } from './gossip/index.ts';
import type { BoundRecord, JoinOutbox, JoinDurable } from './joining/index.ts';
import type { LeaderlessEpisode, LeaderlessOutbox } from './leaderless/leaderless.ts';
import { clusterOf } from './membership/controller-context.ts';
import type { MembershipDurable } from './membership/membership-state.ts';
import type {
  ControllerMessage,
  ControllerNote,
  ControllerResponse,
  MembershipNote,
  MembershipResponse,
} from './message.ts';
import type { OperateOutbox, PreferredOutbox } from './operating/index.ts';
import { replicatedMachine } from './replicated/replicated.ts';
import type { Replicated, StatusAudit } from './replicated/replicated.ts';
import type { ControllerDurable, ControllerFixed } from './state.ts';
import type { StatusOutbox } from './status/status.ts';
import {
  BEAT,
  DISCOVERY,
  EVICTION,
  EXPIRY,
  FORWARDING,
  FOUNDING,
  GOSSIP,
  JOINING,
  LEADERLESS,
  OPERATING,
  PREFERENCE,
  REPAIR,
} from './timers.ts';
import type { ClusterEvent } from './viewing/index.ts';

/** The outbox for a controller's effects. */
export type ControllerOutbox = Outbox<
  ControllerMessage,
  ControllerDurable,
  ControllerResponse,
  ControllerNote
>;

/** Request id of this node's own join request: no client waits for the response. */
export const OWN_JOIN = -1;

/**
 * The first request id that a controller's components use for requests to its own Raft member. Each component
 * has one fixed id from here on, and all client requests have lower ids.
 */
const INTERNAL = 2 ** 52;
const COMPONENTS: readonly RequestingComponent[] = ['joining', 'operating', 'eviction', 'preference'];

/** The requests that node N has forwarded all have the id `FORWARDED + N`, which routes their responses back. */
export const FORWARDED = INTERNAL + COMPONENTS.length;

/** Returns whether the controller has chosen this request id itself, so that none of its clients waits for it. */
export function isInternal(request: number): boolean {
  return request >= INTERNAL;
}

/**
 * The outbox of all components for one step. Effects pass through to the controller's outbox in order.
 * Notifications between components are queued in `events` until the current component has returned.
 */
export class Port
  implements
    RaftOutbox<Replicated>,
    StatusOutbox,
    LeaderlessOutbox,
    DiscoveryOutbox,
    BootstrapOutbox,
    GossipOutbox,
    JoinOutbox,
    OperateOutbox,
    EvictionOutbox,
    PreferredOutbox,
    ForwardOutbox
{
  /** The events that components have emitted for each other in this step, until they are handled. */
  readonly events = new ComponentEventQueue();
  /** The membership state as last persisted. */
  saved: MembershipDurable;
  settled: LogIndex;
  /**
   * The outgoing messages that are being delayed, or null if messages are sent at once. They are delayed
   * during a step that may commit a configuration, so that the commit is recorded on disk before any message
   * reveals it.
   */
  private held: { readonly to: NodeId; readonly message: ControllerMessage }[] | null = null;
  private disk: Durable<Replicated>;
  private readonly fixed: ControllerFixed;
  private readonly self: NodeId;
  private readonly now: Micros;
  private readonly out: ControllerOutbox;

  constructor(
    fixed: ControllerFixed,
    self: NodeId,
    disk: Durable<Replicated>,
    saved: MembershipDurable,
    settled: LogIndex,
    now: Micros,
    out: ControllerOutbox,
  ) {
    this.fixed = fixed;
    this.self = self;
    this.disk = disk;
    this.saved = saved;
    this.settled = settled;
    this.now = now;
    this.out = out;
  }

  send(to: NodeId, message: ControllerMessage): void {
    const index = awaitedIndex(message);
    if (index > 0) this.events.emit({ kind: 'commit-awaited', node: to, index });
    if (this.held === null) this.out.send(to, message);
    else this.held.push({ to, message });
  }

  /**
   * Persists Raft's state together with the controller's other durable state. If a node that has joined a
   * cluster votes or becomes a voter, the same save sets the `voted` flag of its join state.
   */
  save(durable: Durable<Replicated>): void {
    if (this.held !== null) {
      this.release();
      this.hold();
    }
    this.disk = durable;
    const { joining, founding: bootstrap } = this.saved;
    if (joining.cluster !== 0 && !joining.voted && this.hasVotedOrIsVoter(durable)) {
      const { incarnation, serial, reservation, cluster, ticket, index, contacts } = joining;
      const joinDurable = { incarnation, serial, reservation, cluster, ticket, index, contacts, voted: true };
      this.saved = { founding: bootstrap, joining: joinDurable };
      this.events.emit({ kind: 'voted' });
    }
    this.write();
  }

  private hasVotedOrIsVoter({ vote, log, snapshot, incarnation }: Durable<Replicated>): boolean {
    if (vote >= 0) return true;
    return hasVoter(configurationAt(log, snapshot, log.baseIndex + log.length), this.self, incarnation);
  }

  /** Starts to delay outgoing messages. They are sent at {@link release}, or just before Raft's next save. */
  hold(): void {
    this.held = [];
  }

  /**
   * Sends the outgoing messages that have been delayed since {@link hold}, and stops delaying further ones.
   */
  release(): void {
    const { held } = this;
    this.held = null;
    if (held !== null) for (const { to, message } of held) this.out.send(to, message);
  }

  private write(): void {
    this.out.save({ raft: this.disk, membership: this.saved, settled: this.settled });
  }

  /** Persists that the configuration at `index` is committed, before any message or response reveals it. */
  saveSettled(index: LogIndex): void {
    this.settled = index;
    this.write();
  }

  saveBootstrap(bootstrap: BootstrapDurable): void {
    this.saved = { founding: bootstrap, joining: this.saved.joining };
    this.write();
  }

  saveJoining(joining: JoinDurable): void {
    this.saved = { founding: this.saved.founding, joining };
    this.write();
  }

  initializeCluster({ founders: initialMembers }: InitialConfiguration): void {
    // Called again after every start: a disk with a term is initialized, or holds a vote that must stay.
    if (this.disk.term > 0) return;
    const members = initialMembers.map(({ node, incarnation }) => {
      return { id: node, incarnation, suffrage: 'voter' as const };
    });
    this.disk = initialDurable(members, this.disk.incarnation, replicatedMachine);
    this.write();
    const disk = { kind: 'durable', durable: this.disk } as const;
    const raft = this.fixed.process.start(this.self, disk, this.disk.incarnation, this.now, this);
    this.events.emit({ kind: 'raft-restarted', raft });
  }

  joinBootstrappedCluster(): void {
    this.events.emit({ kind: 'cluster-found' });
  }

  joinThrough(): void {
    this.events.emit({ kind: 'cluster-found' });
  }

  contacted(contact: Contact): void {
    this.events.emit({ kind: 'contacted', contact });
  }

  bind(_cluster: number, ticket: number, joinDurable: JoinDurable): void {
    this.restartRaft(ticket, joinDurable);
  }

  unbind(joinDurable: JoinDurable): void {
    this.events.emit({ kind: 'unbound' });
    this.restartRaft(joinDurable.incarnation, joinDurable);
  }

  /** Restarts Raft on an empty state of this incarnation, persisted atomically with the join state. */
  private restartRaft(incarnation: number, joinDurable: JoinDurable): void {
    this.saved = { founding: this.saved.founding, joining: joinDurable };
    // The committed index belonged to the discarded Raft state.
    this.settled = 0;
    const raft = this.fixed.process.start(this.self, { kind: 'blank' }, incarnation, this.now, this);
    this.events.emit({ kind: 'raft-restarted', raft });
  }

  setTimer(timer: number, min: Micros, max: Micros): void {
    this.out.setTimer(timer, min, max);
  }

  clearTimer(timer: number): void {
    this.out.clearTimer(timer);
  }

  respond(request: number, body: RaftResponse<Replicated> | MembershipResponse): void {
    const component = COMPONENTS[request - INTERNAL];
    if (request === OWN_JOIN) this.events.emit({ kind: 'own-join-completed' });
    else if (body.kind === 'session') {
      const { joining, founding } = this.saved;
      const cluster = clusterOf(joining, founding?.decided ?? null, this.self);
      this.respondToClient(request, { kind: 'session', tag: body.tag, session: body.session, cluster });
    } else if (request >= FORWARDED) this.respondToClient(request, body as ClientResponse);
    else if (component === undefined) this.out.respond(request, body);
    else if (body.kind === 'changed' || body.kind === 'transferred' || body.kind === 'refused') {
      this.events.emit({ kind: 'raft-response', component, token: body.tag, response: body });
    }
  }

  /** Responds to a client, through the follower that has forwarded its request if there is one. */
  respondToClient(id: number, response: ClientResponse): void {
    if (id < FORWARDED) this.out.respond(id, response);
    else this.send(id - FORWARDED, { kind: 'forward-response', response });
  }

  note(observation: RaftNote | MembershipNote): void {
    if (observation.kind === 'gossip') this.events.emit({ kind: 'view-changed' });
    this.out.note(observation);
  }

  halt(reason: string): void {
    this.out.halt(reason);
  }

  requestChange(component: RequestingComponent, token: number, change: MembershipChange): void {
    this.submitToRaft(component, { kind: 'change', tag: token, change });
  }

  requestTransfer(component: RequestingComponent, token: number, target: NodeId | null): void {
    this.submitToRaft(component, { kind: 'transfer', tag: token, target });
  }

  private submitToRaft(component: RequestingComponent, body: ComponentRequest): void {
    this.events.emit({ kind: 'raft-request', id: INTERNAL + COMPONENTS.indexOf(component), body });
  }

  recordBound({ node, incarnation, address }: BoundRecord): void {
    this.propose({ kind: 'bound', node, incarnation, address });
  }

  evict(id: NodeId, incarnation: number, silentFor: Micros): void {
    this.out.note({ kind: 'evicted', node: id, incarnation, silentFor });
    this.requestChange('eviction', 0, { kind: 'remove', id });
  }

  handOver(to: NodeId, reason: string): void {
    this.out.note({ kind: 'preferred-handover', to, reason });
    this.requestTransfer('preference', 0, to);
  }

  propose(command: Replicated['Command']): void {
    this.events.emit({ kind: 'proposal', command });
  }

  localStatus(node: NodeId, online: boolean, age: Micros): void {
    this.events.emit({ kind: 'view-changed' });
    this.events.emit({ kind: 'peer-status-changed' });
    this.out.note({ kind: 'local-status', node, online, age });
  }

  audit(audit: StatusAudit): void {
    this.out.note({ kind: 'audit', audit });
  }

  report(level: 'warning' | 'critical', timeSinceLeader: Micros, briefLeaders: readonly NodeId[]): void {
    this.events.emit({ kind: 'leaderless-threshold' });
    this.out.note({ kind: 'leaderless', level, timeSinceLeader });
    if (briefLeaders.length > 0) this.out.note({ kind: 'brief-leaders', leaders: briefLeaders });
  }

  ended(episode: LeaderlessEpisode): void {
    this.out.note({ kind: 'leaderless-ended', episode });
  }

  wake(delay: Micros): void {
    this.out.setTimer(LEADERLESS, delay, delay);
  }

  beatAfter(delay: Micros): void {
    this.out.setTimer(BEAT, delay, delay);
  }

  expireAfter(delay: Micros): void {
    this.out.setTimer(EXPIRY, delay, delay);
  }

  repairAfter(delay: Micros): void {
    this.out.setTimer(REPAIR, delay, delay);
  }

  discoverAfter(min: Micros, max: Micros): void {
    this.out.setTimer(DISCOVERY, min, max);
  }

  bootstrapAfter(min: Micros, max: Micros): void {
    this.out.setTimer(FOUNDING, min, max);
  }

  gossipAfter(min: Micros, max: Micros): void {
    this.out.setTimer(GOSSIP, min, max);
  }

  joinAfter(delay: Micros): void {
    this.out.setTimer(JOINING, delay, delay);
  }

  operateAfter(delay: Micros): void {
    this.out.setTimer(OPERATING, delay, delay);
  }

  evictionAfter(delay: Micros): void {
    this.out.setTimer(EVICTION, delay, delay);
  }

  preferredAfter(delay: Micros): void {
    this.out.setTimer(PREFERENCE, delay, delay);
  }

  expireForwardedAfter(delay: Micros): void {
    this.out.setTimer(FORWARDING, delay, delay);
  }

  clusterEvent(event: ClusterEvent): void {
    this.out.note({ kind: 'cluster-event', event });
  }
}
