import { SCENARIO_DEFAULTS } from '../../sim/format/scenario-defaults.ts';
import { statedValue } from '../../sim/format/scenario/setting-schema.ts';
import type { Seed } from '../../sim/format/seed.ts';
import { ifDefined } from '../../sim/format/yaml/if-defined.ts';
import type { Range } from '../../sim/format/yaml/quantity.ts';
import type { Plain } from '../../sim/format/yaml/schema.ts';
import {
  drawnFrom,
  isPlannedOperation,
  objectivesOf,
  requestsForObjectives,
  streams,
} from '../../sim/index.ts';
import type { DefinedSystem, Objectives, ProgramTiming, SystemInput, TimedRequest } from '../../sim/index.ts';
import { faultsForOrder } from '../../sim/runs/input/stated-network.ts';
import type { TimedOperation } from './operation-schema.ts';
import { ALL, UNNAMED_MODEL, generates, statedIn, withoutSettings } from './system-scenario.ts';
import type { GENERATED, SystemScenario } from './system-scenario.ts';

/** Returns the scenario with every part left to the seed, and with the durations that the system has by itself. */
export function withAllGenerated(scenario: SystemScenario, system: DefinedSystem): SystemScenario {
  const { chaos, recovery, maxRecovery, maxClockJump } = system.generate(0, undefined, {}, true).span;
  const durations = {
    duration: [chaos, chaos] as const,
    recovery,
    ...ifDefined('maxRecovery', maxRecovery),
    ...ifDefined('maxClockJump', maxClockJump),
  };
  return { ...scenario, summary: scenario.name, generate: [ALL], ...durations };
}

/** Returns the service-level objectives that apply to a scenario's runs. */
export function objectivesIn(scenario: SystemScenario, system: DefinedSystem): Objectives | undefined {
  return objectivesOf(system.objectives, scenario.objectives, scenario.properties);
}

/** A scenario, as its file states it or as `--set` has changed it. */
export interface EditedScenario extends SystemScenario {
  /**
   * Whether the keys that `network` omits are as they would be without it. In a file, they get their defaults instead,
   * because a shrunk file omits a loss of 0 %.
   */
  readonly isNetworkPartial?: boolean;
}

/** The input that follows from a scenario and a seed. */
export function inputOf(withSettings: EditedScenario, seed: Seed, system: DefinedSystem): SystemInput {
  const scenario = withoutSettings(withSettings, system);
  const { network = {}, disk = {}, clocks = {}, faults = [], requests = [], generate = [] } = scenario;
  const { diskModel = system.diskModel } = scenario;
  const random = streams(seed);
  const drawn = (key: string, ends: Range | undefined, kind?: 'share'): number =>
    ends === undefined ? 0 : drawnFrom(ends, random.stream(`generate/scenario/${key}`), kind);
  const objectives = objectivesIn(scenario, system);
  const isGenerated = generate.length > 0 || system.settings !== undefined;
  const generatesAll = generate.includes(ALL);
  // The times of listed items may need the default lengths of a scenario.
  const hasSystemSpan =
    generatesAll && faults.length + requests.length + (scenario.operations?.length ?? 0) === 0;
  const chaos =
    drawn('duration', scenario.duration) || (hasSystemSpan ? undefined : SCENARIO_DEFAULTS.duration);
  const stated = statedIn(withSettings, system);
  const generated = isGenerated ? system.generate(seed, chaos, stated, !generatesAll) : null;
  const from = <P>(part: (typeof GENERATED)[number], of: (input: SystemInput) => P): P | null =>
    generated !== null && generates(scenario, part) ? of(generated) : null;
  const whole = generatesAll ? generated : null;
  const inheritsNetwork = scenario.network === undefined || withSettings.isNetworkPartial === true;
  const inherited: Partial<SystemInput['profile']['network']> | undefined = inheritsNetwork
    ? (from('network', ({ profile }) => profile.network) ?? system.network)
    : undefined;
  const { lossEndsWithFaults: inheritedLossEnds, ...inheritedFields } = inherited ?? {};
  const lossEnds = network.lossEndsWithFaults ?? (network.loss === undefined && inheritedLossEnds === true);
  return {
    seed,
    profile: {
      ...timingOf(whole?.profile ?? {}),
      ...timingOf(scenario),
      ...ifDefined('diskModel', diskModel === UNNAMED_MODEL ? undefined : diskModel),
      network: {
        latency: system.network?.latency ?? SCENARIO_DEFAULTS.latency,
        loss: 0,
        duplicate: 0,
        order: 'any',
        ...inheritedFields,
        ...(lossEnds && { lossEndsWithFaults: true }),
        ...ifDefined('latency', network.latency),
        ...ifDefined('clientLatency', network.clientLatency),
        ...(network.loss && { loss: drawn('loss', network.loss, 'share') }),
        ...(network.duplicate && { duplicate: drawn('duplicate', network.duplicate, 'share') }),
        ...ifDefined('order', network.order),
      },
      disk: {
        latency: disk.latency ?? SCENARIO_DEFAULTS.diskLatency,
        ...(scenario.disk === undefined && from('disk', ({ profile }) => profile.disk)),
      },
      clocks: {
        driftPpm: drawn('drift', clocks.drift),
        ...(scenario.clocks === undefined && from('clocks', ({ profile }) => profile.clocks)),
      },
    },
    plan: {
      faults: mergeByTime(
        faults,
        from('faults', (input) => faultsForOrder(input, generatesAll ? network.order : undefined)),
      ),
      requests: mergeByTime(
        mergeByTime<TimedRequest>(requests, scenario.operations ?? null),
        from('requests', ({ plan }) => requestsForObjectives(plan.requests, objectives)),
      ),
    },
    span: {
      ...(hasSystemSpan && scenario.recovery === undefined ? whole?.span : undefined),
      chaos: whole?.span.chaos ?? chaos ?? SCENARIO_DEFAULTS.duration,
      recovery:
        scenario.recovery ?? (hasSystemSpan ? whole?.span.recovery : undefined) ?? SCENARIO_DEFAULTS.recovery,
      ...ifDefined('maxRecovery', scenario.maxRecovery),
      ...ifDefined('maxClockJump', scenario.maxClockJump),
    },
    ...ifDefined('acceptanceSteps', scenario.acceptance ?? whole?.acceptanceSteps),
    ...ifDefined('calibration', whole?.calibration),
    ...(scenario.steps !== undefined && { order: scenario.steps }),
    ...(generated?.settings !== undefined && { settings: generated.settings }),
    ...(objectives !== undefined && { objectives }),
  };
}

