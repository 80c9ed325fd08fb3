import { setTimeout as sleep } from 'node:timers/promises';
import type { BalancedCluster } from './balanced-cluster.ts';
import type { RecordedLoad } from './recorded-load.ts';

/** The measurements of one failover. Times are in milliseconds after the fault. */
export interface LeaderFall {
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
export async function leaderFall(
  cluster: BalancedCluster,
  load: RecordedLoad,
  strike: (leader: string) => unknown,
): Promise<LeaderFall> {
  await cluster.complete();
  const from = await cluster.leader();
  const at = performance.now();
  const led = cluster.leader(from).then((to) => ({ to, leadsAfter: performance.now() - at }));
  await strike(from);
  const [next, servedAfter] = await Promise.all([led, load.servedAfter(at)]);
  return { from, ...next, servedAfter };
}

/**
 * Measures `times` failovers, each after the previous leader has returned. Each fault is delayed by a random
 * time of up to `restMs`, so that it can fall anywhere between two health checks of HAProxy.
 */
export async function leaderFalls(
  cluster: BalancedCluster,
  load: RecordedLoad,
  fault: ProcessFault,
  times: number,
  restMs = 0,
): Promise<readonly LeaderFall[]> {
  const falls: LeaderFall[] = [];
  while (falls.length < times) {
    await sleep(Math.random() * restMs);
    const fall = await leaderFall(cluster, load, (leader) =>
      fault === 'kill' ? cluster.kill(leader) : cluster.pause(leader),
    );
    if (fault === 'kill') cluster.run(fall.from);
    else cluster.resume(fall.from);
    falls.push(fall);
  }
  await cluster.complete();
  return falls;
}
