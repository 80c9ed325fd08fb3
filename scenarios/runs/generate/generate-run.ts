import { ifDefined } from '../../../sim/format/yaml/if-defined.ts';
import { SECOND, nodesOfFault, streams as streamsOf } from '../../../sim/index.ts';
import type {
  FaultPlan,
  Micros,
  NodeRef,
  RunSpan,
  SkippedItem,
  Stream,
  Streams,
  TimedFault,
  TimedRequest,
} from '../../../sim/index.ts';
import { deploymentOf } from '../../../sim/system/generate/generate-deployment.ts';
import type { BalancerSettings } from '../../nodes/balancer/balancer-settings.ts';
import { handshakesOf } from '../../nodes/balancer/handshakes.ts';
import { DEFAULTS } from '../../input/file/defaults.ts';
import { changesVersion, nodesOfAction } from '../../input/file/scenario.ts';
import type { Scenario, ScenarioAction } from '../../input/file/scenario.ts';
import { isLivenessChecked } from '../../properties/bounds.ts';
import { enabledBy } from '../../system/known-properties.ts';
import { OUTSIDERS } from '../../nodes/raft-cluster/outsiders.ts';
import { BALANCER, OPERATOR, clientName, memberName } from '../../nodes/raft-cluster/system.ts';
import { slowestNetwork, withRegionsResolved } from '../../input/regions/regions.ts';
import { workingLatencyOf } from '../../input/regions/working-latency.ts';
import { generateRecovery, generateRoutine } from './ending.ts';
import { generateBalancer, withPassingChecks } from './balancer-settings.ts';
import { generateChaosActions } from './chaos-actions.ts';
import { defaultQueue, generateWorkload, simultaneousWrites } from './client-workload.ts';
import { generateSize } from './cluster-size.ts';
import type { ClusterSize } from './cluster-size.ts';
import { generateController, generateSystem } from './controller-settings.ts';
import { generateDiscovery } from './discovery-services.ts';
import { generateEpisodes } from './episodes.ts';
import { drawFeatures, featureLabels } from './features/draw-features.ts';
import type { ClientSettings, GeneratedRun, Overrides } from './generated-run.ts';
import { generatePeriods } from './periods.ts';
import { generateQueries } from './queries.ts';
import { generateRaftOptions } from './raft-options.ts';
import { generateTiming, generatesTimeouts } from './raft-timing.ts';
import type { Timing } from './raft-timing.ts';
import { drawMultiple, intIn } from './random-values.ts';
import { generateNodeSettings } from './settings-per-node.ts';
import { generateSituation, inSituation } from './situations.ts';
import { generateSettings } from './table-settings.ts';
import { generateProfile, generateShare } from './world-profile.ts';

/** The minimum timeout of a client's attempt, even on a network without delay. */
const MIN_ATTEMPT: Micros = SECOND / 10;

/**
 * Generates everything in a scenario that the seed decides. Each concern has its own random streams, so that,
 * for example, a different client rate does not move any fault.
 */
