import { NOT_ADVERTISED, advertisementOf, reasonToHandOver } from '../../../core/controller/index.ts';
import type { Advertisement } from '../../../core/controller/index.ts';
import type { Replicated } from '../../../core/controller/index.ts';
import type { RaftState } from '../../../core/raft/index.ts';
import { SECOND } from '../../../sim/index.ts';
import type { ControllerLayerSettings } from '../../nodes/raft-cluster/system.ts';
import { asController } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import { leadersAreSteady, isLivenessChecked } from '../bounds.ts';
import type { ClusterFamily, ClusterMonitor, Reporter, View, ClusterContext } from '../cluster.ts';
import { lastIndexOf, memberOf } from '../tracking/log-reading.ts';
import { Connectivity } from '../availability/connectivity.ts';
import { Waits } from '../time/waits.ts';
import { declared } from '../declaration.ts';
import { Leaders } from '../tracking/leaders.ts';
import type { Leadership } from '../tracking/leaders.ts';

/** The properties that {@link preferredLeader} checks. */
const PREFERRED_LEADER = declared({ tier: 'guarantee', subject: 'preference' }, [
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
]);

/**
 * The time that the monitor allows a leader for noticing that a peer is online, in microseconds. It equals
 * the 3 s bound on status convergence (requirement S1.6).
 */
const DETECTION_TIME = 3 * SECOND;
/**
 * The interval, in microseconds, at which the monitor looks for an overdue transfer. A leader polls for a
 * preferred voter that has caught up at the same interval, so the deadline includes it once.
 */
const CHECK_INTERVAL = 1 * SECOND;
/**
 * The margin, in microseconds, that the deadline of a transfer includes for clock drift and for saves to
 * disk.
 */
const SLACK = 1 * SECOND;

/**
 * The maximum multiple of `preferredLeaderDelay` that a leader waits between transfer attempts. Each attempt
 * doubles the wait up to this limit. It must equal the constant in
 * `core/controller/operating/preferred-leader.ts`.
 */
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

