import type { MicrosRange } from '../../primitives/plan/fault-plan.ts';
import type { NetworkProfile } from '../spec/system.ts';

/** One end of a link. */
interface End {
  readonly name: string;
  readonly member: boolean;
}

/** Returns the latency of a link between two hosts in the absence of faults. */
export function usualLatency(network: NetworkProfile, from: End, to: End): MicrosRange {
  const { latency, clientLatency = latency, regions = {}, distances = [] } = network;
  const distance = distances.findLast(({ between }) => {
    const [one, other] = [from, to].map(({ name }) =>
      between.find((region) => regions[region]?.includes(name)),
    );
    return one !== undefined && other !== undefined && one !== other;
  });
  return distance?.latency ?? (from.member && to.member ? latency : clientLatency);
}
