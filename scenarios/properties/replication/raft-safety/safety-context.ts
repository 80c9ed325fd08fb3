import type { InitialConfiguration } from '../../../../core/controller/index.ts';
import { formatList } from '../../../../sim/format/text/enumeration.ts';
import { counterOf } from '../../../../sim/index.ts';
import type { Counter, ViolationDetail } from '../../../../sim/index.ts';
import type { ClusterTypes } from '../../../nodes/raft-cluster/types.ts';
import { memberNodes } from '../../../observers/facts/members.ts';
import { Checker } from '../../checker.ts';
import type { Image } from '../../cluster.ts';
import { bootstrapStateOf, clusterOnDisk } from '../../tracking/bootstrap-history.ts';
import { ClockTrust } from '../../tracking/clock-trust.ts';
import { RAFT_SAFETY } from './properties.ts';
import type { SafetyId } from './properties.ts';

/** The members' disks, and the means to report violations of Raft's safety. */
export class SafetyContext extends Checker {
  /** The nodes that are members or may become members. */
  readonly nodes = memberNodes(this.view);
  readonly isMember = Array.from({ length: this.view.nodeCount }, (_, node) => this.view.isMember(node));
  readonly trust = this.use(ClockTrust.of(this.context, this.view));
  /**
   * By node: the Raft state on its disk, or undefined while the disk is blank or corrupt. On a paused node,
   * it can be ahead of the state of the last completed step.
   */
  readonly images = this.isMember.map((): Image | undefined => undefined);
  /** By property: the counter of the checks in which its precondition was true. */
  readonly exercised = Object.fromEntries(
    RAFT_SAFETY.map(({ id }) => [id, counterOf(this.report, id)]),
  ) as Readonly<Record<SafetyId, Counter>>;
  /** By cluster: its initial configuration, in the order in which each first reached a disk as decided. */
  private readonly bootstraps = new Map<number, InitialConfiguration>();

  /** Records a disk with which a node starts, or that it has saved. */
  recordBootstrap(disk: ClusterTypes['Durable'] | undefined): void {
    const decided = bootstrapStateOf(disk)?.decided ?? null;
    if (decided !== null) this.bootstraps.getOrInsert(decided.cluster, decided);
  }

  /** Formats nodes as a list such as `a, b and c`. */
  names(nodes: readonly number[]): string {
    return formatList(nodes.map((node) => this.name(node))) || 'none';
  }

  override violate(property: SafetyId, node: number, detail: Omit<ViolationDetail, 'node'>): void {
    super.violate(property, node, { others: [], ...detail, message: this.secondCluster() + detail.message });
  }

  /**
   * Returns a sentence about the latest cluster on the disks, unless they belong to only one. Clusters that no operator has
   * requested share one history here, so a second one appears as a violation, and this explains its cause.
   */
  private secondCluster(): string {
    const membersOf = ({ cluster }: InitialConfiguration): number[] =>
      this.nodes.filter((node) => clusterOnDisk(node, this.view.durable(node)) === cluster);
    const [first, ...later] = [...this.bootstraps.values()].filter((each) => membersOf(each).length > 0);
    const second = later.at(-1)?.founders.map(({ node }) => node);
    if (first === undefined || second === undefined) return '';
    return `${this.names(second)} bootstrapped a second cluster alongside that of ${this.names(membersOf(first))}. `;
  }
}
