import type { GossipSettings } from '../../../core/controller/index.ts';
import type { Micros } from '../../../sim/index.ts';
import { asController } from '../../nodes/raft-cluster/types.ts';
import { memberNodes } from '../../observers/facts/members.ts';
import { SLOW_SAVE } from '../bounds.ts';
import { Checker, familyOf } from '../checker.ts';
import type { Note } from '../cluster.ts';
import { declared, eventually } from '../declaration.ts';
import type { Wait } from '../time/waits.ts';
import { updateAbout } from './gossip-rules.ts';

const FAILURE_DETECTION = declared({ tier: 'guarantee', subject: 'discovery' }, [
  eventually(
    'gossip-buries',
    'A controller that has been down for longer than a probe round and the suspicion timeout is declared dead, or forgotten, by every controller that has been running for that time.',
    ['S0.2'],
  ),
]);

/** The interval, in probes, at which a probe goes to a dead node. */
const DEAD_PROBE_INTERVAL = 5;
/**
 * The number of probe intervals that detecting a stopped node may take beyond one probe of every node. They
 * are for the probe already pending, the unanswered one, the next one, and the one that finds the suspicion
 * expired.
 */
const EXTRA_PROBES = 4;

/**
 * Returns the time within which a running node declares a stopped one dead by itself: one round of probes,
 * each of which may time out and wait for a save, plus the suspicion timeout.
 */
export function failureDetectedWithin(nodes: number, settings: GossipSettings): Micros {
  const { probeInterval, probeTimeout, suspicionIntervals } = settings;
  const others = nodes - 1;
  const probes = others + Math.ceil(others / (DEAD_PROBE_INTERVAL - 1)) + EXTRA_PROBES;
  const suspicion = suspicionIntervals * String(nodes).length * probeInterval;
  return probes * (probeInterval + probeTimeout + SLOW_SAVE) + suspicion;
}

/** By observer: the refutation number with which it lists a stopped node as alive or suspect, or -1 once it has forgotten it. */
type Beliefs = Map<number, { refutation: number; readonly since: Micros }>;

/**
 * Checks gossip-buries: every controller stops listing a stopped node as alive or suspect within {@link
 * failureDetectedWithin}. The bound restarts if the observer learns of the node again or gets a newer update about it,
 * or if the observer stops, pauses, or has a slow disk or a faulty clock. No fault of a link exempts it.
 */
class FailureDetection extends Checker {
  private readonly nodes = memberNodes(this.view);
  private readonly bound = failureDetectedWithin(this.nodes.length, this.controller.gossip);
  /** By stopped node. */
  private readonly beliefs = new Map<number, Beliefs>();

  onStart(node: number): void {
    this.beliefs.delete(node);
    this.waits.cancel(node);
  }

  onStop(node: number): void {
    if (this.view.isMember(node)) this.waits.start(this.expectDeath(node), node);
  }

  /**
   * A controller forgets a dead node after a while, or to make room for another. It can then learn of it again from a
   * late message, which begins a new wait.
   */
  onNote(observer: number, note: Note): void {
    if (note.kind !== 'gossip') return;
    for (const [node, beliefs] of this.beliefs) {
      const belief = beliefs.get(observer);
      if (belief !== undefined && updateAbout(node, asController(this.view.state(observer))) === undefined)
        belief.refutation = -1;
    }
  }

  private *expectDeath(node: number): Wait {
    const beliefs: Beliefs = new Map();
    this.beliefs.set(node, beliefs);
    // An observer can learn of the node from others, for as long as it is down.
    for (;;) {
      for (const observer of this.nodes) if (observer !== node) this.check(node, observer, beliefs);
      yield this.view.now + this.bound;
    }
  }

  /** Checks that one controller no longer lists a stopped node as it did a whole bound ago. */
  private check(node: number, observer: number, beliefs: Beliefs): void {
    const { view } = this;
    const update = updateAbout(node, asController(view.state(observer)));
    if (update === undefined || update.standing === 'dead') {
      if (beliefs.delete(observer) && view.isUp(observer)) this.report.exercise('gossip-buries');
      return;
    }
    const [{ refutation }, belief] = [update, beliefs.get(observer)];
    beliefs.set(observer, { refutation, since: view.now });
    if (belief?.refutation !== refutation) return;
    if (!this.connectivity.heldSince('works', observer, observer, belief.since)) return;
    const deed = `still considers ${this.name(node)} alive, although that node has been down for too long`;
    const [expected, seen] = [
      `dead, or forgotten, within ${this.bound} µs`,
      `refutation ${refutation}, not dead`,
    ];
    this.blame('gossip-buries', observer, deed, { others: [node], expected, seen, since: belief.since });
  }
}

/** The property that gossip declares stopped nodes dead (requirement S0.2). */
export const failureDetection = familyOf('burying', FAILURE_DETECTION, FailureDetection);
