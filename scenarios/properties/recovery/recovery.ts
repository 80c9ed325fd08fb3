import { isMember } from '../../../core/raft/index.ts';
import { MILLISECOND } from '../../../sim/index.ts';
import type { Micros, PropertyInfo } from '../../../sim/index.ts';
import { asClient, asMember } from '../../raft-cluster/types.ts';
import type { ClusterTypes } from '../../raft-cluster/types.ts';
import {
  everywhereWithin,
  leaderReturnsWithin,
  leadersAreSteady,
  isLivenessChecked,
  longestRoundTrip,
} from '../bounds.ts';
import type { ClusterFamily, ClusterMonitor, Reporter, View, ClusterContext } from '../cluster.ts';
import { hasConnectedMajority } from '../single-leader/working-majority.ts';
import { Connectivity } from '../connectivity.ts';
import { ClientDebts } from './client-debts.ts';
import { LogGrowth, missingFrom } from './settled.ts';
import { durationOfMicros } from '../../../sim/format/text/number-format.ts';
import { isUp } from '../../balancer/server-health.ts';
import { BALANCER } from '../../raft-cluster/system.ts';
import { balancerOf } from '../balancer-of.ts';

/** What {@link recovery} checks. */
const RECOVERY: readonly PropertyInfo[] = [
  {
    id: 'recovers',
    sentence:
      'Within the bounds after the last fault, all members know the same leader, no change is in flight, logs and states are equal, every client has its response, a new write and a linearizable read are served to every client that requests them, the term no longer grows, and no backlog remains.',
    requirements: ['C4', 'S0.7', 'S3.3'],
    kind: 'eventually',
  },
];

/** What must come true once the faults are over. */
export function recovery(context: ClusterContext): ClusterFamily {
  return {
    name: 'recovery',
    properties: RECOVERY,
    monitor: (view, report) => new Recovery(context, view, report),
  };
}

/** The shortest interval between checks: `recoveryMs` is no more exact than this. */
const CLOSEST_LOOK = 100 * MILLISECOND;

/** Where the bound is long, so many looks fit in it. */
const LOOKS_IN_BOUND = 100;

/** Once the cluster is settled, looks are so many times rarer, until a client asks for something. */
const RARER = 10;

/**
 * Looks again and again from the end of the faults on, which tells how long the recovery took. From the bound on it
 * judges: the cluster has recovered if it was found settled once after the last client's operation, and the clients
 * got what they asked for.
 */
class Recovery implements ClusterMonitor {
  readonly sendsOf = ['timeout-now'];
  private readonly view: View;
  private readonly report: Reporter;
  readonly parts: readonly ClusterMonitor[];
  private readonly connectivity: Connectivity;
  private readonly debts: ClientDebts;
  private readonly judged: boolean;
  private readonly steady: boolean;
  private readonly bound: number;
  private readonly settling: number;
  private readonly often: number;
  private readonly growth: LogGrowth;
  private readonly time: RecoveryTime;
  /** When everything works again, and when a leader must be back. */
  private from: number;
  private due: number;
  /** The highest term then; -1 before. */
  private term = -1;
  private handedOver = false;
  private settledAt = -1;
  private missing: string | null = 'not checked yet';
  /** When it looks next. */
  private lookAt: number;

  constructor(context: ClusterContext, view: View, report: Reporter) {
    const { options, profile } = context;
    this.view = view;
    this.report = report;
    this.connectivity = Connectivity.of(context, view);
    this.parts = [this.connectivity];
    this.judged = isLivenessChecked(context);
    this.steady = leadersAreSteady(context);
    this.bound = leaderReturnsWithin(context);
    const roundTrip = longestRoundTrip(context);
    this.settling =
      2 * options.heartbeatTimeout +
      8 * options.heartbeatInterval +
      10 * (roundTrip + 4 * profile.disk.latency[1]);
    this.often = Math.max(CLOSEST_LOOK, Math.ceil(this.bound / LOOKS_IN_BOUND));
    this.growth = new LogGrowth(everywhereWithin(context));
    this.time = new RecoveryTime(this.settling + RARER * this.often);
    this.from = view.recoveryFrom;
    this.due = this.from + this.bound;
    this.debts = new ClientDebts(context, view, this.due);
    this.lookAt = this.from;
    if (this.judged) report.wakeAt(this.from);
  }

  onRequest(node: number, id: number, body: ClusterTypes['Request']): void {
    if (this.judged && body.kind === 'operation' && asClient(this.view.state(node)) !== undefined) {
      this.debts.asked(node, id, body.op);
      // What counts is whether it is settled after that: it may be for a moment only, where messages are lost by chance.
      if (this.term >= 0) this.lookBefore(this.view.now + this.often);
    }
  }

  onRespond(node: number, id: number, body: ClusterTypes['Response']): void {
    if (body.kind === 'outcome') this.debts.answered(node, id, body);
  }

  onSend(): void {
    this.handedOver = true;
  }

