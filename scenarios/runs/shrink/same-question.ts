import { toPortable } from '../../../sim/primitives/values/portable-json.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import type { Candidate } from './candidate.ts';

/**
 * Whether a candidate has the members and settings of the original run. An objective asks whether these are good
 * enough, so it means nothing that a smaller cluster or another timeout misses it too.
 */
export function asksSameQuestion(
  { scenario: candidate }: Candidate,
  { scenario: original }: Candidate,
): boolean {
  const hasClients = candidate.workload?.clients?.[1] !== 0;
  const settingsOf = ({
    cluster,
    network,
    disk,
    clocks,
    balancer,
    discovery,
    workload = {},
  }: Scenario): string => {
    const { through, attemptTimeout, backoff, patience, queue } = workload;
    const ofClients = hasClients ? [through, attemptTimeout, backoff, patience, queue] : [];
    return JSON.stringify(toPortable([cluster, network, disk, clocks, balancer, discovery, ...ofClients]));
  };
  return settingsOf(candidate) === settingsOf(original);
}
