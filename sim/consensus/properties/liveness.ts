import { MILLISECOND, SECOND } from '../../primitives/clock/micros.ts';
import type { Micros } from '../../primitives/clock/micros.ts';
import type { NodeIndex, ProcessTypes } from '../../primitives/process/process.ts';
import { defineExcuse } from '../../checks/property/excuse.ts';
import type { Monitor, PropertyFamily, Reporter } from '../../checks/property/property.ts';
import type { Consensus } from '../declaration.ts';
import { appliedIndexOf } from '../members/member-reader.ts';
import { memberWatch } from '../members/member-watch.ts';
import type { ClusterOf, Leadership, ObservedCluster } from '../members/observed-cluster.ts';
import { timeLimitOf } from '../members/time-limit.ts';
import { ClusterHistory } from '../story/cluster-history.ts';
import { GoalJudge } from './goal-judge.ts';
import {
  CATCH_UP,
  FAILOVER,
  FOLLOWERS_CATCH_UP,
  LEADER_COMMITS,
  LEADER_RETURNS,
  OPERATIONS_SUCCEED,
  livenessPropertiesOf,
} from './liveness-properties.ts';
import { StallReporter } from './stall-reporter.ts';

/** The connected members are a quorum of only some of the configurations that may be in force. */
export const UNCERTAIN_QUORUM = defineExcuse({
  effect: 'undecided',
  cause: 'while a change of the members left the quorum uncertain',
  remedy:
    'To decide it, end the fault sooner, and keep a removed member running until its removal is committed.',
});

/** Checks the waits of the connected majority during the whole run, and the goals of the acceptance phase. */
export function liveness(declared: Consensus, clusterOf: ClusterOf): PropertyFamily<ProcessTypes> {
  return {
    name: 'consensus-liveness',
    properties: livenessPropertiesOf(declared),
    monitor(view, report, selected) {
      // Only the acceptance phase exercises these, and a run may lack it or its requests.
      for (const { id } of [LEADER_COMMITS, OPERATIONS_SUCCEED])
        if (selected.has(id)) report.nothingToCheck?.(id);
      // A given order of events has no time.
      if (view.plannedEnd === undefined) return {};
      const cluster = clusterOf(view);
      return new LivenessMonitor({ cluster, report, selected }, new ClusterHistory(cluster), view.plannedEnd);
    },
  };
}

interface Context {
  readonly cluster: ObservedCluster;
  readonly report: Reporter;
  readonly selected: ReadonlySet<string>;
}

/** A member's wait for an index that its leader had applied at the time `since`. */
interface Lag {
  readonly since: Micros;
  readonly leader: NodeIndex;
  readonly index: bigint;
  /** The next time at which it may have exceeded the limit. */
  readonly dueAt: Micros;
}

/** The majority's wait for a leader. */
interface Vacancy {
  /** The start of the failover. */
  readonly since: Micros;
  /** Whether the majority is a certain quorum, and since when that has been as it is. The limit counts from there. */
  readonly isCertain: boolean;
  readonly unchangedSince: Micros;
  /** The next time at which it may have exceeded the limit. */
  readonly dueAt: Micros;
  /** Whether a fault has ended while the quorum was uncertain. It is then unknown when an election became possible. */
  readonly hasUnknownStart: boolean;
}

/** Times the waits of the connected majority. The run continues beyond its planned end until they are decided. */
class LivenessMonitor implements Monitor<ProcessTypes> {
  readonly parts: readonly Monitor<ProcessTypes>[];
  private readonly context: Context;
  private readonly stalls: StallReporter;
  private readonly limit: Micros;
  /** The majority to which the open waits belong. */
  private majority: readonly NodeIndex[] = [];
  /** The last leader of a connected majority. */
  private leader: Leadership | null = null;
  private vacancy: Vacancy | null = null;
  private readonly lags = new Map<NodeIndex, Lag>();
  /** Only waits that have begun by this time prolong the run, since a busy cluster always has some. */
  private lastStart: Micros;
  private nextWake = Infinity;

  constructor(context: Context, history: ClusterHistory, plannedEnd: Micros) {
    const { cluster, report } = context;
    this.context = context;
    this.stalls = new StallReporter(cluster, history, report);
    this.limit = timeLimitOf(cluster);
    this.lastStart = plannedEnd;
    this.parts = [
      cluster,
      history,
      new GoalJudge(cluster, this.stalls, report),
      memberWatch(cluster.view, cluster.reader, () => this.update()),
    ];
  }

  onConditions(): void {
    this.update();
  }

  onWake(): void {
    const { cluster, report } = this.context;
    const { vacancy, limit } = this;
    const { now } = cluster.view;
    this.nextWake = Infinity;
    if (vacancy !== null && now >= vacancy.dueAt) {
      const dueAt = this.dueTime(cluster.majority, vacancy.unchangedSince);
      this.vacancy =
        dueAt > now ? { ...vacancy, dueAt } : { ...vacancy, unchangedSince: now, dueAt: now + limit };
      if (dueAt <= now && vacancy.isCertain) this.stalls.noLeader(vacancy.unchangedSince);
      else if (dueAt <= now) report.excuse?.(LEADER_RETURNS.id, UNCERTAIN_QUORUM);
    }
    for (const [node, lag] of this.lags) {
      const { since, leader, index } = lag;
      if (now < lag.dueAt) continue;
      const dueAt = this.dueTime([node, leader], since);
      if (dueAt > now) {
        this.lags.set(node, { ...lag, dueAt });
        continue;
      }
      this.lags.delete(node);
      const seen = `${cluster.view.name(node)} has applied index ${appliedIndexOf(cluster.member(node))} of ${index}`;
      this.stalls.lag(node, leader, seen, since);
    }
    this.scheduleWake();
  }

