import { advertisementOf, reasonToHandOver } from '../../../core/controller/index.ts';
import type { ControllerState } from '../../../core/controller/index.ts';
import { SECOND } from '../../../sim/index.ts';
import type { Micros } from '../../../sim/index.ts';
import { asController } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import { leadersAreSteady, isLivenessChecked } from '../bounds.ts';
import { isVoterIn, lastIndexOf } from '../tracking/log-reading.ts';
import { always, declared, eventually } from '../declaration.ts';
import { Leaders } from '../tracking/leaders.ts';
import { Checker, familyOf } from '../checker.ts';

const PREFERRED_LEADER = declared({ tier: 'guarantee', subject: 'preference' }, [
  always(
    'hands-over-to-preferred',
    'A leader transfers leadership without a request only if it is not preferred itself, only to a preferred controller, and only after it has led for the delay and has waited for the delay since its last attempt, doubled for each attempt; so preferences never make leadership flap.',
    ['S0.7'],
  ),
  eventually(
    'preferred-leads',
    'While nothing changes, and a preferred voter can exchange messages with a leader that is not preferred, that leader transfers leadership within the delay, doubled for each failed attempt, plus a bound.',
    ['S0.3'],
  ),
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
/** The margin, in microseconds, that a transfer's deadline includes for clock drift and for saves. */
const SLACK = 1 * SECOND;

/**
 * The maximum multiple of `preferredLeaderDelay` that a leader waits between transfer attempts. Each attempt
 * doubles the wait up to this limit. It must equal the constant in
 * `core/controller/operating/preferred-leader.ts`.
 */
const MAX_BACKOFF = 64;

/** A node's last attempt to transfer leadership to a preferred controller. */
interface Attempt {
  /** Its time by the node's own clock, from which the minimum wait for the next one counts. */
  readonly atLocal: Micros;
  /** The multiple of the delay that the node must wait, up to {@link MAX_BACKOFF}. */
  readonly backoff: number;
}

/**
 * Checks that a leader hands over to a preferred controller neither too early nor too late, as declared above. "The
 * delay" is `preferredLeaderDelay`. The two properties use different clocks, whose values must never be compared.
 *
 * - hands-over-to-preferred uses the leader's own clock (the fields named `…Local`), so it is exact, and no fault
 *   exempts it. A handover that is logged with another reason need only keep the delays.
 * - preferred-leads uses true time. Its deadline restarts at any change of a link, a clock, a node or the membership,
 *   and while the preferred voter lags. Nothing is due while a fault affects the two or their links. A run is exempt if
 *   its timeouts are too short for an election or for two heartbeats in a lease, or its profile has any loss, a
 *   bandwidth limit or saves over 10 ms.
 */
class PreferredLeaderMonitor extends Checker {
  readonly stepsOf = ['raft'];
  private readonly leaders = this.use(Leaders.of(this.view));
  private readonly delay = this.context.controller?.preference.preferredLeaderDelay ?? 0;
  /** By node: its settings. */
  private readonly settings: (ControllerState['fixed']['settings'] | undefined)[] = [];
  /** By node: its last attempt since its start. */
  private readonly attempts: (Attempt | undefined)[] = [];
  /** By node: the true time of its last attempt, or of the last change of its configuration while it led. */
  private readonly restartedAt: Micros[] = [];
  /** The true time at which the condition of a link, a clock or a node last changed. */
  private changedAt = 0;
  /** By `leader/node`: the last true time at which the node's log lacked entries that the leader had committed. */
  private readonly laggedAt = new Map<string, Micros>();
  /** By leader: its commit index at the last poll. Peers are compared with that, so that entries in flight are no lag. */
  private readonly commits: number[] = [];
  private isPolling = false;

  onConditions(): void {
    this.changedAt = this.view.now;
  }

  onStop(node: number): void {
    this.attempts[node] = undefined;
  }

  onStep(node: number, before: ClusterTypes['State'] | undefined, after: ClusterTypes['State']): void {
    const now = asController(after);
    if (now === undefined) return;
    if (before === undefined) {
      if (now.fixed.settings.preferredLeader && !this.isPolling) this.startPolling();
      this.settings[node] = now.fixed.settings;
    }
    // A new voter has not been passed over yet, and a leader whose candidate has left waits for another.
    const hasNewMembers = asController(before)?.raft.configuration.members !== now.raft.configuration.members;
    if (hasNewMembers && now.raft.role.kind === 'leader') this.restartedAt[node] = this.view.now;
  }

  onNote(node: number, note: ClusterTypes['Note']): void {
    if (note.kind === 'leadership-gained' && this.isAnyPreferred())
      this.report.exercise('hands-over-to-preferred');
    if (note.kind !== 'preferred-handover') return;
    const { view, delay } = this;
    const fail = (seen: string, expected: string): void => {
      const message = `${this.name(node)} transfers leadership to ${this.name(note.to)}, ${seen}.`;
      this.violate('hands-over-to-preferred', node, { others: [note.to], message, expected, seen });
    };
    this.report.exercise('hands-over-to-preferred');
    // A transfer to a preferred controller also fulfils preferred-leads.
    this.report.exercise('preferred-leads');
    this.restartedAt[node] = view.now;
    const nowLocal = view.localClock(node);
    const led = nowLocal - (this.leaders.leadership(node)?.sinceLocal ?? nowLocal + 1);
    // A handover for any other reason is left to the property of that feature.
    const isForPreference = note.reason === 'preferred';
    if (isForPreference && this.isPreferred(node))
      fail('although it is preferred itself', 'a transfer only by a leader that is not preferred');
    else if (isForPreference && !this.isPreferred(note.to))
      fail('which is not preferred', 'a preferred target');
    else if (led < delay) fail(`after leading for only ${led} µs`, `at least ${delay} µs as leader`);
    // Each attempt doubles the wait, so that a target that never takes over causes less and less disruption. As in the core,
    // the backoff resets after twice the longest wait without an attempt.
    const last = this.attempts[node] ?? { atLocal: -Infinity, backoff: 1 };
    const waited = nowLocal - last.atLocal;
    const backoff = waited > 2 * MAX_BACKOFF * delay ? 1 : last.backoff;
    this.attempts[node] = { atLocal: nowLocal, backoff: Math.min(MAX_BACKOFF, 2 * backoff) };
    if (waited < backoff * delay)
      fail(`${waited} µs after its last attempt`, `at least ${backoff * delay} µs after it`);
  }

  private isPreferred(node: number): boolean {
    return this.settings[node]?.preferredLeader === true;
  }

  private isAnyPreferred(): boolean {
    return this.settings.some((each) => each?.preferredLeader === true);
  }

  private startPolling(): void {
    this.isPolling = true;
    if (!isLivenessChecked(this.context) || !leadersAreSteady(this.context)) return;
    this.waits.every(CHECK_INTERVAL, () => {
      for (let node = 0; node < this.view.nodeCount; node += 1) this.check(node);
    });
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
  private boundOf(node: number): Micros {
    const wait = (this.attempts[node]?.backoff ?? 1) * this.delay;
    return DETECTION_TIME + CHECK_INTERVAL + SLACK + wait + 2 * this.context.options.electionTimeout;
  }

  private check(node: number): void {
    const { view } = this;
    const [leadership, state, own] = [this.leaders.leadership(node), this.stateOf(node), this.settings[node]];
    if (leadership === undefined || state === undefined || own?.preferredLeader !== false) return;
    const unchanged = Math.max(leadership.since, this.changedAt, this.restartedAt[node] ?? 0);
    const committed = this.commits[node] ?? 0;
    this.commits[node] = state.commit;
    for (const [other, theirs] of this.settings.entries()) {
      const disk = this.stateOf(other)?.durable;
      if (
        theirs?.preferredLeader !== true ||
        !disk ||
        !isVoterIn(state.configuration, other, disk.incarnation)
      )
        continue;
      if (reasonToHandOver(advertisementOf(own), advertisementOf(theirs)) === null) continue;
      // Catching up has no time limit here; the delay starts only afterwards.
      if (lastIndexOf(disk.log) < committed) this.laggedAt.set(`${node}/${other}`, view.now);
      const since = Math.max(unchanged, this.laggedAt.get(`${node}/${other}`) ?? 0);
      if (view.now < since + this.boundOf(node) || !this.connectivity.heldSince('works', node, other, since))
        continue;
      return this.violate('preferred-leads', node, {
        others: [other],
        message: `${this.name(node)} has led for ${view.now - since} µs while nothing changed, although ${this.name(other)} is preferred and reachable.`,
        expected: `a transfer within ${this.boundOf(node)} µs`,
        seen: 'none',
        since,
      });
    }
  }
}

/** The family of properties that preferred controllers become leaders, and that unrequested transfers go only to them. */
export const preferredLeader = familyOf('preferred-leader', PREFERRED_LEADER, PreferredLeaderMonitor);
