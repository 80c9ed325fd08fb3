import { setTimeout as sleep } from 'node:timers/promises';
import type { BalancedCluster } from '../../../../extensions/live/testing/balanced-cluster.ts';
import type { BalancerMode } from '../../../../extensions/live/testing/haproxy-files.ts';
import { WARM_UP, gapsOf } from './experiments.ts';
import type { Experiment, Wait } from './experiments.ts';

/** The time between a response and a client's next attempt, in milliseconds. */
const PAUSE_MS = 75;

/** Injects the faults into a real cluster, and returns the gaps of one writing client for each of HAProxy's modes. */
export async function realGaps(
  cluster: BalancedCluster,
  experiment: Experiment,
  faults: number,
): Promise<Readonly<Record<BalancerMode, readonly number[]>>> {
  const start = performance.now();
  const now = (): number => (performance.now() - start) / 1000;
  const ended = new AbortController();
  const client = async (mode: BalancerMode): Promise<readonly Wait[]> => {
    const connection = cluster.connect(mode, 1000 * experiment.attemptTimeout);
    const waits: Wait[] = [];
    for (let [from, attempts] = [now(), 1]; !ended.signal.aborted; attempts += 1) {
      const { status } = await connection.send('PUT', '/store/1', '1');
      if (status === 200) waits.push({ from, until: now(), attempts });
      await sleep(PAUSE_MS);
      if (status === 200) [from, attempts] = [now(), 0];
    }
    connection.close();
    return waits;
  };
  const operator = async (): Promise<readonly number[]> => {
    const times: number[] = [];
    await sleep(1000 * WARM_UP);
    while (times.length < faults) {
      const leader = await cluster.leader();
      times.push(now());
      await inject(cluster, leader, experiment);
      await cluster.waitUntilHealthy();
      await sleep(1000 * experiment.rest);
    }
    return [...times, now()];
  };
  const [tcp, http, times] = await Promise.all([
    client('tcp'),
    client('http'),
    operator().finally(() => ended.abort()),
  ]);
  return { tcp: gapsOf(tcp, times), http: gapsOf(http, times) };
}

async function inject(cluster: BalancedCluster, leader: string, { fault, lasts }: Experiment): Promise<void> {
  if (fault === 'handover') return cluster.handOver(leader);
  if (fault === 'kill') await cluster.kill(leader);
  else cluster.pause(leader);
  await sleep(1000 * lasts);
  if (fault === 'kill') cluster.run(leader);
  else cluster.resume(leader);
}
