import type { Replicated } from '../../../core/controller/index.ts';
import type { RaftState } from '../../../core/raft/index.ts';
import { SECOND } from '../../../sim/index.ts';
import type { PropertyInfo } from '../../../sim/index.ts';
import type { ControllerLayerSettings } from '../../raft-cluster/system.ts';
import { asController } from '../../raft-cluster/types.ts';
import type { ClusterTypes } from '../../raft-cluster/types.ts';
import { leadersAreSteady, isLivenessChecked } from '../bounds.ts';
import type { ClusterFamily, ClusterMonitor, Reporter, View, ClusterContext } from '../cluster.ts';
import { lastIndexOf, memberOf } from '../log-reading.ts';
import { Connectivity } from '../connectivity.ts';
import { wakeUpScheduler } from '../alarms.ts';

/** The properties that {@link preferredLeader} checks. */
const PREFERRED_LEADER: readonly PropertyInfo[] = [
  {
    id: 'hands-over-to-preferred',
    sentence:
      'A leader transfers leadership without a request only if it is not preferred itself, only to a preferred controller, and only after it has led for the delay and has waited for the delay since its last attempt, doubled for each attempt; so preferences never make leadership flap.',
    requirements: ['S0.7'],
    kind: 'always',
  },
  {
    id: 'preferred-leads',
    sentence:
      'While nothing changes, and a preferred voter can exchange messages with a leader that is not preferred, that leader transfers leadership within the delay, doubled for each failed attempt, plus a bound.',
    requirements: ['S0.3'],
    kind: 'eventually',
  },
];

/** The time that a leader needs to see a peer as online. */
const DETECTION_TIME = 3 * SECOND;
/** The interval between checks, of both the leader and the monitor. */
const CHECK_INTERVAL = 1 * SECOND;
/** The margin for clock drift and saves. */
const SLACK = 1 * SECOND;

/** The maximum factor by which failed attempts, each of which doubles the delay, can increase it. */
const MAX_BACKOFF = 64;

/**
 * Returns the family of properties that ensure that preferred controllers become leaders, and that
 * unrequested transfers go only to them.
 */
export function preferredLeader(context: ClusterContext, controller: ControllerLayerSettings): ClusterFamily {
  return {
    name: 'preferred-leader',
    properties: PREFERRED_LEADER,
    monitor: (view, report) => new PreferredLeaderMonitor(context, controller, view, report),
  };
}

/** A node's current term as leader. */
interface Leadership {
  readonly term: number;
  /** The true time of the election. `sinceLocal` is the same moment by the leader's clock. */
  readonly since: number;
  readonly sinceLocal: number;
}

/**
 * Checks each transfer to a preferred controller, and polls the leaders that are not preferred for a transfer
 * that is overdue.
 */
class PreferredLeaderMonitor implements ClusterMonitor {
  readonly stepsOf = ['raft'];
  private readonly view: View;
  private readonly report: Reporter;
  readonly parts: readonly ClusterMonitor[];
  private readonly connectivity: Connectivity;
  private readonly delay: number;
  private readonly electionTimeout: number;
  private readonly isChecked: boolean;
  private readonly leaderships: (Leadership | null)[] = [];
  /** By node: the true time of its last attempt to transfer to a preferred controller. */
  private readonly attemptedAt: number[] = [];
  /** By node: the local time of that attempt, or -Infinity if it has made none since its start. */
  private readonly attemptedLocal: number[] = [];
  /** By node: the number of delays that it must wait before its next attempt. */
  private readonly backoff: number[] = [];
  private readonly preferred: boolean[] = [];
  /** By node: the true time at which its configuration last changed while it led. */
  private readonly membersSince: number[] = [];
  private changedAt = 0;
  /**
   * By `leader/node`: the last true time at which the node lacked entries that were committed at the previous
   * check.
   */
  private readonly laggedAt = new Map<string, number>();
  /** By node: its commit index at the last check and at the one before. */
  private readonly commits: (readonly [latest: number, before: number])[] = [];
  private readonly scheduleCheck: () => void;

  constructor(context: ClusterContext, controller: ControllerLayerSettings, view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    this.connectivity = Connectivity.of(context, view);
    this.parts = [this.connectivity];
    this.delay = controller.preference.preferredLeaderDelay;
    this.electionTimeout = context.options.electionTimeout;
    // A leader whose lease has gaps cannot decide on a transfer, so the bound needs steady leaders.
    this.isChecked = isLivenessChecked(context) && leadersAreSteady(context);
    this.scheduleCheck = wakeUpScheduler(view, report, CHECK_INTERVAL);
    for (let node = 0; node < view.nodeCount; node += 1) {
      this.leaderships.push(null);
      this.attemptedAt.push(0);
      this.attemptedLocal.push(-Infinity);
      this.backoff.push(1);
      this.preferred.push(false);
      this.membersSince.push(0);
    }
  }

  onConditions(): void {
    this.changedAt = this.view.now;
    for (let node = 0; node < this.leaderships.length; node += 1) this.scheduleIfNeeded(node);
  }

  onStop(node: number): void {
    this.leaderships[node] = null;
    this.attemptedLocal[node] = -Infinity;
    this.backoff[node] = 1;
  }

