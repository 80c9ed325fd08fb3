import { SECOND } from '../../../sim/index.ts';
import type { Fault, Micros, PropertyInfo, WorldProfile } from '../../../sim/index.ts';
import { duration } from '../../../sim/format/text/number-format.ts';
import type { ClientOutcome } from '../../raft-cluster/client-state.ts';
import { asClient, asMember } from '../../raft-cluster/types.ts';
import type { ClusterTypes } from '../../raft-cluster/types.ts';
import { memberNodes } from '../../facts/members.ts';
import { SLOW_SAVE, leaderReturnsWithin, leaseAllowsForLoss, areTimeoutsSufficient } from '../bounds.ts';
import { isKeptFromLeader } from '../balancer-of.ts';
import type {
  ClusterFamily,
  ClusterMonitor,
  Configuration,
  Reporter,
  View,
  ClusterContext,
} from '../cluster.ts';
import { hasRunningMajority } from '../single-leader/working-majority.ts';
import { isActiveAs, votersIn } from '../log-reading.ts';
import { ServedShare } from './served-share.ts';
import { Undisturbed } from './undisturbed.ts';

/** What {@link serving} checks. */
const SERVING: readonly PropertyInfo[] = [
  {
    id: 'serves',
    sentence:
      'While no fault is active, a cluster with a majority keeps serving operations with any settings, if clients keep trying for longer than an election and one request to each member may take, and serves at least a quarter of the reads and of the writes that clients start; a cluster that has served clients can still elect a leader when the run is over.',
    requirements: ['C4', 'S0.7', 'S3.3'],
    kind: 'eventually',
  },
];

/**
 * That clients are served at all. Unlike every other bound, this one is judged for all settings that a scenario states. Only
 * a swarm's own timeouts are excused where they are too short: it draws hopeless ones on purpose, to see that they do no harm.
 */
export function serving(context: ClusterContext): ClusterFamily {
  return {
    name: 'serving',
    properties: SERVING,
    monitor: (view, report) => new Serving(context, view, report),
  };
}

/** So many operations one client asks for after the chaos: fewer in vain may be bad luck. */
const ENOUGH = 4;

/** An election of {@link leaderReturnsWithin} may wait for so many saves, one after the other. */
const SAVES = 40;

/** A client's clock may run slow by a tenth. */
const SLOW_CLOCK = 1.1;

class Serving implements ClusterMonitor {
  private readonly view: View;
  private readonly report: Reporter;
  private readonly undisturbed: Undisturbed;
  private readonly votersLost: VotersLost;
  private readonly judged: boolean;
  /** Clients that have waited for so long in vain are not served. */
  private readonly bound: Micros;
  /** The clients' operations that have not ended, with the client. */
  private readonly open = new Map<number, number>();
  /** How long clients have had something to ask since they were last served, or since the cluster could serve them. */
  private waited: Micros = 0;
  private countedUntil: Micros = 0;
  /** Why operations ended in vain in that time, and how many did so. */
  private readonly reasons = new Map<string, number>();
  private served = false;
  /** Whether any client was ever served, and how many operations have ended in vain since the recovery began. */
  private everServed = false;
  /** Null for a swarm's own timeouts: it draws some with which hardly anything is served. */
  private readonly share: ServedShare | null;
  /** Since when neither a fault nor a missing majority has been in the way. */
  private clearSince: Micros = Infinity;
  private clearFor: Micros = 0;
  private failedSince = 0;
  private leaders = 0;
  private readonly context: ClusterContext;

  constructor(context: ClusterContext, view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    this.context = context;
    this.undisturbed = new Undisturbed(context, view);
    this.votersLost = new VotersLost(view);
    const members = memberNodes(view).length;
    const withoutLosses =
      leaderReturnsWithin(context) +
      SAVES * context.profile.disk.latency[1] +
      SLOW_CLOCK * (members + 1) * (context.clientAttemptTimeout ?? 0);
    const arrives = 1 - context.profile.network.loss;
    // A request, an entry, and their answers: each of them may be lost.
    this.bound = Math.ceil(withoutLosses / (arrives * arrives * arrives * arrives));
    const hopeless =
      context.drawnTimeouts === true && !(areTimeoutsSufficient(context) && leaseAllowsForLoss(context));
    this.judged = context.clientAttemptTimeout !== undefined && !hopeless;
    // Plain checks may well send all clients to followers, as the remarks on the run say.
    this.share =
      context.drawnTimeouts === true || context.balancer?.check === 'tcp' ? null : new ServedShare();
    if (this.judged) report.wakeAt(0);
  }

