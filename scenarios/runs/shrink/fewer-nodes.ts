import { mapNodes, nodesOfFault } from '../../../sim/index.ts';
import type { NodeRef, Violation } from '../../../sim/index.ts';
import type { ScenarioAction, Scenario } from '../../input/file/scenario.ts';
import { memberName } from '../../nodes/raft-cluster/system.ts';
import type { OperatorAction } from '../../nodes/raft-cluster/operator-action.ts';
import { withRegionNodes } from '../../input/regions/regions.ts';
import { tryScenarios } from './candidate.ts';
import type { RunPass } from './candidate.ts';
import { withSetting } from '../../input/settings/paths.ts';
import { nodesOfAction } from '../../input/file/scenario.ts';
import { exactRange } from '../../input/configuration/defaults.ts';

/**
 * A pass that removes members. It first tries keeping as few of the most relevant ones as possible, and then
 * removing each in turn. The rest are renumbered, and actions that name a removed node are dropped.
 */
export const fewerNodes: RunPass = tryScenarios(function* ({ candidate: { scenario }, failure }) {
  const voters = votersOf(scenario);
  const all = voters + sparesOf(scenario);
  if (all < 2) return;
  const order = byWeight(scenario, failure, all);
  for (let count = 1; count < all - 1; count++) yield withMembers(scenario, order.slice(0, count));
  for (const gone of order.toReversed()) {
    yield withMembers(
      scenario,
      order.filter((node) => node !== gone),
    );
  }
});

/**
 * Returns the number of initial voters of a frozen scenario, which states every generated setting explicitly.
 */
export function votersOf({ cluster }: Scenario): number {
  return cluster?.nodes?.[0] ?? 1;
}

/** Returns the number of spares of a frozen scenario, which states every generated setting explicitly. */
export function sparesOf({ cluster }: Scenario): number {
  return cluster?.spares?.[0] ?? 0;
}

/**
 * Sorts the members by relevance: first those that the violation names, then those that faults name most
 * often.
 */
function byWeight(scenario: Scenario, { node, others }: Violation, count: number): readonly number[] {
  const weights = Array.from({ length: count }, (_, index) => {
    const name = memberName(index);
    const named = (scenario.faults ?? []).filter((action) => namesIn(action).includes(name)).length;
    return { index, weight: named + (node === name ? 2000 : 0) + (others.includes(name) ? 1000 : 0) };
  });
  return weights.toSorted((a, b) => b.weight - a.weight || a.index - b.index).map(({ index }) => index);
}

/** Returns the nodes and roles that an action names. */
export function namesIn(action: ScenarioAction): readonly NodeRef[] {
  return 'fault' in action ? nodesOfFault(action.fault) : nodesOfAction(action.operator);
}

/** Returns the scenario with only the `kept` members, renumbered in their original order. */
export function withMembers(scenario: Scenario, kept: readonly number[]): Scenario {
  const left = kept.toSorted((a, b) => a - b);
  return renumbered(scenario, left, left.filter((node) => node < votersOf(scenario)).length);
}

/**
 * Returns a frozen scenario with more voters, which no action names. Returns null if it has that many already, or if
 * the new ones would be in none of its regions.
 */
export function withVoters(scenario: Scenario, voters: number): Scenario | null {
  const added = voters - votersOf(scenario);
  if (added <= 0 || scenario.network?.regions !== undefined) return null;
  const members = Array.from({ length: votersOf(scenario) + sparesOf(scenario) }, (_, node) => node);
  const fresh = Array.from({ length: added }, (_, index) => members.length + index);
  const larger = renumbered(scenario, members.toSpliced(votersOf(scenario), 0, ...fresh), voters);
  const expected = scenario.cluster?.config?.discovery?.bootstrapExpect?.[0] ?? 0;
  if (expected === 0) return larger;
  return withSetting(
    larger,
    ['cluster', 'config', 'discovery', 'bootstrapExpect'],
    exactRange(expected + added),
  );
}

/** Returns a frozen scenario in which the spares with these names are voters from the start. */
export function withSparesAsVoters(scenario: Scenario, names: readonly NodeRef[]): Scenario {
  const members = Array.from({ length: votersOf(scenario) + sparesOf(scenario) }, (_, node) => node);
  const voters = members.filter((node) => node < votersOf(scenario) || names.includes(memberName(node)));
  return renumbered(scenario, [...new Set([...voters, ...members])], voters.length);
}

/** Returns the scenario with the members `left`, numbered in that order. The first `voters` of them are voters. */
function renumbered(scenario: Scenario, left: readonly number[], voters: number): Scenario {
  const renamed = new Map(left.map((node, at) => [memberName(node), memberName(at)]));
  const nameOf = (ref: NodeRef): NodeRef | null =>
    ref.startsWith('ctrl') ? (renamed.get(ref) ?? null) : ref;
  const cluster = {
    ...scenario.cluster,
    nodes: exactRange(voters),
    spares: exactRange(left.length - voters),
  };
  let fewer: Scenario = {
    ...withRegionNodes(scenario, nameOf),
    cluster,
    faults: (scenario.faults ?? []).flatMap((action) => actionAmong(action, nameOf)),
  };
  const { perNode, preferredLeaders, config } = cluster;
  if (perNode !== undefined) {
    const table = left.flatMap((node) => {
      const own = perNode[memberName(node)];
      return own === undefined ? [] : [[nameOf(memberName(node)) ?? '', own] as const];
    });
    fewer = withSetting(
      fewer,
      ['cluster', 'perNode'],
      table.length === 0 ? undefined : Object.fromEntries(table),
    );
  }
  if (cluster.spares[0] === 0) fewer = withSetting(fewer, ['cluster', 'spares'], undefined);
  if (preferredLeaders !== undefined && preferredLeaders[0] > voters) {
    fewer = withSetting(fewer, ['cluster', 'preferredLeaders'], exactRange(voters));
  }
  const bootstrapExpect = config?.discovery?.bootstrapExpect?.[0] ?? 0;
  if (bootstrapExpect > voters) {
    fewer = withSetting(fewer, ['cluster', 'config', 'discovery', 'bootstrapExpect'], exactRange(voters));
  }
  return fewer;
}

/**
 * Returns the action with its nodes renamed, or an empty list if it is meaningless without the removed ones.
 */
function actionAmong(action: ScenarioAction, nameOf: (ref: NodeRef) => NodeRef | null): ScenarioAction[] {
  if ('fault' in action) {
    const fault = mapNodes(action.fault, { node: nameOf });
    return fault === null ? [] : [{ ...action, fault }];
  }
  const operator = requestAmong(action.operator, nameOf);
  return operator === null ? [] : [{ ...action, operator }];
}

function requestAmong(
  action: OperatorAction,
  nameOf: (ref: NodeRef) => NodeRef | null,
): OperatorAction | null {
  const via = 'via' in action && action.via !== undefined ? nameOf(action.via) : undefined;
  if (via === null) return null;
  const routed = via === undefined ? action : { ...action, via };
  if (routed.kind === 'transfer') {
    const to = routed.to === undefined ? undefined : nameOf(routed.to);
    return to === null ? null : to === undefined ? routed : { ...routed, to };
  }
  const node = nameOf(routed.node);
  return node === null ? null : { ...routed, node };
}
