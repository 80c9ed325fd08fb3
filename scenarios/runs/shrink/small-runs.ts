import { isParticipant, mapNodes, nodesOfFault } from '../../../sim/index.ts';
import type { Fault, Micros, NodeRef, Stream, Violation } from '../../../sim/index.ts';
import { exactRange } from '../../input/configuration/defaults.ts';
import { DEFAULTS } from '../../input/file/defaults.ts';
import type { Scenario, ScenarioAction } from '../../input/file/scenario.ts';
import { memberName } from '../../nodes/raft-cluster/system.ts';
import { faultsOf } from './candidate.ts';
import type { FailingRun, RunSource } from './candidate.ts';
import { namesIn, sparesOf, votersOf, withMembers } from './fewer-nodes.ts';
import { withoutTraffic } from './less-work.ts';
import { withSetting } from '../../input/settings/paths.ts';

/** A small run has at most this many faults. */
const MAX_FAULTS = 2;

/** The values of `snapshotThreshold` that a small run can reach, in log entries. */
const LOW_THRESHOLDS = [1, 2, 4];

/** Draws runs with one or two faults of the original run or of the smallest one, on few nodes, and soon after the start. */
export const smallRuns: RunSource = (original, smallest) => {
  const maxFaults = Math.min(MAX_FAULTS, faultsOf(smallest.candidate.scenario).length - 1);
  return maxFaults < 0 ? null : (stream) => drawRun(stream.pick([original, smallest]), maxFaults, stream);
};

function drawRun(
  { candidate: { scenario }, failure }: FailingRun,
  maxFaults: number,
  stream: Stream,
): Scenario {
  const all = scenario.faults ?? [];
  const lead = firstElectionOf(scenario);
  const chosen = chooseActions(scenario, maxFaults, failure, stream);
  const actions = reschedule(
    chosen.map((action) => rescale(action, stream)),
    lead,
    stream,
  );
  const chaos = scenario.duration?.[1] ?? 0;
  // The failure may need as long after the last action as it did, or may only come after a fault has ended.
  const last = actions.at(-1)?.at ?? 0;
  const duration = lead + Math.max(last + chaos - (all.at(-1)?.at ?? 0), ...actions.map(endOf));
  const shift = last - (chosen.at(-1)?.at ?? 0);
  const requests = (scenario.requests ?? [])
    .map((request) => ({ ...request, at: request.at + shift }))
    .filter(({ at }) => at >= 0 && at < duration);
  const moved = {
    ...withEarlierSnapshots(scenario, stream),
    duration: exactRange(duration),
    faults: actions,
    requests,
  };
  return onFewNodes(stream.chance(0.3) ? withoutTraffic(moved) : moved, failure, stream);
}

/**
 * In half of the runs of a scenario that sets a snapshot threshold, lets members compact their whole log after a few entries.
 * If a failure needs a snapshot, most of its faults only serve to fill the log, and a small run never would.
 */
function withEarlierSnapshots(scenario: Scenario, stream: Stream): Scenario {
  const raft = scenario.cluster?.config?.raft;
  const lower = LOW_THRESHOLDS.filter((threshold) => threshold < (raft?.snapshotThreshold?.[0] ?? 0));
  if (lower.length === 0 || stream.chance(0.5)) return scenario;
  const compaction = { snapshotThreshold: exactRange(stream.pick(lower)), trailingLogs: exactRange(0) };
  return withSetting(scenario, ['cluster', 'config', 'raft'], { ...raft, ...compaction });
}

/**
 * Returns the time within which a new cluster usually has a leader, even after a split vote in the first
 * round.
 */
export function firstElectionOf({ cluster }: Scenario): Micros {
  const { heartbeatTimeout, electionTimeout } = cluster?.config?.raft ?? {};
  const { raft } = DEFAULTS;
  return (
    2 * ((heartbeatTimeout?.[0] ?? raft.heartbeatTimeout) + (electionTimeout?.[0] ?? raft.electionTimeout))
  );
}

/**
 * Chooses the few faults of a small run from those of the failing run, and in half of the cases some of its
 * operator actions too. They keep their order.
 */
function chooseActions(
  scenario: Scenario,
  maxFaults: number,
  failure: Violation,
  stream: Stream,
): readonly ScenarioAction[] {
  const all = scenario.faults ?? [];
  const faults = faultsOf(scenario);
  const operations = all.filter((action) => 'operator' in action);
  const chosen = new Set([
    ...chooseLikely(
      faults,
      stream.chance(0.1) ? 0 : stream.int(Math.min(1, maxFaults), maxFaults),
      failure,
      stream,
    ),
    ...chooseLikely(operations, stream.chance(0.5) ? 0 : stream.int(1, 3), failure, stream),
  ]);
  return all.filter((action) => chosen.has(action));
}