export function generateRun(file: Scenario, seed: number | string, overrides: Overrides = {}): GeneratedRun {
  const streams = streamsOf(seed);
  const situation = generateSituation(file, streams, overrides);
  const situated = inSituation(file, situation);
  const size = generateSize(situated, streams, overrides);
  const features = drawFeatures(situated, streams, size, overrides.duration);
  const { scenario } = features;
  const system = generateSystem(scenario, streams);
  const local = generateTiming(scenario, streams, size.voters + size.spares, system);
  const loss = generateShare(scenario, 'loss', streams.stream('draw/loss'));
  const { options } = generateSettings(scenario, streams, system, {
    drawn: { options: generateRaftOptions(scenario, streams, local, loss) },
  });
  const profile = generateProfile(scenario, streams, local, {
    loss,
    driftBound: options.clockDriftPpm,
    hasControllers: system === 'controllers',
  });
  const perNode = generateNodeSettings(scenario, streams, size.voters + size.spares);
  const controller = system === 'raft' ? undefined : generateController(scenario, streams, options, size);
  const workingLatency = workingLatencyOf(scenario, {
    options,
    profile,
    ...ifDefined('controller', controller),
  });
  const network = slowestNetwork(profile.network);
  const timing = { ...local, latency: network.latency };
  const drawnBalancer = generateBalancer(scenario, streams);
  // No cluster could serve the clients of a balancer that marks every server down, so a feature must not add one.
  const balancer =
    drawnBalancer !== undefined && file.balancer === undefined && scenario.workload?.through === 'balancer'
      ? withPassingChecks(drawnBalancer, 2 * network.latency[1])
      : drawnBalancer;
  const { warnAfter } = (controller ?? DEFAULTS.controller).leaderless;
  const episodes = generateEpisodes(
    scenario.chaos?.episodes ?? [],
    { size, timing, warnAfter, start: features.openingLength },
    streams,
  );
  const periods = generatePeriods(scenario, streams, episodes, overrides.duration);
  const chaos = periods.end;
  const discovery = generateDiscovery(scenario, streams, size, chaos);
  const acceptance = controller && generateRoutine(features, streams);
  const isAccepting =
    acceptance !== undefined &&
    isLivenessChecked({ options, profile: { ...profile, network: slowestNetwork(network, workingLatency) } });
  const recovery = generateRecovery(scenario, streams, timing, isAccepting);
  const settings = { size, timing, options, controller, profile };
  const drawn = [
    ...generateStarts(scenario, streams, size),
    ...episodes.actions(chaos),
    ...generateChaosActions(features, situation, streams, settings, periods),
    ...generateUpgrades(scenario, seed, size, chaos),
  ];
  const names = namesOf(size, balancer !== undefined);
  const fixed = (scenario.faults ?? []).map((action) =>
    withRegionsResolved(action, profile.network.regions, (node) => names.has(node)),
  );
  const requests = (scenario.requests ?? []).map(({ at, after, client, operation }) => {
    return { at, ...ifDefined('after', after), node: client, body: operation };
  });
  const workload = [
    ...generateWorkload(
      scenario,
      streams,
      size.clients,
      { chaos, recovery },
      Math.max(network.latency[1], network.clientLatency?.[1] ?? 0),
    ),
    ...simultaneousWrites(
      size.clients,
      episodes.writes.filter((at) => at < chaos),
    ),
    ...generateQueries(scenario, streams, size.voters + size.spares, chaos),
    ...(discovery?.lies ?? []),
  ];
  const plan = planOf({ fixed, drawn, requests, workload }, { ...size, names }, streams, { chaos, recovery });
  const hasDrawnSessionLimit =
    scenario.cluster?.config?.raft?.maxSessions !== file.cluster?.config?.raft?.maxSessions;
  const inFile = new Set(fixed.map((action) => ('fault' in action ? action.fault : null)));
  const stated = plan.faults.flatMap(({ fault }, position) => (inFile.has(fault) ? [position] : []));
  const waitsInFile = new Set([...fixed, ...requests].flatMap(({ after }) => after ?? []));
  const statedWaits = plan.requests.flatMap(({ after }, position) =>
    after && waitsInFile.has(after) ? [position] : [],
  );
  const named = enabledBy(scenario.exercise);
  return {
    scenario: scenario.name,
    seed,
    ...ifDefined('upgradeFrom', scenario.upgradeFrom),
    voters: size.voters,
    spares: size.spares,
    ...(scenario.cluster?.starts === undefined ? {} : { staggered: true as const }),
    clients: size.clients,
    options,
    ...(generatesTimeouts(scenario) ? { drawnTimeouts: true as const } : {}),
    ...(hasDrawnSessionLimit ? { drawnSessionLimit: true as const } : {}),
    ...(perNode.length === 0 ? {} : { perNode }),
    ...ifDefined('controller', controller),
    ...ifDefined('balancer', balancer),
    ...ifDefined('discovery', discovery?.layout),
    ...(scenario.workload?.through === 'balancer' ? { through: 'balancer' as const } : {}),
    profile,
    ...ifDefined('workingLatency', workingLatency),
    span: { chaos, recovery },
    plan,
    ...ifDefined('acceptance', acceptance),
    ...(stated.length + statedWaits.length === 0 && drawn.length > 0 ? {} : { stated }),
    ...(statedWaits.length === 0 ? {} : { statedWaits }),
    clientSettings: generateClientSettings(scenario, streams, timing, size.voters + size.spares, balancer),
    ...(scenario.chaos?.features === undefined ? {} : { features: featureLabels(features) }),
    ...ifDefined('objectives', scenario.objectives),
    ...ifDefined('properties', scenario.properties === 'all' ? undefined : scenario.properties),
    ...(named.length === 0 ? {} : { named }),
  };
}

/** Returns the names of the nodes that a run's plan may name. */
function namesOf({ voters, spares, clients }: ClusterSize, hasBalancer: boolean): ReadonlySet<NodeRef> {
  const names = new Set<NodeRef>([OPERATOR, ...OUTSIDERS, ...(hasBalancer ? [BALANCER] : [])]);
  for (let i = 0; i < voters + spares; i++) names.add(memberName(i));
  for (let i = 0; i < clients; i++) names.add(clientName(i));
  return names;
}

/** Draws the time at which each member is first powered on. */
function generateStarts(
  scenario: Scenario,
  streams: Streams,
  { voters }: ClusterSize,
): readonly ScenarioAction[] {
  const starts = scenario.cluster?.starts;
  if (starts === undefined) return [];
  const stream = streams.stream('draw/starts');
  return Array.from({ length: voters }, (_, index) => {
    return { at: intIn(stream, starts), fault: { kind: 'start', node: memberName(index) } };
  });
}

/** Draws a deployment, unless the scenario states its own. A shrunk one does, even if no upgrade is left. */
function generateUpgrades(
  { upgradeFrom, shrunkWith, faults = [] }: Scenario,
  seed: number | string,
  { voters, spares }: ClusterSize,
  chaos: Micros,
): readonly ScenarioAction[] {
  if (upgradeFrom === undefined || shrunkWith !== undefined || faults.some(changesVersion)) return [];
  return deploymentOf(
    seed,
    Array.from({ length: voters + spares }, (_, index) => memberName(index)),
    chaos,
  );
}

