import { formatDuration } from '../../clock/duration.ts';
import { MILLISECOND, MINUTE, SECOND } from '../../clock/micros.ts';
import type { Micros } from '../../clock/micros.ts';
import type { Fault } from '../../plan/fault-plan.ts';
import type { NodeIndex, ProcessTypes } from '../../process/process.ts';
import type { Monitor, PropertyFamily, PropertyInfo, Reporter } from '../../property/property.ts';
import type { WorldView } from '../../property/world-view.ts';
import { Connectivity } from '../members/connectivity.ts';
import { appliedIndexOf, hasExited } from '../members/member-reader.ts';
import type { Member, MemberReader } from '../members/member-reader.ts';
import { memberWatch } from '../members/member-watch.ts';

/**
 * The time after which a wait is a violation, unless the run's recovery is longer. A library's timeouts are unknown, and
 * the backoff of TCP or gRPC alone can reach 2 minutes. Objectives on the measures give tighter bounds.
 */
const MIN_TIME_LIMIT = 3 * MINUTE;

/** The measure of the wait for a new leader. */
export const FAILOVER = 'failoverMs';
/** The measure of a member's lag. */
export const CATCH_UP = 'catchUpMs';

/** The liveness of elections. */
export const LEADER_RETURNS: PropertyInfo = {
  id: 'leader-returns',
  sentence: 'A connected majority gets a leader.',
  requirements: [],
  kind: 'eventually',
  measureDescriptions: { [FAILOVER]: 'Time for which a connected majority waits for its next leader' },
};

/** The liveness of replication. */
export const FOLLOWERS_CATCH_UP: PropertyInfo = {
  id: 'followers-catch-up',
  sentence: 'Each member of a connected majority applies what its leader has applied.',
  requirements: [],
  kind: 'eventually',
  measureDescriptions: {
    [CATCH_UP]: 'Time until a connected member has applied what its leader had applied',
  },
};

/** Checks {@link LEADER_RETURNS}, and {@link FOLLOWERS_CATCH_UP} if the declaration has applied entries. */
export function liveness(reader: MemberReader): PropertyFamily<ProcessTypes> {
  return {
    name: 'consensus-liveness',
    properties:
      reader.declared.applied === undefined ? [LEADER_RETURNS] : [LEADER_RETURNS, FOLLOWERS_CATCH_UP],
    // A given order of events has no time.
    monitor: (view, report, selected) =>
      view.plannedEnd === undefined
        ? {}
        : new LivenessMonitor({ view, report, reader, selected }, view.plannedEnd),
  };
}

interface Context {
  readonly view: WorldView<ProcessTypes>;
  readonly report: Reporter;
  readonly reader: MemberReader;
  readonly selected: ReadonlySet<string>;
}

interface Leadership {
  readonly node: NodeIndex;
  readonly term: bigint;
}

/** A member's wait for an index that its leader had applied at the time `since`. */
interface Lag {
  readonly since: Micros;
  readonly index: bigint;
}

/** Times the waits of the connected majority. The run continues beyond its planned end until they are decided. */
class LivenessMonitor implements Monitor<ProcessTypes> {
  readonly parts: readonly Monitor<ProcessTypes>[];
  private readonly context: Context;
  private readonly connectivity: Connectivity;
  private readonly limit: Micros;
  /** The last reading of each member that has had one, even if it is down now. */
  private readonly lastSeen = new Map<NodeIndex, Member>();
  /** The connected majority with its learners, or nobody. */
  private majority: readonly NodeIndex[] = [];
  /** The last leader of a connected majority. */
  private leader: Leadership | null = null;
  private leaderlessSince: Micros | null = null;
  private readonly lags = new Map<NodeIndex, Lag>();
  /** Only waits that have begun by this time prolong the run, since a busy cluster always has some. */
  private lastStart: Micros;
  private nextWake = Infinity;

  constructor(context: Context, plannedEnd: Micros) {
    const { view, reader } = context;
    this.context = context;
    this.connectivity = new Connectivity(view, reader.members);
    this.limit = Math.max(MIN_TIME_LIMIT, plannedEnd - view.recoveryFrom);
    this.lastStart = plannedEnd;
    this.parts = [
      memberWatch(view, reader, (node, before, after) => {
        if (after !== null) this.lastSeen.set(node, after);
        if (after === null || before?.role !== after.role) this.findMajority();
        this.update();
      }),
    ];
  }

  onFault(fault: Fault, hasEnded: boolean): void {
    this.connectivity.onFault(fault, hasEnded);
  }

  onConditions(): void {
    this.findMajority();
    this.update();
  }

  onWake(): void {
    const { now } = this.context.view;
    this.nextWake = Infinity;
    if (this.leaderlessSince !== null && now >= this.leaderlessSince + this.limit)
      this.reportNoLeader(this.leaderlessSince);
    for (const [node, lag] of this.lags) if (now >= lag.since + this.limit) this.reportLag(node, lag);
    this.scheduleWake();
  }

  overtime(end: Micros): Micros {
    return this.oldestWait() <= this.lastStart ? end + SECOND : end;
  }

  private member(node: NodeIndex): Member | null {
    return this.context.reader.of(this.context.view, node);
  }

