import type { LoadName } from '../benchmark-report.ts';
import { LOADS, LOAD_NODES, RUN } from '../cluster-load.ts';
import { cpuMillis, timeCluster } from '../stopwatch.ts';
import { timeEtcd } from './etcd-program.ts';
import type { PeerSpeed } from './etcd-program.ts';

/** The speeds that one round has measured under one load, per second of CPU time. */
export interface PeerRound {
  readonly etcd: PeerSpeed;
  /** Lockstep without properties. */
  readonly bare: PeerSpeed;
  /** Lockstep with all properties. */
  readonly checked: PeerSpeed;
}

/** All rounds of one load. */
export interface PeerSamples {
  readonly load: LoadName;
  readonly rounds: readonly PeerRound[];
}

/** The CPU time of one measurement, in milliseconds. */
const MILLIS = 400;

/** The number of unmeasured rounds in which V8 optimises Lockstep's code. */
const WARM_UP_ROUNDS = 2;

/**
 * Measures Lockstep and etcd-io/raft under each load. Their measurements alternate, so that a change in the
 * machine's speed affects both alike. The Go program must have been built.
 */
export function peerSamples(rounds: number, log: (what: string) => void): readonly PeerSamples[] {
  const samples = LOADS.map(({ name }) => ({ load: name, rounds: new Array<PeerRound>() }));
  for (let round = 1 - WARM_UP_ROUNDS; round <= rounds; round += 1) {
    log(round < 1 ? 'warm-up' : `round ${round} of ${rounds}`);
    for (const [position, { proposeEvery }] of LOADS.entries()) {
      const load = { nodes: LOAD_NODES, proposeEvery, duration: RUN };
      const bare = timeCluster({ ...load, checked: false }, MILLIS, cpuMillis);
      const etcd = timeEtcd(load, MILLIS);
      const checked = timeCluster({ ...load, checked: true }, MILLIS, cpuMillis);
      if (round >= 1) samples[position]?.rounds.push({ etcd, bare, checked });
    }
  }
  return samples;
}