/** Returns the fields that a profile and a scenario have in common. */
function timingOf({
  statementLatency,
  handlerLatency,
  ackDelay,
  maxOpenCalls,
}: Omit<ProgramTiming, 'diskModel'>): Omit<ProgramTiming, 'diskModel'> {
  return {
    ...ifDefined('statementLatency', statementLatency),
    ...ifDefined('handlerLatency', handlerLatency),
    ...ifDefined('ackDelay', ackDelay),
    ...ifDefined('maxOpenCalls', maxOpenCalls),
  };
}

function mergeByTime<A extends { readonly at: number }>(
  stated: readonly A[],
  generated: readonly A[] | null,
): readonly A[] {
  return generated === null ? stated : [...stated, ...generated].toSorted((a, b) => a.at - b.at);
}

/** A range of one value. */
function singleValueRange(value: number): Range {
  return [value, value];
}

/**
 * Converts an input to the scenario that reproduces it, with its seed and without default values.
 *
 * `inputOf` must turn the printed result back into an equal input, or the shrunk run gets no file (`fileOf`
 * in `plain-form.ts`). A new field of the input therefore belongs in `FIELDS` and in both functions.
 */
export function scenarioOf(
  title: Pick<SystemScenario, 'name' | 'summary' | 'system' | 'upgradeFrom' | 'properties' | 'shrunkWith'>,
  { seed, profile, plan, span, settings = {}, objectives, order, acceptanceSteps }: SystemInput,
  hasPrograms = false,
): SystemScenario {
  const { network, disk, clocks } = profile;
  const { name, summary, system, upgradeFrom, properties, shrunkWith } = title;
  const common = {
    name,
    summary,
    system,
    seed,
    ...(upgradeFrom === undefined ? {} : { upgradeFrom }),
    ...(properties === undefined ? {} : { properties }),
    ...(shrunkWith === undefined ? {} : { shrunkWith }),
    ...Object.fromEntries(Object.entries(settings).map(([key, value]) => [key, statedValue(value)])),
  };
  if (order !== undefined) return { ...common, steps: order };
  const operations = plan.requests.filter((each): each is TimedOperation => isPlannedOperation(each.body));
  const requests = plan.requests.filter(({ body }) => !isPlannedOperation(body));
  return {
    ...common,
    network: {
      latency: network.latency,
      ...(network.clientLatency === undefined ? {} : { clientLatency: network.clientLatency }),
      ...(network.loss === 0 ? {} : { loss: singleValueRange(network.loss) }),
      ...(network.lossEndsWithFaults === true && { lossEndsWithFaults: true }),
      ...(network.duplicate === 0 ? {} : { duplicate: singleValueRange(network.duplicate) }),
      ...(network.order === 'any' ? {} : { order: network.order }),
    },
    disk: { latency: disk.latency },
    ...(clocks.driftPpm === 0 ? {} : { clocks: { drift: singleValueRange(clocks.driftPpm) } }),
    ...timingOf(profile),
    ...ifDefined('diskModel', profile.diskModel ?? (hasPrograms ? UNNAMED_MODEL : undefined)),
    duration: singleValueRange(span.chaos),
    recovery: span.recovery,
    ...ifDefined('maxRecovery', span.maxRecovery),
    ...ifDefined('maxClockJump', span.maxClockJump),
    ...(plan.faults.length === 0 ? {} : { faults: plan.faults }),
    ...(requests.length === 0
      ? {}
      : {
          requests: requests.map(({ at, after, node, body }) => ({
            at,
            ...(after && { after }),
            node,
            body: body as Plain,
          })),
        }),
    ...(operations.length > 0 && { operations }),
    ...ifDefined('acceptance', acceptanceSteps),
    ...(objectives === undefined ? {} : { objectives }),
  };
}