  /** Whether the nodes include most voters. A member counts as a voter unless it was last seen as a learner. */
  private isMajority(nodes: readonly NodeIndex[]): boolean {
    const voters = this.context.reader.members.filter((node) => this.lastSeen.get(node)?.role !== 'learner');
    return 2 * voters.filter((node) => nodes.includes(node)).length > voters.length;
  }

  private findMajority(): void {
    const { view, reader } = this.context;
    const running = reader.members.filter(
      (node) =>
        view.isUp(node) &&
        !view.isPaused(node) &&
        !hasExited(view.state(node)) &&
        this.member(node)?.role !== 'removed',
    );
    const majority = this.connectivity.groupsAmong(running).find((group) => this.isMajority(group)) ?? [];
    // A wait continues if the majority only grows.
    if (this.majority.some((node) => !majority.includes(node))) {
      this.leaderlessSince = null;
      this.lags.clear();
    }
    this.majority = majority;
  }

  /** Returns the member of the majority that leads a term which most voters have not left behind. */
  private findLeader(): Leadership | null {
    let found: Leadership | null = null;
    for (const node of this.majority) {
      const member = this.member(node);
      if (member?.role !== 'leader' || (found !== null && found.term > member.term)) continue;
      const { term } = member;
      if (this.isMajority(this.majority.filter((other) => (this.member(other)?.term ?? 0n) <= term)))
        found = { node, term };
    }
    return found;
  }

  private update(): void {
    if (this.majority.length === 0) return;
    const leader = this.findLeader();
    if (leader === null) {
      this.leaderlessSince ??= this.context.view.now;
      this.lags.clear();
    } else {
      this.recordLeader(leader);
      if (this.context.selected.has(FOLLOWERS_CATCH_UP.id)) this.updateLags(leader);
    }
    this.scheduleWake();
  }

  private recordLeader(leader: Leadership): void {
    const { view, report } = this.context;
    const { leader: last, leaderlessSince: since } = this;
    if (since !== null && since <= this.lastStart) this.lastStart = Math.max(this.lastStart, view.now);
    this.leaderlessSince = null;
    if (last?.node === leader.node && last.term === leader.term) return;
    this.leader = leader;
    this.lags.clear();
    report.exercise(LEADER_RETURNS.id);
    // The first election is no failover.
    if (last !== null && since !== null) report.measure(FAILOVER, (view.now - since) / MILLISECOND);
  }

  /** The target is the leader's own index: after a restart of all members, Raft commits nothing until the next entry. */
  private updateLags(leader: Leadership): void {
    const { view, report } = this.context;
    const target = appliedIndexOf(this.member(leader.node));
    for (const node of this.majority) {
      const index = appliedIndexOf(this.member(node));
      const lag = this.lags.get(node);
      if (lag !== undefined) {
        if (index < lag.index) continue;
        this.lags.delete(node);
        report.exercise(FOLLOWERS_CATCH_UP.id);
        report.measure(CATCH_UP, (view.now - lag.since) / MILLISECOND);
      }
      if (index < target) this.lags.set(node, { since: view.now, index: target });
    }
  }

  /** The start of the oldest open wait, or Infinity. */
  private oldestWait(): Micros {
    let oldest = this.leaderlessSince ?? Infinity;
    for (const { since } of this.lags.values()) oldest = Math.min(oldest, since);
    return oldest;
  }

  private scheduleWake(): void {
    const due = this.oldestWait() + this.limit;
    if (due >= this.nextWake) return;
    this.nextWake = due;
    this.context.report.wakeAt(due);
  }

  /** A member that has never reported is a mistake in the declaration, and no failure of the system. */
  private expectReports(nodes: readonly NodeIndex[]): void {
    const silent = nodes.find((node) => !this.lastSeen.has(node));
    if (silent !== undefined) throw this.context.reader.silenceError(this.context.view, silent);
  }

  private describe(node: NodeIndex): string {
    const member = this.member(node);
    const status = member === null ? 'reports no role' : `is a ${member.role} in term ${member.term}`;
    return `${this.context.view.name(node)} ${status}`;
  }

  private reportNoLeader(since: Micros): void {
    this.expectReports(this.majority);
    this.leaderlessSince = null;
    this.context.report.violate(LEADER_RETURNS.id, {
      node: null,
      others: this.majority,
      message: 'A connected majority gets no leader.',
      expected: `a leader within ${formatDuration(this.limit)}`,
      seen: this.majority.map((node) => this.describe(node)).join(', '),
      remedy: "If the election timeout is too short for this run's latency, state the system's `network`.",
      since,
    });
  }

  private reportLag(node: NodeIndex, { since, index }: Lag): void {
    const { view, report } = this.context;
    this.expectReports([node]);
    this.lags.delete(node);
    report.violate(FOLLOWERS_CATCH_UP.id, {
      node,
      others: this.leader === null ? [] : [this.leader.node],
      message: `${view.name(node)} does not catch up with its leader.`,
      expected: `index ${index} applied within ${formatDuration(this.limit)}`,
      seen: `${this.describe(node)}, and has applied index ${appliedIndexOf(this.member(node))}`,
      since,
    });
  }
}
