import { objectivesOf, streams } from '../../../sim/index.ts';
import { drawFeatures } from '../generate/features/draw-features.ts';
import type { GeneratedRun } from '../generate/generated-run.ts';
import type { ScenarioAction, Scenario, ScenarioRequest } from '../../input/file/scenario.ts';
import { DEFAULTS } from '../../input/file/defaults.ts';
import { BALANCER, memberName } from '../../nodes/raft-cluster/system.ts';
import type { ClusterRequest } from '../../nodes/raft-cluster/system.ts';
import { withRegionNodes } from '../../input/regions/regions.ts';
import { clusterOf } from '../../system/prepare.ts';
import type { Candidate } from './candidate.ts';
import { frozenConfiguration, frozenPerNode } from './frozen-settings.ts';
import { optionalRange, omitUndefined, rangeUnlessDefault } from './settings.ts';
import { exactRange } from '../../input/configuration/defaults.ts';
import type { WorkloadSettings } from '../../input/file/section-schemas.ts';
import { actionOf } from '../../input/file/scenario.ts';

/**
 * Freezes a scenario: returns one that states every setting, fault and request that the seed generated, and
 * gives the same run with that seed. It checks only the given property, because a smaller run need not
 * satisfy the others, and must not end at one of them first.
 *
 * What cannot be listed item by item is still drawn from its own streams: the nodes' start times, the wrong
 * responses of discovery services, HTTP visits, and list requests.
 */
export function freezeScenario(file: Scenario, generated: GeneratedRun, property: string): Scenario {
  const { scenario } = drawFeatures(file, streams(generated.seed), generated);
  const { network, disk, clocks } = generated.profile;
  const { balancer } = generated;
  const frozen = omitUndefined<Scenario>({
    name: scenario.name,
    summary: scenario.summary,
    system: generated.controller === undefined ? undefined : 'controllers',
    upgradeFrom: generated.upgradeFrom,
    cluster: omitUndefined({
      nodes: exactRange(generated.voters),
      spares: rangeUnlessDefault(generated.spares, DEFAULTS.spares),
      preferredLeaders: rangeUnlessDefault(generated.controller?.preferredLeaders ?? 0, 0),
      starts: scenario.cluster?.starts,
      config: frozenConfiguration(generated),
      perNode: frozenPerNode(generated),
    }),
    network: omitUndefined({
      latency: network.latency,
      clientLatency: network.clientLatency,
      loss: rangeUnlessDefault(network.loss, 0),
      duplicate: rangeUnlessDefault(network.duplicate, 0),
      order: network.order === 'any' ? undefined : network.order,
      bandwidth: network.bandwidth,
      regions: network.regions,
      distances: network.distances,
      workingLatency: generated.workingLatency,
    }),
    disk: generated.controller === undefined ? disk : { groupCommit: false, ...disk },
    clocks: clocks.driftPpm === 0 ? undefined : { drift: exactRange(clocks.driftPpm) },
    workload: frozenWorkload(scenario, generated),
    balancer:
      balancer === undefined
        ? undefined
        : omitUndefined({
            inter: exactRange(balancer.inter),
            fall: exactRange(balancer.fall),
            rise: exactRange(balancer.rise),
            fastinter: optionalRange(balancer.fastinter),
            downinter: optionalRange(balancer.downinter),
            timeout: optionalRange(balancer.timeout),
            connectTimeout: optionalRange(balancer.connectTimeout),
            handshakes: balancer.handshakes === true,
            checkSsl: balancer.checkSsl,
            ssl: balancer.ssl,
            check: balancer.check,
            balance: balancer.draws === undefined ? balancer.balance : (`random(${balancer.draws})` as const),
            mode: balancer.mode,
            shutdownSessions: balancer.shutdownSessions,
            retries: balancer.retries,
            redispatch: balancer.redispatch,
          }),
    discovery: scenario.discovery,
    duration: exactRange(generated.span.chaos),
    recovery: generated.span.recovery,
    acceptance: generated.acceptance,
    faults: frozenActions(scenario, generated),
    requests: frozenRequests(generated),
    objectives: objectivesOf(generated.objectives, {}, [property]),
    properties: [property],
  });
  const nodes = new Set(clusterOf(generated).nodes.map(({ name }) => name));
  return withRegionNodes(frozen, (node) => (nodes.has(node) ? node : null));
}

/**
 * Returns a frozen scenario (see {@link freezeScenario}) in which the seed, the faults, the requests and the
 * duration are those of another run.
 */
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
  // In the recovery, each client automatically uses one key, so there must be enough keys.
  const keys = plan.requests.flatMap(({ body }) => {
    const request = body as ClusterRequest;
    return request.kind === 'operation' && 'key' in request ? [request.key] : [];
  });
  const highest = keys.slice(-4 * clients).reduce((key, other) => Math.max(key, other), 0);
  return omitUndefined({
    clients: exactRange(clients),
    rate: exactRange(0),
    keys: rangeUnlessDefault(highest + 1, DEFAULTS.keys),
    through,
    visits: scenario.workload?.visits,
    lists: scenario.workload?.lists,
    attemptTimeout: exactRange(attemptTimeout),
    backoff,
    // A stated timeout stays even if it is the default, because most seeds raise an omitted one.
    patience:
      scenario.workload?.patience === undefined
        ? rangeUnlessDefault(patience, DEFAULTS.patience)
        : exactRange(patience),
    queue: rangeUnlessDefault(maxQueue, DEFAULTS.queue),
  });
}

/**
 * Returns the plan's faults, and the operators' requests with their senders. Initial starts are omitted,
 * because `cluster` states them.
 */
function frozenActions(scenario: Scenario, { plan, voters }: GeneratedRun): readonly ScenarioAction[] {
  const off = new Set(
    scenario.cluster?.starts === undefined
      ? []
      : Array.from({ length: voters }, (_, index) => memberName(index)),
  );
  const faults = plan.faults.filter(({ fault }) => fault.kind !== 'start' || !off.delete(fault.node));
  const requests = plan.requests.flatMap(({ node, body, ...timing }): ScenarioAction[] => {
    const operator = actionOf(body as ClusterRequest);
    if (operator === undefined || node === BALANCER) return [];
    return [operator.kind === 'apiDown' ? { ...timing, operator } : { ...timing, operator, by: node }];
  });
  return [...faults, ...requests].toSorted((a, b) => a.at - b.at);
}

/** Returns the clients' requests before the recovery, whose requests are generated automatically. */
function frozenRequests({ plan, span }: GeneratedRun): readonly ScenarioRequest[] {
  return plan.requests.flatMap(({ node, body, ...timing }) => {
    const operation = body as ClusterRequest;
    const isOfKey = operation.kind === 'operation' && 'key' in operation;
    return isOfKey && timing.at < span.chaos ? [{ ...timing, client: node, operation }] : [];
  });
}