  onLost(from: number, to: number): void {
    if (!this.judged) return;
    this.debts.lost(from);
    this.debts.lost(to);
  }

  onStop(node: number): void {
    this.debts.stopped(node);
  }

  onConditions(): void {
    if (this.view.now < this.view.recoveryFrom || this.term >= 0) return;
    const { clearFrom } = this.connectivity;
    if (clearFrom <= this.view.now || clearFrom <= this.from) return;
    // On links that keep order, what was sent while they were slow is still to arrive.
    this.from = clearFrom;
    this.due = this.from + this.bound;
    this.debts.due = this.due;
  }

  onWake(): void {
    const { now } = this.view;
    // An earlier look has taken the place of this one.
    if (now < this.lookAt) return;
    const judging = now >= this.due;
    if (judging && this.term < 0) {
      this.term = this.highestTerm();
      this.handedOver = false;
    }
    const settled = this.look(judging);
    const next = now + (settled ? RARER * this.often : this.often);
    this.lookAt = Infinity;
    this.lookBefore(judging ? next : Math.min(next, this.due));
  }

  private lookBefore(at: number): void {
    if (at >= this.lookAt) return;
    this.lookAt = at;
    this.report.wakeAt(at);
  }

  onEnd(): void {
    const { view } = this;
    // Where the run ends before its time, or no majority can work, there is nothing to judge.
    if (!this.judged || this.term < 0 || view.now < this.due + 2 * this.settling) return;
    if (!hasConnectedMajority(view, this.connectivity, this.from)) return;
    this.look(true);
    this.report.exercise('recovers');
    const reasons: string[] = [];
    if (this.settledAt < 0 && this.missing !== null) reasons.push(this.missing);
    const grown = this.highestTerm();
    if (this.steady && !this.handedOver && grown > this.term) {
      reasons.push(`the term has grown from ${this.term} to ${grown} since a leader was due`);
    }
    reasons.push(...this.debts.outstanding());
    if (reasons.length === 0) {
      if (this.time.from >= 0) {
        this.report.measure('recoveryMs', Math.round((this.time.from - view.recoveryFrom) / 1000));
      }
      return;
    }
    const balancer = idleBalancer(view);
    if (balancer !== null) reasons.unshift(balancer);
    this.report.violate('recovers', {
      node: null,
      message: `The cluster has not recovered ${view.now - view.recoveryFrom} µs after the last fault.`,
      expected: 'a settled cluster, and clients that are served',
      seen: reasons.join('; '),
      ...(reasons[0] === undefined ? {} : { cause: reasons[0] }),
    });
  }

  /** Sees whether everything is settled now; where it is to be judged, once settled is enough. */
  private look(judging: boolean): boolean {
    const { now } = this.view;
    const missing = missingFrom(this.view, this.connectivity, this.growth);
    this.time.look(now, missing === null, this.highestTerm(), this.handedOver);
    if (judging && (this.settledAt < 0 || this.debts.lastAsked > this.settledAt)) {
      this.missing = missing;
      this.settledAt = missing === null ? now : -1;
    }
    return missing === null;
  }

  private highestTerm(): number {
    let highest = 0;
    for (let node = 0; node < this.view.nodeCount; node += 1) {
      const state = asMember(this.view.state(node));
      if (state !== undefined && isMember(state)) highest = Math.max(highest, state.durable.term);
    }
    return highest;
  }
}

/** Names a load balancer that takes all its servers for down, so that no client can be served through it; null if there is none. */
function idleBalancer(view: View): string | null {
  const balancer = balancerOf(view);
  if (balancer === undefined) return null;
  const { settings } = balancer.fixed;
  const { inter, timeout = inter } = settings;
  if (balancer.backends.some(({ health }) => isUp(health, settings))) return null;
  return `${BALANCER} considers all servers down: their health checks fail, or take longer than ${durationOfMicros(timeout)}`;
}

/**
 * When a cluster was settled again for good, seen from looks at it. What clients ask for unsettles a cluster for a
 * moment, again and again, and is no relapse; a new term is one, and so is whatever lasts.
 */
export class RecoveryTime {
  /** What lasts no longer may be work of the moment. */
  private readonly moment: Micros;
  /** The first look at which it was settled since the last relapse; -1 before. */
  from: Micros = -1;
  /** The last look at which it was settled, and the term that it was in then. */
  private seen: Micros = -1;
  private term = -1;

  constructor(moment: Micros) {
    this.moment = moment;
  }

  /** A look at the cluster: whether it was settled, the highest term, and whether that may have grown without fault. */
  look(now: Micros, settled: boolean, term: number, handedOver: boolean): void {
    if (this.from >= 0 && (this.lapsed(now) || (term > this.term && !handedOver))) this.from = -1;
    if (!settled) return;
    if (this.from < 0) this.from = now;
    this.seen = now;
    this.term = term;
  }

  /** Whether there has been work for longer than work of the moment takes. */
  private lapsed(now: Micros): boolean {
    return now - this.seen > this.moment;
  }
}