  onRequest(node: number, id: number, body: ClusterTypes['Request']): void {
    if (body.kind !== 'operation' || asClient(this.view.state(node)) === undefined) return;
    if (body.op !== 'put' && body.op !== 'cas' && body.op !== 'get') return;
    this.count();
    this.open.set(id, node);
    this.share?.asked(id, body, this.view.now);
  }

  onRespond(_node: number, id: number, body: ClusterTypes['Response']): void {
    if (body.kind !== 'outcome' || !this.open.has(id)) return;
    this.count();
    this.open.delete(id);
    this.share?.ended(id, 'reason' in body ? body.reason : null, this.view.now, this.clearSince);
    const reason = reasonOf(body);
    if (reason !== null) {
      this.reasons.set(reason, (this.reasons.get(reason) ?? 0) + 1);
      if (this.view.now >= this.view.recoveryFrom) this.failedSince += 1;
      return;
    }
    this.everServed = true;
    this.restart();
    this.served = this.view.now >= this.undisturbed.from;
  }

  onStop(node: number): void {
    this.count();
    for (const [id, client] of this.open) if (client === node) this.open.delete(id);
  }

  onNote(_node: number, note: ClusterTypes['Note']): void {
    if (note.kind === 'leadership-gained') this.leaders += 1;
  }

  onFault(fault: Fault, ended: boolean): void {
    this.undisturbed.fault(fault, ended);
  }

  onConditions(): void {
    this.count();
    const { from } = this.undisturbed;
    this.undisturbed.refresh();
    if (this.undisturbed.from === from) return;
    this.restart();
    this.clearSince = this.undisturbed.from;
  }

  /** Founding a cluster, and replacing a lost majority, takes operators whatever time it takes. */
  onWake(): void {
    this.count();
    this.votersLost.look();
    if (!this.canServe()) {
      this.restart();
      this.clearSince = Math.max(this.undisturbed.from, this.view.now);
    }
    this.report.wakeAt(this.view.now + SECOND);
  }

  onEnd(): void {
    if (this.isLost()) return;
    if (!this.judged) return;
    this.count();
    const inVain = [...this.reasons.values()].reduce((sum, times) => sum + times, this.open.size);
    const failed = this.waited >= this.bound && inVain >= ENOUGH && this.canServe();
    if (this.served || failed) this.report.exercise('serves');
    if (!failed) {
      this.judgeShare();
      return;
    }
    const reasons = [...this.reasons].sort((a, b) => b[1] - a[1]).map(([why, times]) => `${times} × ${why}`);
    if (this.open.size > 0) reasons.push(`${this.open.size} × no response yet`);
    this.report.violate('serves', {
      node: null,
      message: `No client has been served for ${this.waited} µs of waiting, though no fault is active and a majority runs.${this.obstacles()}`,
      expected: `an operation served within ${this.bound} µs of waiting`,
      seen: `${inVain} failed operations: ${reasons.join(', ')}`,
    });
  }

  private judgeShare(): void {
    const poor = this.share?.poor() ?? null;
    // In a short time, what fails at once has ended, and what is served has not.
    if (poor === null || this.clearFor < this.bound) return;
    const { what, asked, served, reasons } = poor;
    if (!this.served) this.report.exercise('serves');
    this.report.violate('serves', {
      node: null,
      message: `Only ${served} of ${asked} ${what} were served while no fault was active and a majority ran.${this.obstacles()}`,
      expected: 'at least one of four served',
      seen: `not served: ${reasons.map(([why, times]) => `${times} × ${why}`).join(', ')}${what === 'writes' ? '; a write whose outcome is unknown may have taken effect' : ''}`,
    });
  }