function generateClientSettings(
  scenario: Scenario,
  streams: Streams,
  timing: Timing,
  members: number,
  balancer: BalancerSettings | undefined,
): ClientSettings {
  const stated = scenario.workload;
  const stream = streams.stream('draw/clients/settings');
  const swarm = scenario.chaos?.swarm === true;
  const handshakes = balancer && stated?.through === 'balancer' ? handshakesOf(balancer, 'client').length : 0;
  const roundTrips = (5 + 2 * handshakes) * timing.latency[1] + MIN_ATTEMPT;
  const attempt = swarm ? swarmAttempt(stream, timing) : timing.electionTimeout;
  const attemptTimeout =
    stated?.attemptTimeout === undefined
      ? Math.max(roundTrips, attempt)
      : intIn(stream, stated.attemptTimeout);
  const drawn = swarm ? intIn(stream, [5 * SECOND, 40 * SECOND]) : DEFAULTS.patience;
  // Most clients wait long enough to try all members, some of them twice. The others give up early.
  const persistent = stream.chance(0.8);
  const patience = persistent ? Math.max(drawn, (members + 2) * attemptTimeout) : drawn;
  const timeout = stated?.patience === undefined ? patience : intIn(stream, stated.patience);
  return {
    attemptTimeout,
    backoff: stated?.backoff ?? DEFAULTS.backoff,
    patience: timeout,
    maxQueue: stated?.queue === undefined ? defaultQueue(scenario, timeout) : intIn(stream, stated.queue),
  };
}

/**
 * Draws the time for which a swarm scenario's clients wait for a response before they try another member. It
 * is usually short, because clients that wait long for an isolated leader give its successor little to
 * commit.
 */
function swarmAttempt(stream: Stream, timing: Timing): Micros {
  return stream.chance(0.7)
    ? drawMultiple(stream, timing.electionTimeout, 0.3, 1.5)
    : drawMultiple(stream, timing.electionTimeout, 2, 6);
}

/**
 * The items of a plan before they are validated. `fixed` are those that the scenario states, and `drawn`
 * those that the seed generates.
 */
interface PlanItems {
  readonly fixed: readonly ScenarioAction[];
  readonly drawn: readonly ScenarioAction[];
  readonly requests: readonly TimedRequest[];
  readonly workload: readonly TimedRequest[];
}

/**
 * Builds the plan, sorted by time. Items that name a missing node or come too late are listed as skipped, for
 * the report.
 *
 * `chaos` and `recovery` are the durations of the two phases. Drawn actions that come too late are dropped
 * without being listed. A `fault` or an `after` must not be copied: `generateRun` finds the stated ones by identity.
 */
function planOf(
  items: PlanItems,
  { clients, names }: ClusterSize & { readonly names: ReadonlySet<NodeRef> },
  streams: Streams,
  { chaos, recovery }: RunSpan,
): FaultPlan {
  const known = (ref: NodeRef): boolean => ref.startsWith('@') || names.has(ref);
  const carriers = [OPERATOR, ...Array.from({ length: clients }, (_, index) => clientName(index))];
  const carrier = streams.stream('draw/plan/carrier');
  const faults: TimedFault[] = [];
  const plannedRequests: TimedRequest[] = [];
  const skipped: SkippedItem[] = [];
  for (const what of items.requests) {
    const why = what.at >= chaos + recovery ? 'late' : 'absent';
    if (why === 'late' || !known(what.node)) skipped.push({ what, why });
    else plannedRequests.push(what);
  }
  for (const request of items.workload) plannedRequests.push(request);
  for (const action of [...items.fixed, ...items.drawn.filter(({ at }) => at < chaos)]) {
    const why = action.at >= chaos ? 'late' : 'absent';
    const timing = { at: action.at, ...ifDefined('after', action.after) };
    if ('fault' in action) {
      const what = { ...timing, fault: action.fault };
      if (why === 'late' || !nodesOfFault(action.fault).every(known)) skipped.push({ what, why });
      else faults.push(what);
      continue;
    }
    const { operator, by } = action;
    if (why === 'late' || ![...nodesOfAction(operator), ...(by === undefined ? [] : [by])].every(known)) {
      skipped.push({ what: { ...timing, node: OPERATOR, body: operator }, why });
      continue;
    }
    if (operator.kind === 'apiDown') {
      // No client sends this request. Like a fault, the outage ends when the recovery begins.
      const body = { ...operator, for: Math.min(operator.for, chaos - action.at) };
      plannedRequests.push({ ...timing, node: OPERATOR, body });
      continue;
    }
    // Sometimes another client sends the request, so that two changes can be pending at once.
    const node = by ?? (carrier.chance(0.3) ? carrier.pick(carriers) : OPERATOR);
    plannedRequests.push({ ...timing, node, body: operator });
  }
  const plan = { faults: byTime(faults), requests: byTime(plannedRequests) };
  return skipped.length === 0 ? plan : { ...plan, skipped };
}

function byTime<A extends { readonly at: Micros }>(items: readonly A[]): readonly A[] {
  return items.toSorted((a, b) => a.at - b.at);
}