  overtime(end: Micros): Micros {
    const isWaiting = this.oldestWait() <= this.lastStart;
    const awaited = this.vacancy === null ? 'all members to catch up' : 'a leader';
    this.context.cluster.awaited = isWaiting ? awaited : null;
    return isWaiting ? end + SECOND : end;
  }

  onEnd(): void {
    this.stalls.expectConfiguration();
  }

  private update(): void {
    const { cluster, selected } = this.context;
    const { majority, membership } = cluster;
    // A wait continues unless a fault has taken a member away.
    if (
      majority !== this.majority &&
      this.majority.some((node) => !majority.includes(node) && membership.mayBeMember(node))
    ) {
      this.vacancy = null;
      this.lags.clear();
    }
    const hasGrown = majority.length > this.majority.length;
    this.majority = majority;
    const leader = cluster.leader();
    if (leader !== null) this.recordLeader(leader);
    else this.vacancy = majority.length === 0 ? null : this.currentVacancy(hasGrown);
    if (leader !== null && cluster.isCertain && selected.has(FOLLOWERS_CATCH_UP.id))
      this.updateLags(leader.node);
    else this.lags.clear();
    this.scheduleWake();
  }

  private currentVacancy(hasGrown: boolean): Vacancy {
    const {
      isCertain,
      view: { now },
    } = this.context.cluster;
    const { vacancy } = this;
    const restart = { isCertain, unchangedSince: now, dueAt: now + this.limit };
    if (vacancy === null) return { since: now, ...restart, hasUnknownStart: false };
    if (hasGrown && !vacancy.isCertain)
      return {
        since: now,
        ...restart,
        hasUnknownStart: vacancy.hasUnknownStart || vacancy.since < now,
      };
    return vacancy.isCertain === isCertain ? vacancy : { ...vacancy, ...restart };
  }

  private recordLeader(leader: Leadership): void {
    const {
      cluster: { view },
      report,
    } = this.context;
    const { leader: last, vacancy } = this;
    if (vacancy !== null && vacancy.since <= this.lastStart)
      this.lastStart = Math.max(this.lastStart, view.now);
    this.vacancy = null;
    if (last?.node === leader.node && last.term === leader.term) return;
    this.leader = leader;
    this.lags.clear();
    report.exercise(LEADER_RETURNS.id);
    // The first election is no failover.
    if (last === null || vacancy === null) return;
    const length = (view.now - vacancy.since) / MILLISECOND;
    // The known part of a failover can miss an objective, but never meet it.
    if (vacancy.hasUnknownStart) report.measureOpen?.(FAILOVER, length, { at: vacancy.since });
    else report.measure(FAILOVER, length, view.now, { at: vacancy.since });
  }

  /** The target is the leader's own index: after a restart of all members, Raft commits nothing until the next entry. */
  private updateLags(leader: NodeIndex): void {
    const { cluster, report } = this.context;
    const { now } = cluster.view;
    const target = appliedIndexOf(cluster.member(leader));
    const replicas = cluster.replicasOf(leader);
    for (const node of this.lags.keys()) if (!replicas.includes(node)) this.lags.delete(node);
    for (const node of replicas) {
      const index = appliedIndexOf(cluster.member(node));
      const lag = this.lags.get(node);
      if (lag !== undefined) {
        if (index < lag.index) continue;
        this.lags.delete(node);
        report.exercise(FOLLOWERS_CATCH_UP.id);
        report.measure(CATCH_UP, (now - lag.since) / MILLISECOND, now, { at: lag.since });
      }
      if (index < target) this.lags.set(node, { since: now, leader, index: target, dueAt: now + this.limit });
    }
  }

  /** The start of the oldest open wait, or Infinity. */
  private oldestWait(): Micros {
    let oldest = this.vacancy?.unchangedSince ?? Infinity;
    for (const { since } of this.lags.values()) oldest = Math.min(oldest, since);
    return oldest;
  }

  /** Returns when a wait among some nodes exceeds the limit, apart from backoffs. A later time is at least a second away. */
  private dueTime(nodes: readonly NodeIndex[], since: Micros): Micros {
    const { backoffs, view } = this.context.cluster;
    const dueAt = since + this.limit + backoffs.timeAmong(nodes, since);
    return dueAt > view.now ? Math.max(dueAt, view.now + SECOND) : dueAt;
  }

  private scheduleWake(): void {
    let due = this.vacancy?.dueAt ?? Infinity;
    for (const { dueAt } of this.lags.values()) due = Math.min(due, dueAt);
    if (due >= this.nextWake) return;
    this.nextWake = due;
    this.context.report.wakeAt(due);
  }
}
