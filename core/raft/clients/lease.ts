import type { Micros } from '../../process/process.ts';
import type { RaftOptions } from '../types/options.ts';

/**
 * Returns the duration of a leader's lease on its own clock. The lease starts when the leader *sent* the
 * messages that a quorum acknowledged.
 *
 * The duration is `min(leaderLeaseTimeout, guard × (1 − ρ) / (1 + ρ))`, where ρ is the maximum clock drift
 * and the guard is the time for which a voter refuses votes. A guard of `heartbeatTimeout` on a clock that is
 * fast by ρ ends after `heartbeatTimeout / (1 + ρ)` of true time, and the leader's clock may be slow by ρ
 * (dissertation, 6.4.1). Clocks have microsecond resolution, so a voter may record the contact up to 1 µs
 * early. The guard therefore counts as 1 µs shorter.
 */
export function leaseDuration(options: RaftOptions): Micros {
  const guard = Math.floor(
    ((options.heartbeatTimeout - 1) * (1_000_000 - options.clockDriftPpm)) /
      (1_000_000 + options.clockDriftPpm),
  );
  return Math.min(options.leaderLeaseTimeout, guard);
}
