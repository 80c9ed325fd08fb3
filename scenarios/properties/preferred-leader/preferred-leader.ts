import type { Replicated } from '../../../core/controller/index.ts';
import type { RaftState } from '../../../core/raft/index.ts';
import { SECOND } from '../../../sim/index.ts';
import type { PropertyInfo } from '../../../sim/index.ts';
import type { AboveRaft } from '../../raft-cluster/system.ts';
import { asController } from '../../raft-cluster/types.ts';
import type { ClusterTypes } from '../../raft-cluster/types.ts';
import { leadersAreSteady, isLivenessChecked } from '../bounds.ts';
import type { ClusterFamily, ClusterMonitor, Reporter, View, ClusterContext } from '../cluster.ts';
import { lastIndexOf, memberOf } from '../log-reading.ts';
import { Connectivity } from '../connectivity.ts';
import { wakeUpScheduler } from '../alarms.ts';

/** What {@link PreferredLeader} checks. */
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

/** Until it is seen that a peer is there; between two looks; and for clocks and saves. */
const SEEN = 3 * SECOND;
const LOOK = 1 * SECOND;
const SLACK = 1 * SECOND;

/** An attempt that came to nothing doubles the delay, up to so many times. */
const MAX_BACKOFF = 64;

/** Whether preferred controllers become leaders, and leaders hand over for preference only to them. */
export function preferredLeader(context: ClusterContext, controller: AboveRaft): ClusterFamily {
  return {
    name: 'preferred-leader',
    properties: PREFERRED_LEADER,
    monitor: (view, report) => new PreferredLeader(context, controller, view, report),
  };
}

/** A node as leader. */
interface Leadership {
  readonly term: number;
  /** True time, and own clock, when it was elected. */
  readonly since: number;
  readonly sinceLocal: number;
}

class PreferredLeader implements ClusterMonitor {
  readonly stepsOf = ['raft'];
  private readonly view: View;
  private readonly report: Reporter;
  readonly parts: readonly ClusterMonitor[];
  private readonly connectivity: Connectivity;
  private readonly delay: number;
  private readonly electionTimeout: number;
  private readonly judged: boolean;
  private readonly leaderships: (Leadership | null)[] = [];
  /** By node: true time when it last handed over for a preference. */
  private readonly attemptedAt: number[] = [];
  /** By node: its own clock then, since it started, and after how many delays it may follow with another. */
  private readonly attemptedLocal: number[] = [];
  private readonly patience: number[] = [];
  private readonly preferred: boolean[] = [];
  /** By node: when the members that it leads by were others for the last time. */
  private readonly membersSince: number[] = [];
  private changedAt = 0;
  /** By leader and other node: when the other one was last seen to lack what had been committed a look before. */
  private readonly laggedAt = new Map<string, number>();
  /** By node: how far it had committed at the last look, and at the one before. */
  private readonly commits: (readonly [latest: number, before: number])[] = [];
  private readonly lookAgain: () => void;

  constructor(context: ClusterContext, controller: AboveRaft, view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    this.connectivity = Connectivity.of(context, view);
    this.parts = [this.connectivity];
    this.delay = controller.preference.preferredLeaderDelay;
    this.electionTimeout = context.options.electionTimeout;
    // A leader whose lease has gaps cannot judge whether another node would be a better one.
    this.judged = isLivenessChecked(context) && leadersAreSteady(context);
    this.lookAgain = wakeUpScheduler(view, report, LOOK);
    for (let node = 0; node < view.nodeCount; node += 1) {
      this.leaderships.push(null);
      this.attemptedAt.push(0);
      this.attemptedLocal.push(-Infinity);
      this.patience.push(1);
      this.preferred.push(false);
      this.membersSince.push(0);
    }
  }

  onConditions(): void {
    this.changedAt = this.view.now;
    for (let node = 0; node < this.leaderships.length; node += 1) this.due(node);
  }

  onStop(node: number): void {
    this.leaderships[node] = null;
    this.attemptedLocal[node] = -Infinity;
    this.patience[node] = 1;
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
    // Who has become a voter just now was not passed over, and whose candidate has left waits for another one.
    const turned = asController(before)?.raft.configuration.members !== now.raft.configuration.members;
    if (turned) this.membersSince[node] = view.now;
    if (leadership?.term === durable.term) {
      if (turned) this.due(node);
      return;
    }
    this.leaderships[node] = { term: durable.term, since: view.now, sinceLocal: view.localClock(node) };
    this.due(node);
  }

