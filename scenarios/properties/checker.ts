import { eventTimeOf, measureTime } from '../../sim/index.ts';
import type { EventTime, ViolationDetail } from '../../sim/index.ts';
import { missing } from '../../sim/primitives/values/missing.ts';
import type { ControllerLayerSettings } from '../nodes/raft-cluster/system.ts';
import { asMember } from '../nodes/raft-cluster/types.ts';
import { Connectivity } from './availability/connectivity.ts';
import { livenessExemptions } from './bounds.ts';
import type {
  ClusterContext,
  ClusterFamily,
  ClusterMonitor,
  MemberState,
  Reporter,
  View,
} from './cluster.ts';
import { Waits } from './time/waits.ts';

const instances = new WeakMap<View, Map<typeof Checker, Checker>>();

/**
 * The base of a monitor, or of a class to which a monitor passes its events. A subclass needs no constructor, because the
 * initializers of its fields can read the fields here.
 */
export class Checker implements ClusterMonitor {
  readonly parts: ClusterMonitor[] = [];
  readonly context: ClusterContext;
  readonly view: View;
  readonly report: Reporter;
  readonly connectivity: Connectivity;
  protected readonly waits: Waits;

  constructor(context: ClusterContext, view: View, report: Reporter) {
    this.context = context;
    this.view = view;
    this.report = report;
    this.connectivity = this.use(Connectivity.of(context, view));
    this.waits = new Waits(view, report, this.connectivity);
  }

  /** The settings of the controller layer, for the checkers that run only with controllers. */
  get controller(): ControllerLayerSettings {
    return this.context.controller ?? missing('controller');
  }

  name(node: number): string {
    return this.view.name(node);
  }

  /** Returns a member's state after its last step whose saves are durable, or undefined while it is down. */
  stateOf(node: number): MemberState | undefined {
    return asMember(this.view.state(node));
  }

  /** Records the time from an event until now. */
  measureSince(name: string, began: EventTime): void {
    measureTime(this.report, name, began, eventTimeOf(this.view));
  }

  violate(property: string, node: number | null, detail: Omit<ViolationDetail, 'node'>): void {
    this.report.violate(property, { node, ...detail });
  }

  /** Reports a violation whose message is the node's name, followed by `deed`. */
  blame(
    property: string,
    node: number,
    deed: string,
    detail: Omit<ViolationDetail, 'node' | 'message'>,
  ): void {
    const others = detail.others?.filter((other) => other !== node) ?? [];
    this.violate(property, node, { ...detail, others, message: `${this.name(node)} ${deed}.` });
  }

  /** Returns the one instance of a checker that all others with this view share, and adds it to the `parts`. */
  protected shared<C extends typeof Checker>(Part: C): InstanceType<C> {
    const known = instances.getOrInsertComputed(this.view, () => new Map());
    const part = known.getOrInsertComputed(Part, () => new Part(this.context, this.view, this.report));
    return this.use(part) as InstanceType<C>;
  }

  /** Adds a monitor to the `parts`, whose hooks are called before this one's, and returns it. */
  protected use<M extends ClusterMonitor>(part: M): M {
    this.parts.push(part);
    return part;
  }

  /** Returns whether the settings allow a liveness property to be checked. If not, it reports the exemption. */
  protected checksLiveness(property: string): boolean {
    const exemptions = livenessExemptions(this.context);
    if (exemptions.length > 0) this.report.exempt?.(property, exemptions.join(', '));
    return exemptions.length === 0;
  }
}

/** Returns the function that creates a family, whose monitor has an instance of each of these classes. */
export function familyOf(
  name: string,
  properties: ClusterFamily['properties'],
  ...checkers: readonly (typeof Checker)[]
): (context: ClusterContext) => ClusterFamily {
  return (context) => ({
    name,
    properties,
    monitor(view, report) {
      const parts = checkers.map((Part) => new Part(context, view, report));
      return parts.length === 1 ? (parts[0] ?? {}) : { parts };
    },
  });
}
