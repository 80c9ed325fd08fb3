import type { InitialConfiguration } from '../../../../core/controller/index.ts';
import type { ClusterTypes } from '../../../nodes/raft-cluster/types.ts';
import { bootstrapStateOf, clusterOnDisk } from '../../tracking/bootstrap-history.ts';

type Disk = ClusterTypes['Durable'] | undefined;

/** A cluster that was bootstrapped although an earlier one still exists. */
interface SecondCluster {
  readonly initialMembers: readonly number[];
  /** The nodes that belong to the earlier cluster now. */
  readonly first: readonly number[];
}

/**
 * Records the order in which clusters are bootstrapped. Clusters that no operator has requested share one
 * history in the safety checkers, so a second one appears as a violation, and this explains its cause.
 */
export class BootstrapOrder {
  /** The initial configurations, in the order in which each first reached a disk as decided. */
  private readonly decided: InitialConfiguration[] = [];

  /** Records a disk with which a node starts, or that it has saved. */
  record(disk: Disk): void {
    const decided = bootstrapStateOf(disk)?.decided ?? null;
    if (decided === null) return;
    for (const { cluster } of this.decided) if (cluster === decided.cluster) return;
    this.decided.push(decided);
  }

  /** Returns the latest cluster on the disks, which are given by node, or null if they belong to only one. */
  secondCluster(disks: readonly Disk[]): SecondCluster | null {
    const clusters = disks.map((disk, node) => clusterOnDisk(node, disk));
    const [first, ...later] = this.decided.filter(({ cluster }) => clusters.includes(cluster));
    const second = later.at(-1);
    if (first === undefined || second === undefined) return null;
    return {
      initialMembers: second.founders.map(({ node }) => node),
      first: clusters.flatMap((cluster, node) => (cluster === first.cluster ? [node] : [])),
    };
  }
}
