import type { ClusterFamily, ClusterContext } from '../cluster.ts';
import { changeCoverage } from './changes.ts';
import { coverage } from './coverage.ts';
import { figureEight } from './figure-eight.ts';
import { discoveryCoverage } from './discovery.ts';
import { joinCoverage } from './joins.ts';
import { leaseCoverage } from './leases.ts';
import { snapshotCoverage } from './snapshots.ts';
import { transferCoverage } from './transfers.ts';

/**
 * Returns the coverage properties for any Raft cluster. They cannot be violated; they count situations that a
 * campaign should reach.
 */
export function raftCoverage(context: ClusterContext): readonly ClusterFamily[] {
  return [
    coverage(),
    figureEight(),
    snapshotCoverage(),
    transferCoverage(context),
    changeCoverage(),
    leaseCoverage(),
  ];
}

/** Returns the additional coverage properties for clusters of controllers. */
export function controllerCoverage(): readonly ClusterFamily[] {
  return [joinCoverage(), discoveryCoverage()];
}
