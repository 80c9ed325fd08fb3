import { setTimeout as sleep } from 'node:timers/promises';
import type { BalancedCluster } from './balanced-cluster.ts';
import type { RecordedLoad } from './recorded-load.ts';

/** The measurements of one failover. Times are in milliseconds after the fault. */
export interface Failover {
  readonly from: string;
  readonly to: string;
  /** The time at which the new leader first returned 200 at the leader endpoint. */
  readonly leadsAfter: number;
  /**
   * For each client behind HAProxy, the time of its first successful response to a request sent after the
   * fault.
   */
  readonly servedAfter: ReadonlyMap<string, number>;
}

/**
 * A fault of a controller's process. With `kill`, the process exits and its machine refuses connections. With
 * `stop`, it is suspended for a while (SIGSTOP).
 */
export type ProcessFault = 'kill' | 'stop';

/** Injects a fault into the leader, and waits until another leader serves all clients. */
export async function measureFailover(
  cluster: BalancedCluster,
  load: RecordedLoad,
  inject: (leader: string) => unknown,
): Promise<Failover> {
  await cluster.waitUntilHealthy();
  const from = await cluster.leader();
  const at = performance.now();
  const led = cluster.leader(from).then((to) => ({ to, leadsAfter: performance.now() - at }));
  await inject(from);
  const [next, servedAfter] = await Promise.all([led, load.servedAfter(at)]);
  return { from, ...next, servedAfter };
}

/**
 * Measures `times` failovers, each after the previous leader has returned. Each fault is delayed by a random
 * time of up to `restMs`, so that it can fall anywhere between two health checks of HAProxy.
 */
export async function measureFailovers(
  cluster: BalancedCluster,
  load: RecordedLoad,
  fault: ProcessFault,
  times: number,
  restMs = 0,
): Promise<readonly Failover[]> {
  const failovers: Failover[] = [];
  while (failovers.length < times) {
    await sleep(Math.random() * restMs);
    const failover = await measureFailover(cluster, load, (leader) =>
      fault === 'kill' ? cluster.kill(leader) : cluster.pause(leader),
    );
    if (fault === 'kill') cluster.run(failover.from);
    else cluster.resume(failover.from);
    failovers.push(failover);
  }
  await cluster.waitUntilHealthy();
  return failovers;
}
