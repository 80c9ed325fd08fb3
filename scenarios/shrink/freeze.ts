import { objectivesOf } from '../../sim/index.ts';
import type { GeneratedRun } from '../generate/generated-run.ts';
import type { ScenarioAction, Scenario, ScenarioRequest } from '../file/scenario.ts';
import { DEFAULTS } from '../file/defaults.ts';
import { BALANCER, memberName } from '../raft-cluster/system.ts';
import type { ClusterRequest } from '../raft-cluster/system.ts';
import type { Candidate } from './candidate.ts';
import { frozenConfiguration, frozenPerNode } from './frozen-settings.ts';
import { aloneIfAny, stated, unless } from './settings.ts';
import { exactRange } from '../configuration/defaults.ts';
import type { WorkloadSettings } from '../file/section-shapes.ts';
import { actionOf } from '../file/scenario.ts';

/**
 * A scenario in which everything stands that a seed generates from another: settings, faults and requests, one by one. With
 * the same seed it gives the same run. It is held to one property: the run goes on where another one would have been found
 * violated first, and a smaller run need not keep all others.
 *
 * What cannot be written down one by one is still drawn, from streams of its own: when nodes are powered on, the lies of
 * services, the requests of strangers.
 */
export function frozen(scenario: Scenario, generated: GeneratedRun, property: string): Scenario {
  const { network, disk, clocks } = generated.profile;
  const { balancer } = generated;
  return stated<Scenario>({
    name: scenario.name,
    summary: scenario.summary,
    system: generated.controller === undefined ? undefined : 'controllers',
    cluster: stated({
      nodes: exactRange(generated.voters),
      spares: unless(generated.spares, DEFAULTS.spares),
      preferredLeaders: unless(generated.controller?.preferredLeaders ?? 0, 0),
      starts: scenario.cluster?.starts,
      config: frozenConfiguration(generated),
      perNode: frozenPerNode(generated),
    }),
    network: stated({
      latency: network.latency,
      clientLatency: network.clientLatency,
      loss: unless(network.loss, 0),
      duplicate: unless(network.duplicate, 0),
      order: network.order === 'any' ? undefined : network.order,
      bandwidth: network.bandwidth,
    }),
    disk: { latency: disk.latency },
    clocks: clocks.driftPpm === 0 ? undefined : { drift: exactRange(clocks.driftPpm) },
    workload: frozenWorkload(scenario, generated),
    balancer:
      balancer === undefined
        ? undefined
        : stated({
            inter: exactRange(balancer.inter),
            fall: exactRange(balancer.fall),
            rise: exactRange(balancer.rise),
            fastinter: aloneIfAny(balancer.fastinter),
            downinter: aloneIfAny(balancer.downinter),
            timeout: aloneIfAny(balancer.timeout),
            connectTimeout: aloneIfAny(balancer.connectTimeout),
            check: balancer.check,
            balance: balancer.draws === undefined ? balancer.balance : (`random(${balancer.draws})` as const),
            mode: balancer.mode,
            shutdownSessions: balancer.shutdownSessions,
          }),
    discovery: scenario.discovery,
    duration: exactRange(generated.span.chaos),
    recovery: generated.span.recovery,
    faults: frozenActions(scenario, generated),
    requests: frozenRequests(generated),
    objectives: objectivesOf(generated.objectives, {}, [property]),
    properties: [property],
  });
}

/** A frozen scenario with the seed, the plan and the span of another run. */
export function withPlanOf({ scenario }: Candidate, generated: GeneratedRun): Candidate {
  const { seed, span } = generated;
  const plan = { faults: frozenActions(scenario, generated), requests: frozenRequests(generated) };
  return {
    scenario: { ...scenario, ...plan, duration: exactRange(span.chaos), recovery: span.recovery },
    seed,
  };
}

function frozenWorkload(
  scenario: Scenario,
  { clients, clientSettings, through, plan }: GeneratedRun,
): WorkloadSettings {
  const { attemptTimeout, backoff, patience, maxQueue } = clientSettings;
  // In the recovery clients ask of their own accord, for a key each, as long as there are keys.
  const asked = plan.requests.flatMap(({ body }) => {
    const request = body as ClusterRequest;
    return request.kind === 'operation' && 'key' in request ? [request.key] : [];
  });
  const highest = asked.slice(-4 * clients).reduce((key, other) => Math.max(key, other), 0);
  return stated({
    clients: exactRange(clients),
    rate: exactRange(0),
    keys: unless(highest + 1, DEFAULTS.keys),
    through,
    visits: scenario.workload?.visits,
    attemptTimeout: exactRange(attemptTimeout),
    backoff,
    patience: unless(patience, DEFAULTS.patience),
    queue: unless(maxQueue, DEFAULTS.queue),
  });
}

/** The plan's faults, and operators' requests with their clients; `cluster` says when nodes are powered on. */
function frozenActions(scenario: Scenario, { plan, voters }: GeneratedRun): readonly ScenarioAction[] {
  const off = new Set(
    scenario.cluster?.starts === undefined
      ? []
      : Array.from({ length: voters }, (_, index) => memberName(index)),
  );
  const faults = plan.faults.filter(({ fault }) => fault.kind !== 'start' || !off.delete(fault.node));
  const asked = plan.requests.flatMap(({ at, node, body }): ScenarioAction[] => {
    const operator = actionOf(body as ClusterRequest);
    if (operator === undefined || node === BALANCER) return [];
    return [operator.kind === 'apiDown' ? { at, operator } : { at, operator, by: node }];
  });
  return [...faults, ...asked].toSorted((a, b) => a.at - b.at);
}

/** What clients ask for before the recovery, in which they ask by themselves. */
function frozenRequests({ plan, span }: GeneratedRun): readonly ScenarioRequest[] {
  return plan.requests.flatMap(({ at, node, body }) => {
    const operation = body as ClusterRequest;
    const isOfKey = operation.kind === 'operation' && 'key' in operation;
    return isOfKey && at < span.chaos ? [{ at, client: node, operation }] : [];
  });
}
