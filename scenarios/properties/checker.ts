import type { ViolationDetail } from '../../sim/index.ts';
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

  name(node: number): string {
    return this.view.name(node);
  }

  /** Returns a member's state after its last step whose saves are durable, or undefined while it is down. */
  stateOf(node: number): MemberState | undefined {
    return asMember(this.view.state(node));
  }

  violate(property: string, node: number | null, detail: Omit<ViolationDetail, 'node'>): void {
    this.report.violate(property, { node, ...detail });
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

/** Returns the function that creates a family, whose monitor is an instance of this class. */
export function familyOf(
  name: string,
  properties: ClusterFamily['properties'],
  Monitor: typeof Checker,
): (context: ClusterContext) => ClusterFamily {
  return (context) => ({ name, properties, monitor: (view, report) => new Monitor(context, view, report) });
}
