import { counterOf } from '../../../../sim/index.ts';
import type { Counter } from '../../../../sim/index.ts';
import { asMember } from '../../../nodes/raft-cluster/types.ts';
import { memberNodes } from '../../../observers/facts/members.ts';
import type { Image, MemberState, Reporter, View } from '../../cluster.ts';
import { BootstrapOrder } from './bootstrap-order.ts';
import { RAFT_SAFETY } from './properties.ts';
import type { SafetyId } from './properties.ts';

/**
 * The state that all safety checkers of a run share: each member's disk and its state after its last
 * completed step, and the means to report violations.
 */
export class SafetyContext {
  readonly view: View;
  private readonly report: Reporter;
  /** The nodes that are members or may become members. */
  readonly nodes: readonly number[];
  readonly isMember: readonly boolean[];
  /**
   * By node: the Raft state on its disk, or undefined while the disk is blank or corrupt. On a paused node,
   * it can be ahead of the state of the last completed step.
   */
  readonly images: (Image | undefined)[] = [];
  readonly bootstraps = new BootstrapOrder();

  /** By property: the counter of the checks in which its precondition was true. */
  readonly exercised: Readonly<Record<SafetyId, Counter>>;

  /** Whether the cluster may be dissolved by wiping its disks; see `ClusterContext.isLaterCluster`. */
  readonly mayBeWiped: boolean;

  constructor(view: View, report: Reporter, mayBeWiped = false) {
    this.mayBeWiped = mayBeWiped;
    const counters = RAFT_SAFETY.map(({ id }) => [id, counterOf(report, id)]);
    this.exercised = Object.fromEntries(counters) as Record<SafetyId, Counter>;
    this.view = view;
    this.report = report;
    this.nodes = memberNodes(view);
    this.isMember = Array.from({ length: view.nodeCount }, (_, node) => view.isMember(node));
    for (let node = 0; node < view.nodeCount; node += 1) this.images.push(undefined);
  }

  /** Returns a member's state after its last step whose saves are durable, or undefined while it is down. */
  stateOf(node: number): MemberState | undefined {
    return asMember(this.view.state(node));
  }

  name(node: number): string {
    return this.view.name(node);
  }

  /** Formats node names as a list such as `a, b and c`. */
  names(nodes: readonly number[]): string {
    const names = nodes.map((node) => this.name(node));
    const last = names.pop() ?? 'none';
    return names.length === 0 ? last : `${names.join(', ')} and ${last}`;
  }

  violate(
    property: SafetyId,
    node: number,
    message: string,
    expected: string,
    seen: string,
    other = -1,
    evidence?: readonly number[],
  ): void {
    const second = this.bootstraps.secondCluster(this.nodes.map((member) => this.view.durable(member)));
    const cause =
      second === null
        ? ''
        : `${this.names(second.initialMembers)} bootstrapped a second cluster alongside that of ${this.names(second.first)}. `;
    this.report.violate(property, {
      node,
      others: other < 0 ? [] : [other],
      message: `${cause}${message}`,
      expected,
      seen,
      ...(evidence && { evidence }),
    });
  }
}
