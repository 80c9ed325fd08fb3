import type { GossipSettings } from '../../../core/controller/index.ts';
import type { Micros, PropertyInfo } from '../../../sim/index.ts';
import type { AboveRaft } from '../../raft-cluster/system.ts';
import { asController } from '../../raft-cluster/types.ts';
import { memberNodes } from '../../facts/members.ts';
import type { ClusterFamily, ClusterMonitor, Reporter, View, ClusterContext } from '../cluster.ts';
import { Connectivity } from '../connectivity.ts';
import { wakeUpScheduler } from '../alarms.ts';

/** What {@link failureDetection} checks. */
const BURIES: readonly PropertyInfo[] = [
  {
    id: 'gossip-buries',
    sentence:
      'A controller that has been down for longer than a probe round and the suspicion timeout is dead, or forgotten, for every controller that has been running for as long.',
    requirements: ['S0.2'],
    kind: 'eventually',
  },
];

/** Whether the gossip calls the dead dead (S0.2). */
export function failureDetection(context: ClusterContext, controller: AboveRaft): ClusterFamily {
  return {
    name: 'burying',
    properties: BURIES,
    monitor: (view, report) => new Burying(context, controller, view, report),
  };
}

/** One probe in so many goes to a dead node. */
const LOST_EVERY = 5;
/** The pending probe, the unanswered one, the one after it, and the one that finds suspicion over. */
const PROBES_MORE = 4;
/** A save that a node may still make while it counts as running; a timer waits for it. */
const LATE: Micros = 100_000;

/**
 * Within this a node that runs has found out by itself that another is gone: in its turn it probes that one, without an
 * answer, which takes a probe's timeout longer than one with; and then suspicion has its time.
 */
export function buriesWithin(nodes: number, settings: GossipSettings): Micros {
  const { probeInterval, probeTimeout, suspicionIntervals } = settings;
  const others = nodes - 1;
  const probes = others + Math.ceil(others / (LOST_EVERY - 1)) + PROBES_MORE;
  const digits = String(nodes).length;
  return probes * (probeInterval + probeTimeout + LATE) + suspicionIntervals * digits * probeInterval;
}

/** A node still lists a stopped node as alive or suspect, by the gossip update with this number. */
interface Belief {
  readonly refutation: number;
  readonly since: Micros;
}

class Burying implements ClusterMonitor {
  private readonly view: View;
  private readonly report: Reporter;
  readonly parts: readonly ClusterMonitor[];
  private readonly connectivity: Connectivity;
  private readonly bound: Micros;
  private readonly nodes: readonly number[];
  /** By node that is down, and by node that knows of it. */
  private readonly beliefs = new Map<number, (Belief | undefined)[]>();
  private readonly lookAgain: () => void;

  constructor(context: ClusterContext, controller: AboveRaft, view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    this.connectivity = Connectivity.of(context, view);
    this.parts = [this.connectivity];
    this.nodes = memberNodes(view);
    this.bound = buriesWithin(this.nodes.length, controller.gossip);
    this.lookAgain = wakeUpScheduler(view, report, this.bound);
  }

  onStart(node: number): void {
    this.beliefs.delete(node);
  }

  onStop(node: number): void {
    if (!this.view.isMember(node)) return;
    const beliefs: (Belief | undefined)[] = [];
    for (const knower of this.nodes) {
      const refutation = this.refutationOf(knower, node);
      if (refutation >= 0) beliefs[knower] = { refutation, since: this.view.now };
    }
    this.beliefs.set(node, beliefs);
    this.report.wakeAt(this.view.now + this.bound);
  }

  onWake(): void {
    let isOpen = false;
    for (const [node, beliefs] of this.beliefs) {
      for (const knower of this.nodes) {
        if (knower === node) continue;
        this.look(node, knower, beliefs);
        if (beliefs[knower] !== undefined) isOpen = true;
      }
    }
    if (isOpen) this.lookAgain();
  }

  private look(node: number, knower: number, beliefs: (Belief | undefined)[]): void {
    const { view } = this;
    const belief = beliefs[knower];
    if (belief !== undefined && view.now < belief.since + this.bound) return;
    const refutation = this.refutationOf(knower, node);
    if (refutation < 0) {
      if (belief !== undefined && view.isUp(knower)) this.report.exercise('gossip-buries');
      beliefs[knower] = undefined;
      return;
    }
    const isOld = belief?.refutation === refutation;
    if (isOld && this.connectivity.heldSince('works', knower, knower, view.now - this.bound)) {
      this.report.violate('gossip-buries', {
        node: knower,
        others: [node],
        message: `${view.name(knower)} still considers ${view.name(node)} alive, which has been down for too long.`,
        expected: `dead, or forgotten, within ${this.bound} µs`,
        seen: `refutation ${refutation}, not dead`,
      });
      return;
    }
    // A newer update from before the stop may have come through others, or the node could not probe all the time.
    beliefs[knower] = { refutation, since: view.now };
  }

  /** The number of the gossip update by which `knower` lists the node as alive or suspect; -1 if it does neither. */
  private refutationOf(knower: number, node: number): number {
    const state = asController(this.view.state(knower));
    if (knower === node || state === undefined) return -1;
    for (const { update } of state.membership.gossip.entries) {
      if (update.node === node) return update.standing === 'dead' ? -1 : update.refutation;
    }
    return -1;
  }
}
