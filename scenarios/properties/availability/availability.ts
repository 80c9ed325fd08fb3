import type { Fault, Micros, NodeIndex } from '../../../sim/index.ts';
import { overlapOf } from '../../../sim/checks/service/client-waits.ts';
import type { Span } from '../../../sim/checks/service/client-waits.ts';
import { memberNodes } from '../../observers/facts/members.ts';
import { asClient, asController, asMember, isBlank } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { ClusterContext, ClusterMonitor, MemberState, View } from '../cluster.ts';
import { canExchange } from './conditions.ts';
import type { Condition } from './conditions.ts';
import { Connectivity } from './connectivity.ts';
import { findMajority, isMajority } from './majority.ts';
import type { AreConnected } from './majority.ts';

/** What the cluster offers at one time. */
interface Service {
  /** The best condition of a connected majority. It is `broken` if there is none, which is an *outage*. */
  readonly majority: Condition;
  /** Whether that majority has a leader that has committed an entry of its own term. */
  readonly hasLeader: boolean;
  /**
   * Why a client has no leader, if neither an injected outage nor an election explains that:
   *
   * - `noCluster`: there is no connected majority, although nothing is broken.
   * - `cutOff`: the client reaches a connected majority, but not its leader.
   */
  readonly cause?: 'noCluster' | 'cutOff' | undefined;
}

/** A period with constant service. The last one of a run lasts until Infinity. */
export interface Period extends Service {
  readonly from: Micros;
  until: Micros;
}

/** A service, with the member that has the connected majority. */
interface Survey extends Service {
  readonly head?: MemberState;
}

const OUTAGE: Service = { majority: 'broken', hasLeader: false };

const instances = new WeakMap<View, Availability>();

/**
 * Records when the run's first cluster had a connected majority ({@link findMajority}), and when each client reached
 * one. It reads only the simulator's record and the members' logs, and never their opinions of each other.
 */
export class Availability implements ClusterMonitor {
  readonly stepsOf = ['raft', 'cluster'];
  readonly parts: readonly ClusterMonitor[];
  /** The periods of the cluster itself, whichever clients reach it. */
  readonly periods: Period[] = [{ ...OUTAGE, from: 0, until: Infinity }];
  private readonly view: View;
  private readonly connectivity: Connectivity;
  private readonly members: readonly NodeIndex[];
  /** By client: the node to which it sends, if that is a balancer, and its periods. */
  private readonly clients = new Map<NodeIndex, { readonly entry: NodeIndex; readonly periods: Period[] }>();
  /** The conditions that have been read since the last change of a link or a node, at `from * nodeCount + to`. */
  private readonly conditions: (Condition | undefined)[];
  private readonly listeners: (() => void)[] = [];
  /** The id of the first cluster. Plain Raft members form cluster 0. */
  private cluster: number | undefined;
  /** Whether the cluster and all clients have a leader. Until they do, any change of a log can matter. */
  private isLed = false;
  private hasLostDisk = false;

  private constructor(context: ClusterContext, view: View) {
    this.view = view;
    this.connectivity = Connectivity.of(context, view);
    this.parts = [this.connectivity];
    this.members = memberNodes(view);
    this.conditions = Array.from({ length: view.nodeCount * view.nodeCount }, () => undefined);
  }

  /** Returns the shared instance of a run. A monitor that uses it must list it in its `parts`. */
  static of(context: ClusterContext, view: View): Availability {
    const known = instances.get(view) ?? new Availability(context, view);
    instances.set(view, known);
    return known;
  }

  /** Returns the periods of the service that a client has reached. */
  reachedBy(client: NodeIndex): readonly Period[] {
    return this.clients.get(client)?.periods ?? [];
  }

  /** Calls `listener` whenever a new one of {@link periods} has begun. */
  onPeriod(listener: () => void): void {
    this.listeners.push(listener);
  }

  onStep(node: NodeIndex, before: ClusterTypes['State'] | undefined, after: ClusterTypes['State']): void {
    const state = asMember(after);
    if (state === undefined) {
      if (before === undefined) this.addClient(node, after);
      return;
    }
    if (!isBlank(after)) this.cluster ??= asController(after)?.cluster ?? 0;
    const was = asMember(before);
    const hasChanged =
      was === undefined ||
      hasChangedStanding(was, state) ||
      asController(before)?.cluster !== asController(after)?.cluster ||
      (!this.isLed && was.durable.log !== state.durable.log);
    if (hasChanged) this.survey();
  }

  onFault({ kind }: Fault): void {
    if (kind === 'diskWipe' || kind === 'diskCorrupt') this.hasLostDisk = true;
  }

  onStop(): void {
    this.onConditions();
  }

  onConditions(): void {
    this.conditions.fill(undefined);
    this.survey();
  }

  private condition(from: NodeIndex, to: NodeIndex): Condition {
    return (this.conditions[from * this.view.nodeCount + to] ??= this.connectivity.condition(from, to));
  }

  /** Records the present service of the cluster and of each client. */
  private survey(): void {
    const { view } = this;
    const whole = this.serviceAmong(() => 'working');
    const hasBegun = extend(this.periods, whole, view.now);
    this.isLed = whole.hasLeader;
    for (const [client, { entry, periods }] of this.clients) {
      const service = this.serviceOf(client, entry, whole);
      extend(periods, service, view.now);
      this.isLed &&= service.hasLeader;
    }
    if (hasBegun) for (const listener of this.listeners) listener();
  }

