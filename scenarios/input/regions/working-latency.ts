import type { Micros } from '../../../sim/index.ts';
import type { Scenario } from '../file/scenario.ts';
import { DOCUMENTED_LATENCY, areTimeoutsSufficient, leadersAreSteady } from '../../properties/bounds.ts';
import type { ClusterContext } from '../../properties/cluster.ts';
import { isCalm } from '../../properties/status/slow-network.ts';
import { slowestNetwork } from './regions.ts';

/**
 * Returns the longest delay at which a slowed link still counts as working, or undefined if only the network's own
 * delays do. It is the longest delay among the file's `slow` faults for which the timeouts suffice, so that no property
 * becomes exempt. A fault that a seed draws is meant to disturb, and does not lengthen the limits of a whole run.
 */
export function workingLatencyOf(scenario: Scenario, context: ClusterContext): Micros | undefined {
  const stated = scenario.network?.workingLatency;
  // A shrunk scenario lists the faults that were drawn, and must keep the limits that it exceeded.
  if (stated !== undefined || scenario.shrunkWith !== undefined) return stated;
  const { profile, controller } = context;
  const withLatency = (latency: Micros): ClusterContext => ({
    ...context,
    profile: { ...profile, network: slowestNetwork(profile.network, latency) },
  });
  const usual = withLatency(0);
  const guarantees = [
    leadersAreSteady,
    (each: ClusterContext) => controller !== undefined && isCalm(each, controller),
  ].filter((holds) => holds(usual));
  return (scenario.faults ?? [])
    .flatMap((action) => ('fault' in action && action.fault.kind === 'slow' ? [action.fault.latency[1]] : []))
    .filter((latency) => latency > usual.profile.network.latency[1] && latency <= DOCUMENTED_LATENCY)
    .toSorted((a, b) => b - a)
    .find((latency) => [areTimeoutsSufficient, ...guarantees].every((holds) => holds(withLatency(latency))));
}
