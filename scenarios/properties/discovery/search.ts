import type { Input, Micros } from '../../../sim/index.ts';
import type { ControllerState } from '../../../core/controller/index.ts';
import { asController } from '../../nodes/raft-cluster/types.ts';
import type { ClusterTypes } from '../../nodes/raft-cluster/types.ts';
import type { ClusterFamily, ClusterMonitor, Payload, Reporter, View, ClusterContext } from '../cluster.ts';
import { Waits } from '../time/waits.ts';
import type { Wait } from '../time/waits.ts';
import { Connectivity } from '../availability/connectivity.ts';
import { declared } from '../declaration.ts';

/** The property that {@link search} checks. */
const SEARCH_ORDER = declared({ tier: 'guarantee', subject: 'discovery' }, [
  {
    id: 'searches-in-order',
    sentence:
      'A controller that starts queries its seeds first, then also the discovery services; while it is blank, it keeps querying all of them, at the intervals that its settings allow.',
    requirements: ['S0.1', 'S0.2'],
    kind: 'always',
  },
]);

/**
 * Returns the family with the property that blank controllers search for the others in the right order and at
 * the right intervals (requirement S0.2).
 */
export function search(context: ClusterContext): ClusterFamily {
  return {
    name: 'searching',
    properties: SEARCH_ORDER,
    monitor: (view, report) => new SearchMonitor(context, view, report),
  };
}

/** The nodes to which a controller has sent a hello, and the discovery services that it has queried. */
interface SearchRound {
  /**
   * The number of the simulator event in which all these messages were sent, or -1 if the record can span
   * several events.
   */
  readonly event: number;
  readonly greeted: Set<number>;
  readonly queried: Set<number>;
}

function emptyRound(event = -1): SearchRound {
  return { event, greeted: new Set(), queried: new Set() };
}

function hasNewContact(before: ControllerState, after: ControllerState): boolean {
  const [was, is] = [before.membership.discovery.known, after.membership.discovery.known];
  return is.some(
    ({ node, contact }) =>
      contact !== null &&
      was.find((each) => each.node === node)?.contact?.incarnation !== contact.incarnation,
  );
}

/**
 * Groups each controller's hellos and lookups into search rounds, and checks their recipients and their
 * timing.
 */
class SearchMonitor implements ClusterMonitor {
  readonly stepsOf = ['discovery'];
  readonly sendsOf = ['hello', 'lookup'];
  private readonly view: View;
  private readonly report: Reporter;
  readonly parts: readonly ClusterMonitor[];
  private readonly connectivity: Connectivity;
  private readonly waits: Waits;
  /** By node: the recipients of its hellos and lookups since its last round of discovery began. */
  private readonly since: SearchRound[] = [];
  /** By node: the recipients of its hellos and lookups in the current simulator event. */
  private readonly present: SearchRound[] = [];
  /**
   * By node: the recipients of the hellos and lookups that its current step sent before it began to wait for
   * a save.
   */
  private readonly early: SearchRound[] = [];
  /**
   * By node: the number of its latest round of discovery, or 0 if that round is not checked because neither
   * its timer nor its start caused it.
   */
  private readonly sweep: number[] = [];
  /**
   * By node: the local time at which its retry timer last started, or -1 if the next retry is not checked.
   */
  private readonly waitingSince: number[] = [];

  constructor(context: ClusterContext, view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    this.connectivity = Connectivity.of(context, view);
    this.parts = [this.connectivity];
    for (let node = 0; node < view.nodeCount; node += 1) {
      this.since.push(emptyRound());
      this.present.push(emptyRound());
      this.early.push(emptyRound());
      this.waitingSince.push(-1);
      this.sweep.push(0);
    }
    this.waits = new Waits(view, report, this.connectivity);
  }

  onSend(from: number, to: number, payload: Payload): void {
    const { events } = this.view;
    if (this.present[from]?.event !== events) this.present[from] = emptyRound(events);
    for (const round of [this.since[from], this.present[from]]) {
      if (payload.kind === 'hello') round?.greeted.add(to);
      else if (payload.kind === 'lookup') round?.queried.add(to);
    }
  }

  onSaving(node: number): void {
    // The messages sent so far belong to this step, although it is released later.
    const present = this.present[node];
    if (present?.event !== this.view.events) return;
    for (const to of present.greeted) this.early[node]?.greeted.add(to);
    for (const to of present.queried) this.early[node]?.queried.add(to);
  }

