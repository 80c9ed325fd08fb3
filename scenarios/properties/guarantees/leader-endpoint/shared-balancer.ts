import { defineExcuse } from '../../../../sim/index.ts';
import type { ClusterMonitor, Reporter, View } from '../../cluster.ts';
import { clusterDataOf } from '../../observer/inspection.ts';

/**
 * An operator has bootstrapped a second cluster in the balancer's pool. Each response is still checked against its own
 * cluster, but the balancer sees two leaders, and its clients see two sets of data.
 */
export const TWO_CLUSTERS = defineExcuse({
  effect: 'exempt',
  cause: 'while two clusters answered one balancer',
});

/** Returns a monitor that counts the health checks that pass while a node of another cluster passes them too. */
export function watchSharedBalancer(view: View, report: Reporter, balancer: number): ClusterMonitor {
  /** The cluster of each running node whose last response to the balancer had status 200. */
  const passing = new Map<number, number>();
  return {
    onRespond(node, _id, body, origin) {
      if (origin !== balancer || body.kind !== 'http-response') return;
      const cluster = body.status === 200 ? clusterDataOf(view, node)?.cluster : undefined;
      passing.delete(node);
      if (cluster === undefined) return;
      passing.set(node, cluster);
      if (new Set(passing.values()).size > 1) report.excuse?.('endpoint-exact', TWO_CLUSTERS);
    },
    onStop: (node) => void passing.delete(node),
  };
}