  /**
   * Whether the cluster can never serve again. By the end of the recovery all nodes run, all links work, and no fault or
   * operator request follows, so a majority that is missing then, after lost disks or a wrong removal, stays missing.
   */
  private isLost(): boolean {
    const { view } = this;
    const waits = this.failedSince + this.open.size > 0;
    if (!this.everServed || !waits || view.now < view.recoveryFrom + this.bound) return false;
    if (hasRunningMajority(view, () => true)) return false;
    this.report.exercise('serves');
    this.report.violate('serves', {
      node: null,
      message:
        'The cluster can never serve again: the nodes that are left are not a majority of the voters in their configuration, so none of them can become leader.',
      expected: 'a majority of the voters, with their disks',
      seen: `${this.failedSince + this.open.size} failed operations since everything was repaired`,
      cause: this.votersLost.cause(),
    });
    return true;
  }

  /** Adds up the time since the last call in which clients had something to ask, and nothing was in the way. */
  private count(): void {
    const { now } = this.view;
    if (now > this.clearSince) this.clearFor += now - Math.max(this.countedUntil, this.clearSince);
    const since = Math.max(this.countedUntil, this.undisturbed.from);
    if (now > since && this.isWaiting()) this.waited += now - since;
    this.countedUntil = now;
  }

  /** Whether a client waits that its load balancer does not keep connected to a server marked down, as its settings say. */
  private isWaiting(): boolean {
    for (const client of this.open.values()) if (!isKeptFromLeader(this.view, client)) return true;
    return false;
  }

  private obstacles(): string {
    return obstacles(this.context.profile, this.leaders, this.view.now);
  }

  private restart(): void {
    this.waited = 0;
    this.reasons.clear();
    this.served = false;
  }

  /** A node that waits for its disk counts: no save outlasts the fault that made it slow, so a save that hangs is no excuse. */
  private canServe(): boolean {
    return hasRunningMajority(this.view, () => true);
  }
}

/** Why an operation was not served; null if it was. */
function reasonOf(outcome: ClientOutcome): string | null {
  if (!('reason' in outcome)) return null;
  // Found when a write is applied: an answer of a cluster that works, to one of too many clients.
  const driven = outcome.reason === 'SESSION_EXPIRED' || outcome.reason === 'STALE_SEQUENCE';
  return driven ? null : outcome.reason;
}

/** More leaders than this in one run are more than its first election and a few handovers. */
const MANY_LEADERS = 5;

/** What keeps a cluster without faults from serving, as far as its settings show it: sentences, each after a space. */
export function obstacles({ disk, network }: WorldProfile, leaders: number, now: Micros): string {
  const found: string[] = [];
  if (leaders > MANY_LEADERS) found.push(`There were ${leaders} leaders in ${duration(now / 1000)}.`);
  const save = disk.latency[1];
  if (save > SLOW_SAVE) {
    found.push(
      `A save takes up to ${duration(save / 1000)}, and each waits for the one before: use faster disks, or longer timeouts.`,
    );
  }
  if (network.bandwidth !== undefined) {
    found.push(`A link carries ${network.bandwidth} B/s, and messages wait where it is full.`);
  }
  return found.map((sentence) => ` ${sentence}`).join('');
}

/**
 * Tells why a cluster has lost its majority for good. Where half of all voters that it ever had at a time, or more, have lost
 * their disks, no cluster of that size goes on. Else it could have, had its members not been changed.
 */
class VotersLost {
  private readonly view: View;
  /** The most voters in any configuration that a member has had, and the latest of them: who has it may lose its disk. */
  private most = 0;
  private latest: Configuration = { index: 0, members: [] };

  constructor(view: View) {
    this.view = view;
  }

  look(): void {
    for (let node = 0; node < this.view.nodeCount; node += 1) {
      const { configuration } = asMember(this.view.state(node)) ?? {};
      if (configuration === undefined || configuration.members.length === 0) continue;
      this.most = Math.max(this.most, votersIn(configuration.members));
      if (configuration.index >= this.latest.index) this.latest = configuration;
    }
  }

  cause(): string {
    this.look();
    const lost = this.latest.members.filter(
      (member) => member.suffrage === 'voter' && !isActiveAs(asMember(this.view.state(member.id)), member),
    );
    return 2 * lost.length >= this.most
      ? 'Too many voters have lost their disks.'
      : 'After changes of the members, the voters that have lost their disks are too many.';
  }
}
