import { withLastingLoss } from '../../runs/input/stated-network.ts';
import type { MicrosRange } from '../../primitives/plan/fault-plan.ts';
import type { WorldProfile } from '../../world/spec/system.ts';
import { rounderTimes } from '../../primitives/plan/simpler-number.ts';

/**
 * Yields simpler world profiles for shrinking: without loss, without duplicates, with FIFO links, without
 * clock drift, and with constant delays.
 */
export function* calmerProfiles(profile: WorldProfile): Generator<WorldProfile> {
  const { network, disk, clocks } = profile;
  for (const key of ['statementLatency', 'handlerLatency', 'maxOpenCalls'] as const) {
    const { [key]: removed, ...others } = profile;
    if (removed !== undefined) yield others;
  }
  if (network.loss > 0) yield { ...profile, network: { ...withLastingLoss(network), loss: 0 } };
  if (network.duplicate > 0) yield { ...profile, network: { ...network, duplicate: 0 } };
  if (network.order !== 'fifo') yield { ...profile, network: { ...network, order: 'fifo' } };
  if (clocks.driftPpm > 0) yield { ...profile, clocks: { driftPpm: 0 } };
  if (disk.latency[1] > 0) yield { ...profile, disk: { latency: [0, 0] } };
  for (const latency of steadier(network.latency)) yield { ...profile, network: { ...network, latency } };
  for (const latency of steadier(disk.latency)) yield { ...profile, disk: { ...disk, latency } };
}

function* steadier([min, max]: MicrosRange): Generator<MicrosRange> {
  if (min < max) {
    for (const delay of [min, max, Math.floor((min + max) / 2)]) yield [delay, delay];
    return;
  }
  for (const time of rounderTimes(max)) yield [time, time];
}
