import type { Input, PropertyInfo } from '../../../sim/index.ts';
import type { ControllerState } from '../../../core/controller/index.ts';
import { asController } from '../../raft-cluster/types.ts';
import type { ClusterTypes } from '../../raft-cluster/types.ts';
import type { ClusterFamily, ClusterMonitor, Payload, Reporter, View, ClusterContext } from '../cluster.ts';
import { Connectivity } from '../connectivity.ts';

/** What {@link search} checks. */
const SEARCHES: readonly PropertyInfo[] = [
  {
    id: 'searches-in-order',
    sentence:
      'A controller that starts queries its seeds first, then also the discovery services; while it is blank, it keeps querying all of them, at the intervals that its settings allow.',
    requirements: ['S0.1', 'S0.2'],
    kind: 'always',
  },
];

/** What a save and a clock's error may add to a wait. */
const SLACK = 1_000_000;
/** Between two looks at who has not asked for too long. */
const LOOKS = 10_000_000;

/** Whether blank controllers look for the others as they should (S0.2). */
export function search(context: ClusterContext): ClusterFamily {
  return {
    name: 'searching',
    properties: SEARCHES,
    monitor: (view, report) => new Searching(context, view, report),
  };
}

/** Whom a node has greeted, and which services it has asked. */
interface Round {
  /** The event in which that was, where it is all of one. */
  readonly event: number;
  readonly greeted: Set<number>;
  readonly asked: Set<number>;
}

function emptyRound(event = -1): Round {
  return { event, greeted: new Set(), asked: new Set() };
}

function hasNewContact(before: ControllerState, after: ControllerState): boolean {
  const [was, is] = [before.membership.discovery.known, after.membership.discovery.known];
  return is.some(
    ({ node, contact }) =>
      contact !== null &&
      was.find((each) => each.node === node)?.contact?.incarnation !== contact.incarnation,
  );
}

class Searching implements ClusterMonitor {
  readonly stepsOf = ['discovery'];
  readonly sendsOf = ['hello', 'lookup'];
  private readonly view: View;
  private readonly report: Reporter;
  readonly parts: readonly ClusterMonitor[];
  private readonly connectivity: Connectivity;
  /** By node: since its search last made a step. */
  private readonly since: Round[] = [];
  /** What each node has sent in the event at present, and of that what left in a step that is not released yet. */
  private readonly present: Round[] = [];
  private readonly early: Round[] = [];
  /** By node: the number of its latest sweep; 0 where it was made together with something else. */
  private readonly sweep: number[] = [];
  /** By node: its own clock when it last asked all, or was encouraged to ask again soon; -1 where that tells nothing. */
  private readonly last: number[] = [];

  constructor(context: ClusterContext, view: View, report: Reporter) {
    this.view = view;
    this.report = report;
    this.connectivity = Connectivity.of(context, view);
    this.parts = [this.connectivity];
    for (let node = 0; node < view.nodeCount; node += 1) {
      this.since.push(emptyRound());
      this.present.push(emptyRound());
      this.early.push(emptyRound());
      this.last.push(-1);
      this.sweep.push(0);
    }
    report.wakeAt(LOOKS);
  }

  onSend(from: number, to: number, payload: Payload): void {
    const { events } = this.view;
    if (this.present[from]?.event !== events) this.present[from] = emptyRound(events);
    for (const round of [this.since[from], this.present[from]]) {
      if (payload.kind === 'hello') round?.greeted.add(to);
      else if (payload.kind === 'lookup') round?.asked.add(to);
    }
  }

  onSaving(node: number): void {
    // What the step has sent so far is on its way, and belongs to it, although the step is released later.
    const present = this.present[node];
    if (present?.event !== this.view.events) return;
    for (const to of present.greeted) this.early[node]?.greeted.add(to);
    for (const to of present.asked) this.early[node]?.asked.add(to);
  }

