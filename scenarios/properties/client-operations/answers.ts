import type { LogIndex } from '../../../core/raft/index.ts';
import { asMember } from '../../raft-cluster/types.ts';
import { entryWithin, leaderReturnsWithin, isLivenessChecked } from '../bounds.ts';
import type { Micros } from '../../../sim/index.ts';
import type { MemberState, Reporter, View, ClusterContext } from '../cluster.ts';
import { inheritedBacklog, lastIndexOf } from '../log-reading.ts';
import type { Connectivity } from '../connectivity.ts';

/** A fault makes a clock slow by a tenth at most; what it shows then takes a ninth longer. */
const MAX_DRIFT = 0.2;

/** A queue may be so many times slower than {@link entryWithin}: an election and resent entries take their time. */
const SLACK = 10;

/** A request that a member has not answered yet. */
interface Open {
  readonly node: number;
  readonly id: number;
  readonly kind: string;
  /** Where the member's log ended when the request arrived: everything up to there comes first. */
  readonly ahead: LogIndex;
  /** From when on its time runs: its arrival, or the last change of the conditions or of what comes first. */
  since: number;
  /** The member's state then. How far it had come is worked out only for requests that are late. */
  state: MemberState | undefined;
}

/**
 * answered: while the conditions stay as they are, a member that runs answers every request within the bound, if only
 * with a refusal. The links that it has must work or be cut: on bad ones liveness is not judged. The bound is that in
 * which a leader returns, and a transfer and a lease more, besides the time that the kind of request is given by a
 * setting. Requests are served in the order of the log, so on an overloaded leader the queue alone may take longer than any
 * leader's return: time runs anew while the entries before the request are applied at the rate that the settings allow.
 */
export class Answers {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly bound: number;
  /** As many entries of a queue are applied within the bound. */
  private readonly share: number;
  private readonly judged: boolean;
  private readonly connectivity: Connectivity;
  /** In order of `since`, answered ones included until they come to the front. */
  private queue: Open[] = [];
  private readonly open = new Map<number, Open>();
  private waking = false;

  /** `given`: what a setting allows for such a request, by the member's own clock. */
  constructor(
    context: ClusterContext,
    given: Micros,
    view: View,
    report: Reporter,
    connectivity: Connectivity,
  ) {
    this.view = view;
    this.report = report;
    this.connectivity = connectivity;
    const { leaderLeaseTimeout, electionTimeout } = context.options;
    const longest = Math.ceil(given * (1 + MAX_DRIFT));
    this.bound = leaderReturnsWithin(context) + leaderLeaseTimeout + 2 * electionTimeout + longest;
    this.share = Math.floor(this.bound / (SLACK * entryWithin(context)));
    this.judged = isLivenessChecked(context);
  }

  asked(node: number, id: number, kind: string): void {
    if (!this.judged) return;
    const state = asMember(this.view.state(node));
    const ahead = state === undefined ? 0 : lastIndexOf(state.durable.log);
    const open = { node, id, kind, ahead, since: this.view.now, state };
    this.open.set(id, open);
    this.queue.push(open);
    this.awaken();
  }

  answered(id: number): void {
    if (this.open.delete(id)) this.report.exercise('answered');
  }

  /** The node went down, and everything that it had taken is lost. */
  stopped(node: number): void {
    for (const [id, open] of this.open) if (open.node === node) this.open.delete(id);
  }

  /** The conditions have changed: time runs anew for all that is open. */
  changed(): void {
    if (this.open.size === 0) return;
    this.queue = [...this.open.values()];
    for (const open of this.queue) open.since = this.view.now;
  }

  wake(): void {
    if (!this.waking) return;
    this.waking = false;
    const late: Open[] = [];
    const due = this.view.now - this.bound;
    let first = 0;
    for (; first < this.queue.length; first += 1) {
      const open = this.queue[first];
      if (open === undefined || open.since > due) break;
      if (this.open.has(open.id)) late.push(open);
    }
    // Nor is there any need to wake for what has been answered meanwhile, which is nearly everything.
    while (first < this.queue.length && !this.open.has(this.queue[first]?.id ?? -1)) first += 1;
    this.queue.splice(0, first);
    for (const open of late) this.judge(open);
    this.awaken();
  }

  private judge(open: Open): void {
    const { view } = this;
    const state = asMember(view.state(open.node));
    const queueMoved = QUEUES.some((progressOf) => {
      const before = progressOf(open.state);
      const queued = open.ahead - before;
      return queued > 0 && progressOf(state) - before >= Math.max(1, Math.min(queued, this.share));
    });
    if (queueMoved || !this.isPlain(open.node)) {
      open.since = view.now;
      open.state = state;
      this.queue.push(open);
      return;
    }
    this.report.violate('answered', {
      node: open.node,
      message: `${view.name(open.node)} has left a request (${open.kind}) unanswered for ${this.bound} µs, although it runs and nothing has changed.`,
      expected: 'a response or a refusal',
      seen:
        state === undefined
          ? 'nothing'
          : `nothing; it is ${state.role.kind} in term ${state.durable.term}, commit ${state.commit}, applied ${state.replica.applied}`,
    });
  }

  /** Whether the node runs and each of its links either works or is cut. */
  private isPlain(node: number): boolean {
    const { view, connectivity } = this;
    if (!connectivity.keepsUp(node)) return false;
    for (let other = 0; other < view.nodeCount; other += 1) {
      if (other === node || !view.isMember(other)) continue;
      if (!this.isClear(node, other) || !this.isClear(other, node)) return false;
      if (view.isPaused(other)) return false;
    }
    return true;
  }

  private isClear(from: number, to: number): boolean {
    return this.view.link(from, to).cut || this.connectivity.linkWorks(from, to);
  }

  private awaken(): void {
    const head = this.queue[0];
    if (this.waking || head === undefined) return;
    this.waking = true;
    this.report.wakeAt(Math.max(this.view.now + 1, head.since + this.bound));
  }
}

/** How far a member has come with its log. A leader that has restarted first replicates it, and then applies it from the beginning. */
const QUEUES: readonly ((state: MemberState | undefined) => LogIndex)[] = [
  (state) => (state === undefined ? 0 : Math.max(state.replica.applied, inheritedBacklog(state) ?? 0)),
  (state) => state?.replica.applied ?? 0,
];