/**
 * Checks that a leader transfers leadership to a preferred controller neither too early
 * (hands-over-to-preferred) nor too late (preferred-leads). "The delay" is the setting
 * `preferredLeaderDelay`.
 *
 * The two properties use different clocks, whose values must never be compared with each other:
 *
 * - Too early is decided by the leader's local clock (`view.localClock`, and the fields named `…Local`). The
 *   leader measures the delay with that clock, so the comparison is exact and needs no margin for drift. It
 *   is made at each transfer attempt.
 * - Too late is decided in true time, the simulator's global clock (`view.now`, and all other time fields).
 *   The deadline depends on links and on other nodes, which share no local clock, so it includes a margin for
 *   drift. It is polled once per {@link CHECK_INTERVAL}.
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
  private readonly leaders: Leaders;
  /**
   * By node: the true time of its last attempt to transfer leadership to a preferred controller, or 0. The
   * deadline of the next attempt counts from here.
   */
  private readonly attemptedAt: number[] = [];
  /**
   * By node: the time of its last transfer attempt by its own clock, or -Infinity if it has made none since
   * its start. The minimum wait before the next attempt counts from here.
   */
  private readonly attemptedLocal: number[] = [];
  /**
   * By node: the multiple of `preferredLeaderDelay` that it must wait before its next transfer attempt, from
   * 1 to {@link MAX_BACKOFF}.
   */
  private readonly backoff: number[] = [];
  private readonly preferred: boolean[] = [];
  /** By node: what its settings make it advertise. */
  private readonly advertised: Advertisement[] = [];
  /** By node: the true time at which its configuration last changed while it led. */
  private readonly membersSince: number[] = [];
  /** The true time at which the condition of a link, a clock or a node last changed. */
  private changedAt = 0;
  /**
   * By `leader/node`: the last true time at which the node's log lacked entries that the leader had committed
   * by the monitor's previous poll.
   */
  private readonly laggedAt = new Map<string, number>();
  /**
   * By leader: its commit index at the monitor's latest poll and at the one before. Peers are compared with
   * the older value, so that entries in flight do not count as lag.
   */
  private readonly commits: (readonly [latest: number, before: number])[] = [];
  private readonly waits: Waits;
  private isPolling = false;

  constructor(context: ClusterContext, controller: ControllerLayerSettings, view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    this.connectivity = Connectivity.of(context, view);
    this.leaders = Leaders.of(view);
    this.parts = [this.connectivity, this.leaders];
    this.delay = controller.preference.preferredLeaderDelay;
    this.electionTimeout = context.options.electionTimeout;
    // A leader whose lease has gaps cannot decide on a transfer, so the bound needs steady leaders.
    this.isChecked = isLivenessChecked(context) && leadersAreSteady(context);
    this.waits = new Waits(view, report, this.connectivity);
    for (let node = 0; node < view.nodeCount; node += 1) {
      this.attemptedAt.push(0);
      this.attemptedLocal.push(-Infinity);
      this.backoff.push(1);
      this.preferred.push(false);
      this.membersSince.push(0);
    }
  }

  onConditions(): void {
    this.changedAt = this.view.now;
  }

  onStop(node: number): void {
    this.attemptedLocal[node] = -Infinity;
    this.backoff[node] = 1;
  }

  onStep(node: number, before: ClusterTypes['State'] | undefined, after: ClusterTypes['State']): void {
    const now = asController(after);
    if (now === undefined) return;
    if (before === undefined) {
      if (this.isChecked && now.fixed.settings.preferredLeader && !this.isPolling) this.startPolling();
      this.preferred[node] = now.fixed.settings.preferredLeader;
      this.advertised[node] = advertisementOf(now.fixed.settings);
    }
    const leadership = this.leaders.leadership(node);
    if (leadership === undefined) return;
    const { view } = this;
    // Restart the bound: a new voter has not been passed over yet, and a leader whose candidate has left
    // waits for another.
    const hasNewMembers = asController(before)?.raft.configuration.members !== now.raft.configuration.members;
    if (hasNewMembers) this.membersSince[node] = view.now;
  }

  onNote(node: number, note: ClusterTypes['Note']): void {
    if (note.kind === 'leadership-gained' && this.preferred.includes(true))
      this.report.exercise('hands-over-to-preferred');
    if (note.kind !== 'preferred-handover') return;
    const { view } = this;
    this.report.exercise('hands-over-to-preferred');
    // A transfer to a preferred controller also fulfils preferred-leads.
    this.report.exercise('preferred-leads');
    this.attemptedAt[node] = view.now;
    const leadership = this.leaders.leadership(node);
    const led = leadership === undefined ? -1 : view.localClock(node) - leadership.sinceLocal;
    // A handover for any other reason is left to the property of that feature.
    const isForPreference = note.reason === 'preferred';
    if (isForPreference && this.preferred[node] === true)
      this.violate(
        node,
        note.to,
        'although it is preferred itself',
        'a transfer only by a leader that is not preferred',
      );
    else if (isForPreference && this.preferred[note.to] !== true)
      this.violate(node, note.to, 'which is not preferred', 'a preferred target');
    else if (led < this.delay)
      this.violate(node, note.to, `after leading for only ${led} µs`, `at least ${this.delay} µs as leader`);
    this.checkBackoff(node, note.to);
  }

  /**
   * Checks, by the leader's own clock, that it has waited long enough since its previous transfer attempt.
   * Each attempt doubles the required wait, so that a target that never takes over causes less and less
   * disruption.
   */
  private checkBackoff(node: number, to: number): void {
    const now = this.view.localClock(node);
    const since = now - (this.attemptedLocal[node] ?? -Infinity);
    // As in the core, the backoff resets after twice the longest wait without an attempt.
    const isForgotten = since > 2 * MAX_BACKOFF * this.delay;
    const backoff = isForgotten ? 1 : (this.backoff[node] ?? 1);
    this.attemptedLocal[node] = now;
    this.backoff[node] = Math.min(MAX_BACKOFF, 2 * backoff);
    const minWait = backoff * this.delay;
    if (since < minWait)
      this.violate(node, to, `${since} µs after its last attempt`, `at least ${minWait} µs after it`);
  }

  private startPolling(): void {
    this.isPolling = true;
    this.waits.every(CHECK_INTERVAL, () => {
      for (let node = 0; node < this.preferred.length; node += 1) this.check(node);
    });
  }

  /**
   * Returns the true time from which the leader's deadline for a transfer counts: the latest of its election,
   * its last transfer attempt, its last membership change, and the last change of any link, clock or node.
   */
  private since(node: number, leadership: Leadership): number {
    return Math.max(
      leadership.since,
      this.changedAt,
      this.membersSince[node] ?? 0,
      this.attemptedAt[node] ?? 0,
    );
  }

  /**
   * Returns the true time within which a leader that is not preferred must attempt a transfer. The leader
   * must see the preferred voter as online, find it at its next poll, and then wait for the delay times its
   * backoff.
   *
   * The two election timeouts are a margin for periods without a lease, in which the leader's delay does not
   * run: a new leader has none until a quorum responds, and an earlier transfer, which can take one election
   * timeout, forfeits it. The leader's own code has no such term.
   */
  private boundOf(node: number): number {
    return (
      DETECTION_TIME +
      CHECK_INTERVAL +
      SLACK +
      (this.backoff[node] ?? 1) * this.delay +
      2 * this.electionTimeout
    );
  }

  /**
   * Reports a violation of preferred-leads if this node leads without being preferred, although a preferred
   * voter has been connected to it and caught up for the whole time that {@link boundOf} allows.
   */
  private check(node: number): void {
    const { view } = this;
    const leadership = this.leaders.leadership(node);
    if (leadership === undefined || this.preferred[node] === true) return;
    const state = asController(view.state(node));
    if (state === undefined) return;
    const unchanged = this.since(node, leadership);
    this.commits[node] = [state.raft.commit, this.commits[node]?.[0] ?? 0];
    for (let other = 0; other < this.preferred.length; other += 1) {
      if (this.preferred[other] !== true || !this.isRunningVoter(state.raft, other)) continue;
      const [own = NOT_ADVERTISED, theirs = NOT_ADVERTISED] = [this.advertised[node], this.advertised[other]];
      if (reasonToHandOver(own, theirs) === null) continue;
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
        since,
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