  onNote(node: number, note: ClusterTypes['Note']): void {
    if (note.kind !== 'preferred-handover') return;
    const { view } = this;
    this.report.exercise('hands-over-to-preferred');
    // A preferred controller was in reach, and gets it.
    this.report.exercise('preferred-leads');
    this.attemptedAt[node] = view.now;
    const leadership = this.leaderships[node] ?? null;
    const led = leadership === null ? -1 : view.localClock(node) - leadership.sinceLocal;
    if (this.preferred[node] === true)
      this.wrong(node, note.to, 'although it is preferred itself', 'a leader that is not');
    else if (this.preferred[note.to] !== true)
      this.wrong(node, note.to, 'which is not preferred', 'one that is');
    else if (led < this.delay)
      this.wrong(node, note.to, `after ${led} µs`, `${this.delay} µs of leading at least`);
    this.waited(node, note.to);
    this.due(node);
  }

  /** Each attempt doubles the wait for the next, so that one whose target never takes over costs less and less. */
  private waited(node: number, to: number): void {
    const now = this.view.localClock(node);
    const since = now - (this.attemptedLocal[node] ?? -Infinity);
    const isForgotten = since > 2 * MAX_BACKOFF * this.delay;
    const patience = isForgotten ? 1 : (this.patience[node] ?? 1);
    this.attemptedLocal[node] = now;
    this.patience[node] = Math.min(MAX_BACKOFF, 2 * patience);
    const least = patience * this.delay;
    if (since < least)
      this.wrong(node, to, `${since} µs after its last attempt`, `${least} µs after it at least`);
  }

  onWake(): void {
    for (let node = 0; node < this.leaderships.length; node += 1) this.look(node);
  }

  /** Since when the node has led under what is as it is now. */
  private since(node: number, leadership: Leadership): number {
    return Math.max(
      leadership.since,
      this.changedAt,
      this.membersSince[node] ?? 0,
      this.attemptedAt[node] ?? 0,
    );
  }

  private boundOf(node: number): number {
    return SEEN + LOOK + SLACK + (this.patience[node] ?? 1) * this.delay + 2 * this.electionTimeout;
  }

  private due(node: number): void {
    const leadership = this.leaderships[node] ?? null;
    if (!this.judged || leadership === null || this.preferred[node] === true) return;
    if (this.preferred.includes(true)) this.lookAgain();
  }

  private look(node: number): void {
    const { view } = this;
    const leadership = this.leaderships[node] ?? null;
    if (leadership === null || this.preferred[node] === true) return;
    this.due(node);
    const state = asController(view.state(node));
    if (state === undefined) return;
    const unchanged = this.since(node, leadership);
    this.commits[node] = [state.raft.commit, this.commits[node]?.[0] ?? 0];
    for (let other = 0; other < this.preferred.length; other += 1) {
      if (this.preferred[other] !== true || other === node || !this.isRunningVoter(state.raft, other))
        continue;
      // To catch up takes as long as it takes, and only then does the delay begin.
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

  /** Since when the other node has had all that was committed, but for what is on its way. */
  private caughtUpSince(node: number, other: number): number {
    const key = `${node}/${other}`;
    const [, before] = this.commits[node] ?? [0, 0];
    const held = asController(this.view.state(other))?.raft.durable.log;
    if (held === undefined || lastIndexOf(held) < before) this.laggedAt.set(key, this.view.now);
    return this.laggedAt.get(key) ?? 0;
  }

  /** Whether that voter of the leader's configuration runs there, and not another member with a new disk. */
  private isRunningVoter(leading: RaftState<Replicated>, node: number): boolean {
    const running = asController(this.view.state(node));
    const member = memberOf(leading.configuration, node);
    return (
      member !== undefined &&
      member.suffrage === 'voter' &&
      running?.raft.durable.incarnation === member.incarnation
    );
  }

  private wrong(node: number, to: number, what: string, expected: string): void {
    const { view } = this;
    const message = `${view.name(node)} transfers leadership to ${view.name(to)}, ${what}.`;
    this.report.violate('hands-over-to-preferred', { node, others: [to], message, expected, seen: what });
  }
}