  onConditions(): void {
    // A node that did not run could not ask in time.
    for (let node = 0; node < this.view.nodeCount; node += 1) {
      if (!this.connectivity.runs(node)) this.last[node] = -1;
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
      // It begins anew, in the midst of something else: an order of its own, from now on.
      this.report.exercise('searches-in-order');
      this.sweep[node] = 0;
      this.isAsking(node, after);
      return;
    }
    if (before?.membership.discovery.rounds === rounds) {
      // A new contact starts the wait again, with the shortest time.
      if (hasNewContact(before, after)) this.isAsking(node, after);
      return;
    }
    this.report.exercise('searches-in-order');
    // A step's messages leave after it, except those from before a save: the nodes that it asked are known the next time.
    this.checkWhom(node, after, this.sweep[node] ?? 0);
    const timed = input?.kind === 'timer' && rounds > 1 && before !== undefined;
    const last = this.last[node] ?? -1;
    if (timed && last >= 0) {
      const waited = this.view.localClock(node) - last;
      const { min, max } = after.fixed.settings.discovery.retry;
      // A member asks while it knows no leader; when it begins to once more is no matter of waiting.
      const late = after.cluster === 0 && waited > max + SLACK;
      if (waited < min || late) {
        this.violate(node, `It retries after ${waited} µs.`, `from ${min} to ${max} µs`, `${waited} µs`);
      }
    }
    this.isAsking(node, after);
    this.sweep[node] = timed || before === undefined ? rounds : 0;
    this.since[node] = this.early[node] ?? emptyRound();
    this.early[node] = emptyRound();
  }

  onStop(node: number): void {
    this.last[node] = -1;
    this.sweep[node] = 0;
    this.since[node] = emptyRound();
    this.present[node] = emptyRound();
    this.early[node] = emptyRound();
  }

  onWake(): void {
    const { view } = this;
    this.report.wakeAt(view.now + LOOKS);
    for (let node = 0; node < view.nodeCount; node += 1) {
      const state = asController(view.state(node));
      const last = this.last[node] ?? -1;
      if (state === undefined || last < 0 || state.cluster !== 0) continue;
      const waited = view.localClock(node) - last;
      const { max } = state.fixed.settings.discovery.retry;
      if (waited <= max + SLACK) continue;
      this.violate(
        node,
        'It is blank, and no longer searches for other controllers.',
        `within ${max} µs`,
        `${waited} µs`,
      );
    }
  }

  /** Members stop and begin again as leaders come and go: only of blank nodes is it known when they ask next. */
  private isAsking(node: number, { cluster }: ControllerState): void {
    this.last[node] = cluster === 0 && this.connectivity.runs(node) ? this.view.localClock(node) : -1;
  }

  private checkWhom(node: number, { fixed, raft }: ControllerState, sweeps: number): void {
    if (sweeps === 0) return;
    const { seeds, services } = fixed.settings.discovery;
    const self = raft.fixed.self;
    const { greeted, asked } = this.since[node] ?? emptyRound();
    const forgotten = seeds.find((seed) => seed !== self && !greeted.has(seed));
    if (forgotten !== undefined) {
      this.violate(
        node,
        'It does not query one of its seeds.',
        `a hello to ${this.view.name(forgotten)}`,
        'none',
      );
    }
    if (sweeps === 1 && seeds.length > 0) {
      if (asked.size > 0) {
        this.violate(
          node,
          'It queries a service before its seeds had time to respond.',
          'seeds first',
          'a lookup',
        );
      }
      return;
    }
    const silent = services.find((service) => !asked.has(service));
    if (silent !== undefined) {
      this.violate(
        node,
        'It does not query one of its services.',
        `a lookup at ${this.view.name(silent)}`,
        'none',
      );
    }
  }

  private violate(node: number, message: string, expected: string, seen: string): void {
    this.report.violate('searches-in-order', { node, message, expected, seen });
  }
}
