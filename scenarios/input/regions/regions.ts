import type { MicrosRange, NetworkProfile, NodeRef } from '../../../sim/index.ts';
import type { Scenario, ScenarioAction } from '../file/scenario.ts';
import { keysAt, withSetting } from '../settings/paths.ts';
import type { Regions } from './region-schemas.ts';

/** Returns the names of a network's regions, sorted. */
export function regionNames(network: { readonly regions?: Regions } | undefined): readonly string[] {
  return keysAt(network, ['regions']);
}

/** Returns the nodes that a name in a partition stands for: those of a region, or the one node with that name. */
export function nodesNamed(name: NodeRef, regions: Regions = {}): readonly NodeRef[] {
  return Object.hasOwn(regions, name) ? (regions[name] ?? []) : [name];
}

/** Replaces each region in a partition by those of its nodes that the run has. */
export function withRegionsResolved(
  action: ScenarioAction,
  regions: Regions | undefined,
  exists: (node: NodeRef) => boolean,
): ScenarioAction {
  if (regions === undefined || !('fault' in action) || action.fault.kind !== 'partition') return action;
  const groups = action.fault.groups.map((group) => {
    const nodes = group.flatMap((name) =>
      nodesNamed(name, regions).filter((node) => node === name || exists(node)),
    );
    // A side that has no node in this run keeps its names, so that the fault is reported as skipped.
    return nodes.length === 0 ? group : nodes;
  });
  return { ...action, fault: { ...action.fault, groups } };
}

/** Returns the scenario with the nodes of its regions renamed. A result of null removes the node. */
export function withRegionNodes(scenario: Scenario, nameOf: (node: NodeRef) => NodeRef | null): Scenario {
  const { network } = scenario;
  return regionNames(network).reduce(
    (each, name) =>
      withSetting(
        each,
        ['network', 'regions', name],
        nodesNamed(name, network?.regions).flatMap((node) => nameOf(node) ?? []),
      ),
    scenario,
  );
}

/**
 * Returns a network without regions, each of whose links can be as slow as the slowest working link of this one. The
 * time limits of properties are computed for it.
 */
export function slowestNetwork(network: NetworkProfile, workingLatency = 0): NetworkProfile {
  const { regions: _regions, distances = [], ...uniform } = network;
  const longest = Math.max(workingLatency, ...distances.map(({ latency }) => latency[1]));
  const widened = ([min, max]: MicrosRange): MicrosRange => [min, Math.max(max, longest)];
  const { latency, clientLatency } = uniform;
  return {
    ...uniform,
    latency: widened(latency),
    ...(clientLatency && { clientLatency: widened(clientLatency) }),
  };
}