  private addClient(node: NodeIndex, state: ClusterTypes['State']): void {
    const [server] = asClient(state)?.fixed.servers ?? [];
    if (server === undefined || this.clients.has(node)) return;
    this.clients.set(node, { entry: this.view.isMember(server) ? node : server, periods: [] });
    this.onConditions();
  }

  /** Returns the service that a client reaches. It needs only the leader, or else a whole connected majority. */
  private serviceOf(client: NodeIndex, entry: NodeIndex, whole: Survey): Service {
    const { members } = this;
    const reach = (member: NodeIndex): Condition =>
      worse(this.condition(client, entry), this.condition(entry, member));
    if (whole.head?.role.kind === 'leader') {
      const leader = whole.head.fixed.self;
      // A balancer is meant to find the leader itself, so a follower is no route for its clients.
      const route = members
        .filter((node) => entry === client && this.forwards(node))
        .map((node) => worse(reach(node), this.condition(node, leader)))
        .reduce(better, reach(leader));
      if (route !== 'broken') return { majority: worse(whole.majority, route), hasLeader: whole.hasLeader };
    }
    const reachesAll = members.every((each) => reach(each) === this.condition(each, each));
    const service = reachesAll ? whole : this.serviceAmong(reach);
    if (service.majority === 'broken')
      return this.isIntact(client, entry) ? { ...OUTAGE, cause: 'noCluster' } : OUTAGE;
    return whole.hasLeader && !service.hasLeader ? { ...service, cause: 'cutOff' } : service;
  }

  private forwards(node: NodeIndex): boolean {
    const state = asController(this.view.state(node));
    return state?.fixed.settings.forwarding === true && !state.raft.durable.removed && this.isInCluster(node);
  }

  /** Returns whether no disk was lost, and no connection between a client and the started members is broken. */
  private isIntact(client: NodeIndex, entry: NodeIndex): boolean {
    const { view } = this;
    const started = [entry, ...this.members.filter((node) => view.starts(node) > 0)];
    return (
      !this.hasLostDisk &&
      canExchange(view, client, entry) &&
      started.every((a) => started.every((b) => canExchange(view, a, b)))
    );
  }

  /** Returns the service among the members to which `reach` gives a connection. */
  private serviceAmong(reach: (member: NodeIndex) => Condition): Survey {
    const { view } = this;
    const reached = this.members.map((node) => (this.isInCluster(node) ? reach(node) : 'broken'));
    const exchange: AreConnected = (a, b) =>
      reached[a] !== 'broken' && reached[b] !== 'broken' && canExchange(view, a, b);
    const found = findMajority(view, exchange);
    if (found === undefined) return OUTAGE;
    const work: AreConnected = (a, b) =>
      reached[a] === 'working' && reached[b] === 'working' && this.condition(a, b) === 'working';
    const { configuration, durable, fixed } = found;
    const follows = (node: NodeIndex, state: MemberState): boolean =>
      state.durable.term <= durable.term && exchange(fixed.self, node);
    const hasLeader = isEstablished(found) && isMajority(view, configuration.members, follows);
    // A leader that keeps its majority over degraded links stays, even if the others could work without it.
    const works = hasLeader
      ? isMajority(view, configuration.members, (node) => work(fixed.self, node))
      : findMajority(view, work) !== undefined;
    return { majority: works ? 'working' : 'degraded', hasLeader, head: found };
  }

  private isInCluster(node: NodeIndex): boolean {
    const state = this.view.state(node);
    return state !== undefined && !isBlank(state) && (asController(state)?.cluster ?? 0) === this.cluster;
  }
}

/** Returns whether faults have kept a client from every connected majority in a period. */
export function isInjectedOutage({ majority, cause }: Period): boolean {
  return majority === 'broken' && cause === undefined;
}

/** Returns the parts of the periods that lie within a span. */
export function clipped(periods: readonly Period[], span: Span): readonly Period[] {
  return periods
    .filter((period) => overlapOf(period, span) > 0)
    .map((period) => ({
      ...period,
      from: Math.max(period.from, span.from),
      until: Math.min(period.until, span.until),
    }));
}

/** Records the present service, and returns whether it has changed. A period without a length is dropped. */
function extend(periods: Period[], { majority, hasLeader, cause }: Service, now: Micros): boolean {
  const isSame = (period: Period | undefined): period is Period =>
    period?.majority === majority && period.hasLeader === hasLeader && period.cause === cause;
  if (isSame(periods.at(-1))) return false;
  if (periods.at(-1)?.from === now) periods.pop();
  const last = periods.at(-1);
  if (last !== undefined) last.until = now;
  if (isSame(last)) last.until = Infinity;
  else periods.push({ majority, hasLeader, cause, from: now, until: Infinity });
  return true;
}

/** Returns whether a step has changed something other than the log that decides who can lead. */
function hasChangedStanding(before: MemberState, after: MemberState): boolean {
  return (
    (before.role.kind === 'leader') !== (after.role.kind === 'leader') ||
    before.configuration !== after.configuration ||
    before.durable.term !== after.durable.term ||
    before.durable.incarnation !== after.durable.incarnation ||
    before.durable.removed !== after.durable.removed ||
    isEstablished(before) !== isEstablished(after)
  );
}

function isEstablished({ role, commit }: MemberState): boolean {
  return role.kind === 'leader' && commit >= role.firstIndex;
}

function better(a: Condition, b: Condition): Condition {
  return worse(a, b) === a ? b : a;
}

function worse(a: Condition, b: Condition): Condition {
  return a === 'working' || b === 'broken' ? b : a;
}
