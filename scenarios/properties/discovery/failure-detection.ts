import type { GossipSettings } from '../../../core/controller/index.ts';
import type { Micros } from '../../../sim/index.ts';
import type { ControllerLayerSettings } from '../../nodes/raft-cluster/system.ts';
import { asController } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import { memberNodes } from '../../observers/facts/members.ts';
import type { ClusterFamily, ClusterMonitor, Reporter, View, ClusterContext } from '../cluster.ts';
import { Connectivity } from '../availability/connectivity.ts';
import { Waits } from '../time/waits.ts';
import type { Wait } from '../time/waits.ts';
import { declared } from '../declaration.ts';

/** The property that {@link failureDetection} checks. */
const FAILURE_DETECTION = declared({ tier: 'guarantee', subject: 'discovery' }, [
  {
    id: 'gossip-buries',
    sentence:
      'A controller that has been down for longer than a probe round and the suspicion timeout is declared dead, or forgotten, by every controller that has been running for that time.',
    requirements: ['S0.2'],
    kind: 'eventually',
  },
]);

/** Returns the family with the property that gossip declares stopped nodes dead (requirement S0.2). */
export function failureDetection(
  context: ClusterContext,
  controller: ControllerLayerSettings,
): ClusterFamily {
  return {
    name: 'burying',
    properties: FAILURE_DETECTION,
    monitor: (view, report) => new FailureDetectionMonitor(context, controller, view, report),
  };
}

/** The interval, in probes, at which a probe goes to a dead node. */
const DEAD_PROBE_INTERVAL = 5;
/**
 * The number of probe intervals that detecting a stopped node may take beyond one probe of every node. They
 * are for the probe already pending, the unanswered one, the next one, and the one that finds the suspicion
 * expired.
 */
const EXTRA_PROBES = 4;
/** The longest save of a node that still counts as running. Each probe's timer may have to wait for one. */
const MAX_SAVE_DELAY: Micros = 100_000;

/**
 * Returns the time within which a running node declares a stopped one dead by itself: one round of probes,
 * each of which may time out, plus the suspicion timeout.
 */
export function failureDetectedWithin(nodes: number, settings: GossipSettings): Micros {
  const { probeInterval, probeTimeout, suspicionIntervals } = settings;
  const others = nodes - 1;
  const probes = others + Math.ceil(others / (DEAD_PROBE_INTERVAL - 1)) + EXTRA_PROBES;
  const digits = String(nodes).length;
  return (
    probes * (probeInterval + probeTimeout + MAX_SAVE_DELAY) + suspicionIntervals * digits * probeInterval
  );
}

/**
 * An observer's listing of a stopped node as alive or suspect, with the refutation number of that gossip
 * update. The number is -1 once the observer has forgotten the node.
 */
interface Belief {
  readonly refutation: number;
  readonly since: Micros;
}

/**
 * Checks that every running controller stops listing a stopped node as alive or suspect within
 * {@link failureDetectedWithin}.
 */
class FailureDetectionMonitor implements ClusterMonitor {
  private readonly view: View;
  private readonly report: Reporter;
  readonly parts: readonly ClusterMonitor[];
  private readonly connectivity: Connectivity;
  private readonly bound: Micros;
  private readonly nodes: readonly number[];
  /** By stopped node and then by observer: the outdated listing. */
  private readonly beliefs = new Map<number, (Belief | undefined)[]>();
  private readonly waits: Waits;

  constructor(context: ClusterContext, controller: ControllerLayerSettings, view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    this.connectivity = Connectivity.of(context, view);
    this.parts = [this.connectivity];
    this.nodes = memberNodes(view);
    this.bound = failureDetectedWithin(this.nodes.length, controller.gossip);
    this.waits = new Waits(view, report, this.connectivity);
  }

  onStart(node: number): void {
    this.beliefs.delete(node);
    this.waits.cancel(node);
  }

  onStop(node: number): void {
    if (!this.view.isMember(node)) return;
    const beliefs: (Belief | undefined)[] = [];
    for (const observer of this.nodes) {
      const refutation = this.refutationOf(observer, node);
      if (refutation >= 0) beliefs[observer] = { refutation, since: this.view.now };
    }
    this.beliefs.set(node, beliefs);
    this.waits.start(this.expectDeath(node, beliefs), node);
  }

  /**
   * A controller forgets a dead node after a while, or to make room for another. It can then learn of it again from a
   * late message, which begins a new wait.
   */
  onNote(observer: number, note: ClusterTypes['Note']): void {
    if (note.kind !== 'gossip') return;
    const entries = asController(this.view.state(observer))?.membership.gossip.entries ?? [];
    for (const [node, beliefs] of this.beliefs) {
      const belief = beliefs[observer];
      if (belief !== undefined && !entries.some(({ update }) => update.node === node))
        beliefs[observer] = { ...belief, refutation: -1 };
    }
  }

  private *expectDeath(node: number, beliefs: (Belief | undefined)[]): Wait {
    // An observer can learn of the node from others, for as long as it is down.
    for (;;) {
      yield this.view.now + this.bound;
      for (const observer of this.nodes) this.check(node, observer, beliefs);
    }
  }

  /** Checks that one controller no longer lists a stopped node as it did a whole bound ago. */
  private check(node: number, observer: number, beliefs: (Belief | undefined)[]): void {
    const { view } = this;
    const belief = beliefs[observer];
    const refutation = this.refutationOf(observer, node);
    if (refutation < 0) {
      if (belief !== undefined && view.isUp(observer)) this.report.exercise('gossip-buries');
      beliefs[observer] = undefined;
      return;
    }
    const isOld = belief?.refutation === refutation;
    if (isOld && this.connectivity.heldSince('works', observer, observer, view.now - this.bound)) {
      this.report.violate('gossip-buries', {
        node: observer,
        others: [node],
        message: `${view.name(observer)} still considers ${view.name(node)} alive, although that node has been down for too long.`,
        expected: `dead, or forgotten, within ${this.bound} µs`,
        seen: `refutation ${refutation}, not dead`,
        since: belief.since,
      });
      return;
    }
    // Restart the bound: a newer update from before the stop has arrived through others, or the observer
    // could not probe all the time.
    beliefs[observer] = { refutation, since: view.now };
  }

  /**
   * Returns the refutation number with which `observer` lists the node as alive or suspect, or -1 if it does
   * neither.
   */
  private refutationOf(observer: number, node: number): number {
    const state = asController(this.view.state(observer));
    if (observer === node || state === undefined) return -1;
    for (const { update } of state.membership.gossip.entries) {
      if (update.node === node) return update.standing === 'dead' ? -1 : update.refutation;
    }
    return -1;
  }
}
