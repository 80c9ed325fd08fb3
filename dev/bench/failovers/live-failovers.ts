import { BalancedCluster } from '../../../live/testing/balanced-cluster.ts';
import { MODES } from '../../../live/testing/haproxy-files.ts';
import { measureFailovers } from '../../../live/testing/failover.ts';
import type { ProcessFault } from '../../../live/testing/failover.ts';
import { RecordedLoad } from '../../../live/testing/recorded-load.ts';
import { checkLinearizability, compareAndSetRegister } from '../../../sim/index.ts';
import { HAPROXY_LINES, RAFT } from './failover-settings.ts';
import { simulatedFailovers } from './simulated-failovers.ts';
import { summaryOf } from './wait-summary.ts';
import type { WaitSummary } from './wait-summary.ts';

/** What real clients saw, and what the simulator predicts, for one fault and one mode of HAProxy. */
export interface FailoverSample {
  readonly fault: ProcessFault;
  readonly mode: (typeof MODES)[number];
  /** How often the fault struck real leaders. */
  readonly times: number;
  readonly live: WaitSummary;
  readonly simulated: WaitSummary;
}

/** Keys that each load has for itself. */
const KEYS = { kill: [1, 2, 3], stop: [4, 5, 6] } as const;

/** Between two faults there is up to this time, beyond what the cluster needs. */
const REST_MS = 1_000;

/** Kills real leaders under load so many times, then stops as many for a while. */
export async function failoverSamples(
  times: number,
  told: (what: string) => void,
): Promise<readonly FailoverSample[]> {
  const cluster = await BalancedCluster.start({ settings: RAFT, lines: HAPROXY_LINES });
  try {
    const samples: FailoverSample[] = [];
    for (const fault of ['kill', 'stop'] as const) {
      told(`${times} × ${fault}`);
      const load = new RecordedLoad(cluster, KEYS[fault]);
      const falls = await measureFailovers(cluster, load, fault, times, REST_MS);
      await load.stop();
      const { verdict } = checkLinearizability(compareAndSetRegister, load.history);
      if (verdict !== 'linearizable') throw new Error(`the history of the clients is ${verdict}`);
      for (const mode of MODES) {
        const waits = falls.flatMap(({ servedAfter }) =>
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
