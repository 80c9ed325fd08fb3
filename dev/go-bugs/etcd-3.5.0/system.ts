import { goProgram } from 'lockstep';
import type { DefinedSystem } from 'lockstep';
import { etcd } from '../../../examples/etcd/system.ts';

/** The names that the example's settings have in this version. */
const SETTINGS = {
  SnapshotCatchUpEntries: 3,
  'experimental-compaction-batch-limit': 10,
  'experimental-watch-progress-notify-interval': 2e9,
};

/** The example on etcd, with version 3.5.0. */
export function oldEtcd(size: number): DefinedSystem {
  return etcd({ server: (options) => goProgram('.', options), size, settings: SETTINGS });
}

export default oldEtcd(3);
