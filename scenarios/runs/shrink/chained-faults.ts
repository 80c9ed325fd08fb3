import { ACTOR, MILLISECOND, mapNodes } from '../../../sim/index.ts';
import type { Fault, Micros, Stream, TimedFault } from '../../../sim/index.ts';
import { exactRange } from '../../input/configuration/defaults.ts';
import type { Scenario } from '../../input/file/scenario.ts';
import { faultsOf } from './candidate.ts';
import type { RunSource } from './candidate.ts';
import { votersOf, withMembers } from './fewer-nodes.ts';
import { withoutTraffic } from './less-work.ts';
import { nodeFaultsOf } from './node-faults.ts';
import { firstElectionOf } from './small-runs.ts';

/** The max number of faults in a chain. A run with more is hard to read. */
const MAX_CHAIN = 6;

/**
 * Draws runs that repeat one or two faults of the original run on successive leaders of three voters. A fragile failure
 * mostly needs several changes of leader in a row, which dozens of faults have caused by chance.
 */
export const chainedFaults: RunSource = ({ candidate: { scenario } }, smallest) => {
  // Enough faults on leaders miss any objective, for another reason than the original run did.
  if (faultsOf(smallest.candidate.scenario).length <= MAX_CHAIN || scenario.objectives !== undefined)
    return null;
  const pools = [scenario, smallest.candidate.scenario].map(nodeFaultsOf).filter(({ length }) => length > 0);
  return pools.length === 0 ? null : (stream) => drawChain(scenario, stream.pick(pools), stream);
};

function drawChain(scenario: Scenario, links: readonly Fault[], stream: Stream): Scenario {
  const election = Math.ceil(firstElectionOf(scenario) / 2);
  const repeated = [stream.pick(links), stream.pick(links)].slice(0, stream.int(1, 2));
  // A fault right after an election leaves the new leader with entries that nobody else has.
  const waits = stream.chance(0.7);
  const faults: TimedFault[] = [];
  let at: Micros = waits ? 0 : election;
  while (faults.length < MAX_CHAIN) {
    const length = stream.int(Math.ceil(election / 2), 2 * election);
    const fault = stream.pick(repeated);
    const moved = mapNodes(fault, { node: () => (waits ? ACTOR : '@leader') }) ?? fault;
    faults.push({
      at,
      ...(waits && { after: { state: 'elected' } }),
      fault: { ...moved, for: length } as TimedFault['fault'],
    });
    at += stream.int(Math.ceil(length / 2), length) + MILLISECOND;
  }
  const duration = at + 2 * election;
  const requests = (scenario.requests ?? []).filter((request) => request.at < duration);
  const chained = { ...scenario, faults, requests, duration: exactRange(duration) };
  const voters = [0, 1, 2].slice(0, votersOf(scenario));
  return withMembers(stream.chance(0.5) ? withoutTraffic(chained) : chained, voters);
}