  onStep(node: number, before: ClusterTypes['State'] | undefined, after: ClusterTypes['State']): void {
    const now = asController(after);
    if (now === undefined) return;
    if (before === undefined) this.preferred[node] = now.fixed.settings.preferredLeader;
    const { role, durable } = now.raft;
    const leadership = this.leaderships[node] ?? null;
    if (role.kind !== 'leader') {
      if (leadership !== null) this.leaderships[node] = null;
      return;
    }
    const { view } = this;
    // Restart the bound: a new voter has not been passed over yet, and a leader whose candidate has left
    // waits for another.
    const hasNewMembers = asController(before)?.raft.configuration.members !== now.raft.configuration.members;
    if (hasNewMembers) this.membersSince[node] = view.now;
    if (leadership?.term === durable.term) {
      if (hasNewMembers) this.scheduleIfNeeded(node);
      return;
    }
    this.leaderships[node] = { term: durable.term, since: view.now, sinceLocal: view.localClock(node) };
    this.scheduleIfNeeded(node);
  }

  onNote(node: number, note: ClusterTypes['Note']): void {
    if (note.kind !== 'preferred-handover') return;
    const { view } = this;
    this.report.exercise('hands-over-to-preferred');
    // A transfer to a preferred controller also fulfils preferred-leads.
    this.report.exercise('preferred-leads');
    this.attemptedAt[node] = view.now;
    const leadership = this.leaderships[node] ?? null;
    const led = leadership === null ? -1 : view.localClock(node) - leadership.sinceLocal;
    if (this.preferred[node] === true)
      this.violate(
        node,
        note.to,
        'although it is preferred itself',
        'a transfer only by a leader that is not preferred',
      );
    else if (this.preferred[note.to] !== true)
      this.violate(node, note.to, 'which is not preferred', 'a preferred target');
    else if (led < this.delay)
      this.violate(node, note.to, `after leading for only ${led} µs`, `at least ${this.delay} µs as leader`);
    this.checkBackoff(node, note.to);
    this.scheduleIfNeeded(node);
  }

  /**
   * Checks the wait since the previous attempt. Each attempt doubles it, so that a target that never takes
   * over causes less and less disruption.
   */
  private checkBackoff(node: number, to: number): void {
    const now = this.view.localClock(node);
    const since = now - (this.attemptedLocal[node] ?? -Infinity);
    const isForgotten = since > 2 * MAX_BACKOFF * this.delay;
    const backoff = isForgotten ? 1 : (this.backoff[node] ?? 1);
    this.attemptedLocal[node] = now;
    this.backoff[node] = Math.min(MAX_BACKOFF, 2 * backoff);
    const minWait = backoff * this.delay;
    if (since < minWait)
      this.violate(node, to, `${since} µs after its last attempt`, `at least ${minWait} µs after it`);
  }

  onWake(): void {
    for (let node = 0; node < this.leaderships.length; node += 1) this.check(node);
  }

  /** Returns the true time since which the node has led without a relevant change. */
  private since(node: number, leadership: Leadership): number {
    return Math.max(
      leadership.since,
      this.changedAt,
      this.membersSince[node] ?? 0,
      this.attemptedAt[node] ?? 0,
    );
  }

  private boundOf(node: number): number {
    return (
      DETECTION_TIME +
      CHECK_INTERVAL +
      SLACK +
      (this.backoff[node] ?? 1) * this.delay +
      2 * this.electionTimeout
    );
  }

  private scheduleIfNeeded(node: number): void {
    const leadership = this.leaderships[node] ?? null;
    if (!this.isChecked || leadership === null || this.preferred[node] === true) return;
    if (this.preferred.includes(true)) this.scheduleCheck();
  }

  /**
   * Reports a leader that is not preferred if a preferred voter has been connected and caught up for the
   * whole bound.
   */
  private check(node: number): void {
    const { view } = this;
    const leadership = this.leaderships[node] ?? null;
    if (leadership === null || this.preferred[node] === true) return;
    this.scheduleIfNeeded(node);
    const state = asController(view.state(node));
    if (state === undefined) return;
    const unchanged = this.since(node, leadership);
    this.commits[node] = [state.raft.commit, this.commits[node]?.[0] ?? 0];
    for (let other = 0; other < this.preferred.length; other += 1) {
      if (this.preferred[other] !== true || other === node || !this.isRunningVoter(state.raft, other))
        continue;
      // Catching up has no time limit here; the delay starts only afterwards.
      const since = Math.max(unchanged, this.caughtUpSince(node, other));
      if (view.now < since + this.boundOf(node)) continue;
      if (!this.connectivity.heldSince('works', node, other, since)) continue;
      this.report.violate('preferred-leads', {
        node,
        others: [other],
        message: `${view.name(node)} has led for ${view.now - since} µs while nothing changed, although ${view.name(other)} is preferred and reachable.`,
        expected: `a transfer within ${this.boundOf(node)} µs`,
        seen: 'none',
      });
      return;
    }
  }

  /**
   * Returns the true time since which the other node has had all committed entries, except those still in
   * flight.
   */
  private caughtUpSince(node: number, other: number): number {
    const key = `${node}/${other}`;
    const [, before] = this.commits[node] ?? [0, 0];
    const held = asController(this.view.state(other))?.raft.durable.log;
    if (held === undefined || lastIndexOf(held) < before) this.laggedAt.set(key, this.view.now);
    return this.laggedAt.get(key) ?? 0;
  }

  /** Returns whether a node is a voter in the leader's configuration and runs as that incarnation. */
  private isRunningVoter(leading: RaftState<Replicated>, node: number): boolean {
    const running = asController(this.view.state(node));
    const member = memberOf(leading.configuration, node);
    return (
      member !== undefined &&
      member.suffrage === 'voter' &&
      running?.raft.durable.incarnation === member.incarnation
    );
  }

  private violate(node: number, to: number, what: string, expected: string): void {
    const { view } = this;
    const message = `${view.name(node)} transfers leadership to ${view.name(to)}, ${what}.`;
    this.report.violate('hands-over-to-preferred', { node, others: [to], message, expected, seen: what });
  }
}