  onConditions(): void {
    // A node that was not running could not retry in time.
    for (let node = 0; node < this.view.nodeCount; node += 1) {
      if (!this.connectivity.runs(node)) this.waitingSince[node] = -1;
    }
  }

  onStep(
    node: number,
    earlier: ClusterTypes['State'] | undefined,
    later: ClusterTypes['State'],
    input: Input<ClusterTypes> | null,
  ): void {
    const after = asController(later);
    if (after === undefined) return;
    const before = asController(earlier);
    const { rounds, repairing } = after.membership.discovery;
    if (before !== undefined && repairing && !before.membership.discovery.repairing) {
      // A member starts a new search in the middle of another step, so the order is checked only from its
      // next round.
      this.report.exercise('searches-in-order');
      this.sweep[node] = 0;
      this.startWait(node, after);
      return;
    }
    if (before?.membership.discovery.rounds === rounds) {
      // A new contact restarts the wait with the shortest interval.
      if (hasNewContact(before, after)) this.startWait(node, after);
      return;
    }
    this.report.exercise('searches-in-order');
    // A step's messages are sent after its release, except those before a save, so check the previous round
    // now.
    this.checkRecipients(node, after, this.sweep[node] ?? 0);
    const timed = input?.kind === 'timer' && rounds > 1 && before !== undefined;
    const last = this.waitingSince[node] ?? -1;
    if (timed && last >= 0) {
      const waited = this.view.localClock(node) - last;
      const { min, max } = after.fixed.settings.discovery.retry;
      if (waited < min)
        this.violate(
          node,
          `repeats its search after ${waited} µs`,
          `from ${min} to ${max} µs`,
          `${waited} µs`,
        );
    }
    this.startWait(node, after);
    this.sweep[node] = timed || before === undefined ? rounds : 0;
    this.since[node] = this.early[node] ?? emptyRound();
    this.early[node] = emptyRound();
  }

  onStop(node: number): void {
    this.waitingSince[node] = -1;
    this.sweep[node] = 0;
    this.since[node] = emptyRound();
    this.present[node] = emptyRound();
    this.early[node] = emptyRound();
  }

  /**
   * Records the start of a blank node's retry timer. Members stop and resume their search as leaders come and
   * go, so their next retry is unknown.
   */
  private startWait(node: number, { cluster, fixed }: ControllerState): void {
    if (cluster === 0) this.waits.start(this.expectRetry(node, fixed.settings.discovery.retry.max), node);
    else this.waits.cancel(node);
    this.waitingSince[node] = cluster === 0 && this.connectivity.runs(node) ? this.view.localClock(node) : -1;
  }

  private *expectRetry(node: number, max: Micros): Wait {
    const { view } = this;
    const since = view.now;
    yield* this.waits.untilActed(node, max);
    if (asController(view.state(node))?.cluster !== 0) return;
    const what = 'is blank, but no longer searches for other controllers';
    this.violate(node, what, `within ${max} µs`, `${view.now - since} µs`, since);
  }

  /**
   * Checks that a search round has queried every seed, and every service. The first round of a node with seeds
   * queries no service.
   */
  private checkRecipients(node: number, { fixed, raft }: ControllerState, sweeps: number): void {
    if (sweeps === 0) return;
    const { seeds, services } = fixed.settings.discovery;
    const self = raft.fixed.self;
    const { greeted, queried } = this.since[node] ?? emptyRound();
    const forgotten = seeds.find((seed) => seed !== self && !greeted.has(seed));
    if (forgotten !== undefined) {
      this.violate(
        node,
        'does not query one of its seeds',
        `a hello to ${this.view.name(forgotten)}`,
        'none',
      );
    }
    if (sweeps === 1 && seeds.length > 0) {
      if (queried.size > 0)
        this.violate(
          node,
          'queries a service before its seeds have had time to respond',
          'seeds first',
          'a lookup',
        );
      return;
    }
    const silent = services.find((service) => !queried.has(service));
    if (silent !== undefined) {
      this.violate(
        node,
        'does not query one of its services',
        `a lookup at ${this.view.name(silent)}`,
        'none',
      );
    }
  }

  private violate(node: number, what: string, expected: string, seen: string, since?: Micros): void {
    const message = `${this.view.name(node)} ${what}.`;
    this.report.violate('searches-in-order', {
      node,
      message,
      expected,
      seen,
      ...(since !== undefined && { since }),
    });
  }
}
