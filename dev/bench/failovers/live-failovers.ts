import { BalancedCluster } from '../../../extensions/live/testing/balanced-cluster.ts';
import { MODES } from '../../../extensions/live/testing/haproxy-files.ts';
import { measureFailovers } from '../../../extensions/live/testing/failover.ts';
import type { ProcessFault } from '../../../extensions/live/testing/failover.ts';
import { RecordedLoad } from '../../../extensions/live/testing/recorded-load.ts';
import { checkLinearizability, compareAndSetRegister } from '../../../sim/index.ts';
import { HAPROXY_LINES, RAFT } from './failover-settings.ts';
import { simulatedFailovers } from './simulated-failovers.ts';
import { summaryOf } from './wait-summary.ts';
import type { WaitSummary } from './wait-summary.ts';

/** The waits of real clients and the simulator's prediction, for one fault and one HAProxy mode. */
export interface FailoverSample {
  readonly fault: ProcessFault;
  readonly mode: (typeof MODES)[number];
  /** The number of times that the fault was injected into a real leader. */
  readonly times: number;
  readonly live: WaitSummary;
  readonly simulated: WaitSummary;
}

/** The keys of each fault's load. The two loads share none. */
const KEYS = { kill: [1, 2, 3], stop: [4, 5, 6] } as const;

/** The maximum pause between two faults, in addition to the cluster's recovery time, in milliseconds. */
const REST_MS = 1_000;

/**
 * Kills the leader of a real cluster under load `times` times, then suspends it equally often, and measures
 * the clients' waits.
 */
export async function failoverSamples(
  times: number,
  log: (what: string) => void,
): Promise<readonly FailoverSample[]> {
  const cluster = await BalancedCluster.start({ settings: RAFT, lines: HAPROXY_LINES });
  try {
    const samples: FailoverSample[] = [];
    for (const fault of ['kill', 'stop'] as const) {
      log(`${times} × ${fault}`);
      const load = new RecordedLoad(cluster, KEYS[fault]);
      const failovers = await measureFailovers(cluster, load, fault, times, REST_MS);
      await load.stop();
      const { verdict } = checkLinearizability(compareAndSetRegister, load.history);
      if (verdict !== 'linearizable') throw new Error(`the history of the clients is ${verdict}`);
      for (const mode of MODES) {
        const waits = failovers.flatMap(({ servedAfter }) =>
          [...servedAfter].flatMap(([client, wait]) => (client.startsWith(mode) ? [wait] : [])),
        );
        const simulated = summaryOf(simulatedFailovers(fault, mode));
        samples.push({ fault, mode, times, live: summaryOf(waits), simulated });
      }
    }
    return samples;
  } finally {
    await cluster.stop();
  }
}
