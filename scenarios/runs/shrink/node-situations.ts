import { mapNodes } from '../../../sim/index.ts';
import type { Fault, Micros, NodeRef, Stream } from '../../../sim/index.ts';
import { exactRange } from '../../input/configuration/defaults.ts';
import type { Scenario, ScenarioAction } from '../../input/file/scenario.ts';
import { memberName } from '../../nodes/raft-cluster/system.ts';
import { faultsOf } from './candidate.ts';
import type { FailingRun, RunSource } from './candidate.ts';
import { votersOf, withMembers } from './fewer-nodes.ts';
import { withoutTraffic } from './less-work.ts';
import { nodeFaultsOf } from './node-faults.ts';
import { firstElectionOf } from './small-runs.ts';

/** The max number of faults that hit the node. */
const MAX_FAULTS = 3;

/** The node that a drawn run is about. */
const NODE = memberName(0);

/**
 * Draws runs in which an operator may first change the role of one node, and a few overlapping faults then hit that node.
 * In a long run, these meet by chance, through symbols such as `@follower` and through states that come much later.
 */
export const nodeSituations: RunSource = (original, smallest) => {
  const { scenario } = original.candidate;
  const maxFaults = Math.min(MAX_FAULTS, faultsOf(smallest.candidate.scenario).length - 1);
  // Enough faults miss any objective, for another reason than the original run did.
  if (maxFaults < 2 || scenario.objectives !== undefined || nodeFaultsOf(scenario).length === 0) return null;
  return (stream) => {
    const source =
      nodeFaultsOf(smallest.candidate.scenario).length > 0 && stream.chance(0.5) ? smallest : original;
    return drawSituation(source, stream.int(2, maxFaults), stream);
  };
};

function drawSituation(
  { candidate: { scenario }, failure }: FailingRun,
  count: number,
  stream: Stream,
): Scenario {
  const lead = firstElectionOf(scenario);
  // A missed deadline needs faults that outlast it.
  const wait = failure.atMicros - (failure.since ?? failure.atMicros);
  const role = drawRole(scenario, lead, stream);
  const faults = nodeFaultsOf(scenario);
  const kinds = stream.shuffle([...new Set(faults.map(({ kind }) => kind))]);
  const actions = [...role];
  let at = role.length === 0 ? lead : lead + stream.int(0, Math.ceil(lead / 4));
  let end = at;
  for (let index = 0; index < count; index += 1) {
    const fault = stream.pick(faults.filter(({ kind }) => kind === kinds[index % kinds.length]));
    const own = 'for' in fault ? (fault.for ?? lead) : lead;
    const length = stream.pick([own, Math.ceil(own / 4), wait + lead]);
    const target = stream.chance(0.8) ? NODE : '@leader';
    actions.push({ at, fault: aimed(fault, target, length) });
    end = Math.max(end, at + Math.min(length, lead));
    at += stream.int(1, Math.max(1, Math.min(length, Math.ceil(lead / 2))));
  }
  const duration = end + wait + Math.ceil(lead / 2);
  const requests = (scenario.requests ?? []).filter((request) => request.at < duration);
  const drawn = { ...scenario, faults: actions, requests, duration: exactRange(duration) };
  const voters = [0, 1, 2].slice(0, votersOf(scenario));
  return withMembers(stream.chance(0.7) ? withoutTraffic(drawn) : drawn, voters);
}

/** Draws the request that gives the node a role which some node has got in the scenario, or none if it stays a voter. */
function drawRole({ faults = [] }: Scenario, at: Micros, stream: Stream): readonly ScenarioAction[] {
  const kinds = faults.flatMap((action) => {
    if (!('operator' in action)) return [];
    const { operator } = action;
    if (operator.kind === 'join') return operator.as === 'learner' ? (['demote'] as const) : [];
    return operator.kind === 'demote' || operator.kind === 'remove' ? [operator.kind] : [];
  });
  const kind = stream.pick([null, ...new Set(kinds)]);
  return kind === null ? [] : [{ at, operator: { kind, node: NODE }, by: 'operator' }];
}

function aimed(fault: Fault, node: NodeRef, length: Micros): Fault {
  const { when: _when, ...untriggered } = {
    when: undefined,
    ...(mapNodes(fault, { node: () => node }) ?? fault),
  };
  return { ...untriggered, for: length } as Fault;
}