/** Chooses up to `count` actions. It prefers the late ones, and those that name a node of the violation. */
function chooseLikely(
  actions: readonly ScenarioAction[],
  count: number,
  failure: Violation,
  stream: Stream,
): readonly ScenarioAction[] {
  let left = actions.map((action, index) => {
    const isInvolved = namesIn(action).some((name) => isNamedBy(failure, name));
    return [action, Math.ceil((isInvolved ? 200 : 100) / (actions.length - index))] as const;
  });
  const chosen: ScenarioAction[] = [];
  while (chosen.length < count && left.length > 0) {
    const next = stream.weighted(left);
    chosen.push(next);
    left = left.filter(([action]) => action !== next);
  }
  return chosen;
}

function isNamedBy({ node, others }: Violation, name: NodeRef): boolean {
  return node === name || others.includes(name);
}

/**
 * Returns the action, with a shorter or longer duration in half of the runs. One long fault can replace
 * several that overlap.
 */
function rescale(action: ScenarioAction, stream: Stream): ScenarioAction {
  if (!('fault' in action) || !('for' in action.fault) || action.fault.for === undefined) return action;
  const factor = stream.weighted([
    [1, 3],
    [0.25, 1],
    [3, 2],
  ]);
  return { ...action, fault: { ...action.fault, for: Math.ceil(factor * action.fault.for) } };
}

/**
 * Moves the actions to the start of the run. Each follows its predecessor at the original distance, or at a
 * drawn time during or soon after it.
 */
function reschedule(
  actions: readonly ScenarioAction[],
  lead: Micros,
  stream: Stream,
): readonly ScenarioAction[] {
  const moved: ScenarioAction[] = [];
  for (const [index, action] of actions.entries()) {
    const before = moved.at(-1);
    if (before === undefined) {
      moved.push({ ...action, at: stream.int(Math.floor(lead / 2), lead) });
      continue;
    }
    const gap = action.at - (actions[index - 1]?.at ?? 0);
    const end = endOf(before);
    const soon = stream.int(0, Math.floor(lead / stream.pick([1, 2, 4, 8])));
    const drawn = stream.chance(0.4) ? stream.int(before.at, end) : end + soon;
    const keepsGap = before.at + gap <= end + lead && stream.chance(0.5);
    moved.push({ ...action, at: keepsGap ? before.at + gap : drawn });
  }
  return moved;
}

function endOf(action: ScenarioAction): Micros {
  const lasting = 'fault' in action ? action.fault : action.operator;
  return action.at + ('for' in lasting ? (lasting.for ?? 0) : 0);
}

/**
 * Keeps up to four voters, preferring those that the actions name, and the spares that a fault starts. Another seed elects
 * another leader, so half of the faults go to a role instead of their node.
 */
function onFewNodes(scenario: Scenario, failure: Violation, stream: Stream): Scenario {
  const voters = votersOf(scenario);
  const nodes = Array.from({ length: voters + sparesOf(scenario) }, (_, index) => index);
  const started = new Set(
    faultsOf(scenario).flatMap(({ fault }) => (fault.kind === 'start' ? [fault.node] : [])),
  );
  const spares = nodes.slice(voters).filter((node) => started.has(memberName(node)));
  const gone = new Set(
    nodes
      .slice(voters)
      .filter((node) => !spares.includes(node))
      .map(memberName),
  );
  const actions = (scenario.faults ?? []).map((action) =>
    'fault' in action ? { ...action, fault: retarget(action.fault, gone, stream) } : action,
  );
  const named = new Set(actions.flatMap(namesIn));
  const rank = (node: number): number =>
    (named.has(memberName(node)) ? 2 : 0) + (isNamedBy(failure, memberName(node)) ? 1 : 0);
  const ranked = stream.shuffle(nodes.slice(0, voters)).toSorted((a, b) => rank(b) - rank(a));
  const count = stream.weighted([
    [1, 1],
    [2, 3],
    [3, 4],
    // A majority of more than two voters can matter.
    [4, 1],
  ]);
  return withMembers({ ...scenario, faults: actions }, [...ranked.slice(0, count), ...spares]);
}

/**
 * Returns the fault, possibly retargeted at the leader or a follower. It is always retargeted if its node is
 * `gone`.
 */
function retarget(fault: Fault, gone: ReadonlySet<NodeRef>, stream: Stream): Fault {
  if (fault.kind === 'start') return fault;
  const [first, ...others] = nodesOfFault(fault);
  if (
    first === undefined ||
    isParticipant(first) ||
    others.length > 1 ||
    (!gone.has(first) && stream.chance(0.5))
  )
    return fault;
  const [role, other] = stream.shuffle(['@leader', '@follower']);
  return mapNodes(fault, { node: (ref) => (ref === first ? role : other) ?? ref }) ?? fault;
}
