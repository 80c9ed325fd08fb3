import { defineExcuse } from '../../../sim/index.ts';
import type { OpenExemption } from '../../../sim/index.ts';
import type { ClusterMonitor, Reporter, View } from '../cluster.ts';
import { clusterDataOf } from '../observer/inspection.ts';
import { balancerNode } from '../tracking/balancer-of.ts';

/**
 * An operator has bootstrapped a second cluster in the balancer's pool. Each response is still checked against its own
 * cluster, but the balancer sees two leaders, and its clients see two sets of data.
 */
export const TWO_CLUSTERS = defineExcuse({
  effect: 'exempt',
  cause: 'while two clusters answered one balancer',
});

/** Returns a monitor that records each period in which nodes of two clusters pass the balancer's health checks. */
export function watchSharedBalancer(view: View, report: Reporter): ClusterMonitor {
  const balancer = balancerNode(view);
  /** The cluster of each running node whose last response to the balancer had status 200. */
  const passing = new Map<number, number>();
  let exemption: OpenExemption | undefined;

  function update(node: number, cluster?: number): void {
    if (cluster === undefined) passing.delete(node);
    else passing.set(node, cluster);
    if (new Set(passing.values()).size > 1) {
      const nodes = [...passing.keys()];
      exemption ??= report.beginExemption?.('endpoint-exact', TWO_CLUSTERS, {
        nodes,
        seen: `${nodes.map((each) => view.name(each)).join(' and ')} pass the health check`,
        obligation: 'each response is right for its own cluster',
      });
    } else {
      exemption?.end();
      exemption = undefined;
    }
  }

  return {
    onRespond(node, _id, body, origin) {
      if (origin === balancer && body.kind === 'http-response')
        update(node, body.status === 200 ? clusterDataOf(view, node)?.cluster : undefined);
    },
    onStop: (node) => update(node),
  };
}
