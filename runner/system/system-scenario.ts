import { isMap, isScalar } from 'yaml';
import { groupsOf, nodeSchema } from '../../sim/format/faults/node-name-schemas.ts';
import { afterField } from '../../sim/format/faults/after-field.ts';
import { faultVariants } from '../../sim/format/faults/fault-schemas.ts';
import { MAX_RUN, SCENARIO_DEFAULTS } from '../../sim/format/scenario-defaults.ts';
import {
  MACHINE_FIELDS,
  NETWORK_DOC,
  NETWORK_FIELDS,
  SEED,
  SUMMARY,
  expectKnown,
  propertyList,
  readScenario,
} from '../../sim/format/scenario/scenario-keys.ts';
import { OBJECTIVES } from '../../sim/format/scenario/objectives.ts';
import { settingField, statedValue } from '../../sim/format/scenario/setting-schema.ts';
import { SHRUNK_WITH } from '../../sim/format/scenario/shrunk-with.ts';
import { storedFailure } from '../../sim/format/scenario/stored-failure.ts';
import { stepSchema } from '../../sim/format/scenario/step-schemas.ts';
import type { Seed } from '../../sim/format/seed.ts';
import { ifDefined } from '../../sim/format/yaml/if-defined.ts';
import { keyedUnion } from '../../sim/format/yaml/keyed-union.ts';
import { listOf } from '../../sim/format/yaml/list-schema.ts';
import { writtenText } from '../../sim/format/yaml/yaml-location.ts';
import { formatYaml } from '../../sim/format/yaml/format-yaml.ts';
import type { Problem } from '../../sim/format/yaml/problem.ts';
import { durationRange, durations, single } from '../../sim/format/yaml/quantity.ts';
import type { Range } from '../../sim/format/yaml/quantity.ts';
import { optional, record, required } from '../../sim/format/yaml/record.ts';
import { count, oneOf, text } from '../../sim/format/yaml/scalars.ts';
import type { Plain, Schema, ValueOf } from '../../sim/format/yaml/schema.ts';
import { readYaml } from '../../sim/format/yaml/yaml-source.ts';
import {
  DISK_MODELS,
  SECOND,
  drawnFrom,
  faultKey,
  isParticipant,
  nodesOfFault,
  objectiveProperties,
  objectivesOf,
  requestsForObjectives,
  streams,
} from '../../sim/index.ts';
import type {
  DefinedSystem,
  DiskModel,
  Objectives,
  ProgramTiming,
  Settings,
  StatedSettings,
  SystemInput,
  TimedFault,
} from '../../sim/index.ts';
import { isSystemPath } from '../files/system-path.ts';

const DOCUMENT = { noun: 'scenario', expected: 'a scenario: at least name, summary and system' };

const line = text('one line of text', '\\S.*', 300);
const anyNode = nodeSchema('node', '.{1,60}', 'the name of a node');

/** The schema of a request body, which can be any JSON value. Only the system knows its meaning. */
const anything: Schema<Plain> = {
  expected: 'the body of the request',
  read: (node) => node.toJSON() as Plain,
  print: (value) => value,
  jsonSchema: () => ({}),
};

/** The parts of a run that a seed can generate where a file does not state them. */
const GENERATED = ['network', 'disk', 'clocks', 'faults', 'requests'] as const;

/** Generates every part as a run without a file does, with a service's calibration and the newest default faults. */
const ALL = 'all';

/**
 * The keys that a scenario file must not have together with `steps` (an explicit order of events), because
 * they would have no effect.
 */
const BESIDE_STEPS = [...GENERATED, 'generate', 'duration', 'recovery', 'maxRecovery', 'maxClockJump'];

/** The keys that the scenario file of every system has. */
const FIELDS = [
  required('name', line, 'The name of the scenario.'),
  SUMMARY,
  required('system', line, 'The module that defines the system, relative to this file.'),
  optional('upgradeFrom', line, 'The release that its programs start with, as for --upgrade-from.'),
  SEED,
  optional(
    'network',
    record('the network: { latency, clientLatency, loss, duplicate, order }', NETWORK_FIELDS),
    NETWORK_DOC,
  ),
  ...MACHINE_FIELDS,
  optional('statementLatency', durationRange(0, MAX_RUN), 'Additional time of an SQL statement. Default 0.'),
  optional(
    'handlerLatency',
    durationRange(0, MAX_RUN),
    'Time for which some handlers keep a program busy. Default 0.',
  ),
  optional(
    'ackDelay',
    single(durations, [0, MAX_RUN]),
    'Time for which TCP may delay an acknowledgement. Default 0.',
  ),
  optional(
    'maxOpenCalls',
    count(1, 1_000_000),
    'Open calls at which ready-made workloads spare a busy program. Default: no limit.',
  ),
  optional(
    'diskModel',
    oneOf(DISK_MODELS),
    "What a power loss can take from the files of programs. Default: the system's, except in a shrunk scenario.",
  ),
  optional('duration', durationRange(1, MAX_RUN), 'Duration of the fault phase. Default 5m.'),
  optional(
    'recovery',
    single(durations, [0, MAX_RUN]),
    'Duration of the recovery phase after it. Default 60s.',
  ),
  optional(
    'maxRecovery',
    single(durations, [0, MAX_RUN]),
    'Duration to which the recovery may grow while a property waits for programs. Default: no wait.',
  ),
  optional(
    'maxClockJump',
    single(durations, [0, MAX_RUN]),
    'Time by which such a wait may move all clocks ahead before it gives up. Default 0.',
  ),
  optional(
    'faults',
    listOf(
      keyedUnion<TimedFault>({
        noun: 'fault',
        variants: faultVariants(
          {
            member: anyNode,
            anyNode,
            groups: groupsOf(anyNode, '[[a, b], [c]]'),
            message: line,
            state: line,
          },
          ['any', 'versions', 'programs'],
        ),
        common: ['at', 'after', 'for'],
        keyOf: ({ fault }) => faultKey(fault),
      }),
      'faults',
    ),
    'The faults to inject, and when.',
  ),
  optional(
    'requests',
    listOf(
      record('a request: { at: DURATION, node: NODE, body: … }', [
        required('at', single(durations), 'When it arrives.'),
        afterField(line),
        required('node', anyNode, 'The node that receives it.'),
        required('body', anything, 'The body of the request.'),
      ]),
      'requests',
    ),
    'The requests to send to nodes, and when.',
  ),
  optional(
    'steps',
    listOf(stepSchema(anyNode, anything), 'steps'),
    'All events of the run, one after the other. Default: the seed decides their order.',
  ),
  OBJECTIVES,
  optional('properties', propertyList, 'The properties to check. Default: all.'),
  optional(
    'generate',
    listOf(oneOf([...GENERATED, ALL]), 'parts of a run', { distinct: true }),
    "What the seed generates. Only `all` gives the runs that the system has without a file, which change with a service's speed and with releases. Default: nothing but delays and timeouts.",
  ),
  SHRUNK_WITH,
] as const;

/** A scenario for a system of the user's own, as its file states it. */
export type SystemScenario = ValueOf<ReturnType<typeof record<typeof FIELDS>>>;

/**
 * Returns the schema of a scenario file, extended by a system's own settings. A setting can be older than a key with the
 * same name, and then replaces it.
 */
function schemaWith(settings: Settings): Schema<SystemScenario> {
  const own = Object.entries(settings).map(([name, setting]) => settingField(name, setting));
  return record(DOCUMENT.expected, [...FIELDS.filter(({ key }) => !(key in settings)), ...own]);
}

/** The system and the property ids that a scenario file may refer to. */
interface SystemNames {
  readonly system: DefinedSystem;
  /** The ids of the system's properties, apart from the objectives. */
  readonly properties: readonly string[];
}

/**
 * Returns the module that a scenario's text names as its system, or null if the scenario is for a built-in
 * cluster.
 */
export function moduleNamedIn(content: string): string | null {
  const source = readYaml('', content, DOCUMENT);
  const named: unknown = 'root' in source && isMap(source.root) ? source.root.get('system') : null;
  // The built-in clusters have plain names, so anything with a slash was meant as a path.
  return typeof named === 'string' && (isSystemPath(named) || /[/\\]/.test(named)) ? named : null;
}

/** Returns the `upgradeFrom` value of a scenario's text, which is needed before the system can be loaded. */
export function releaseNamedIn(content: string): string | undefined {
  const source = readYaml('', content, DOCUMENT);
  const named = 'root' in source && isMap(source.root) ? source.root.get('upgradeFrom', true) : null;
  return (isScalar(named) ? writtenText(named) : null) ?? undefined;
}

/** Parses the scenario file of a user's system, or returns all its problems. */
export function parseSystemScenario(
  file: string,
  content: string,
  names: SystemNames,
): SystemScenario | { readonly problems: readonly Problem[] } {
  const { system, properties } = names;
  const schema = schemaWith(system.settings ?? {});
  return readScenario(file, content, DOCUMENT, schema, (scenario, { root }, top) => {
    const { references } = top;
    const idle = scenario?.steps === undefined ? undefined : BESIDE_STEPS.find((key) => key in scenario);
    if (idle !== undefined)
      top.report(root, {
        found: `${idle} together with steps`,
        expected: 'steps alone: they define the whole run',
      });
    const unbound = scenario === null ? undefined : unboundParticipant(scenario);
    if (unbound !== undefined)
      top.report(root, {
        found: `${unbound} without a state`,
        expected: 'a state to wait for (after), which says what node that is',
      });
    const symbols = scenario?.steps === undefined ? (system.symbols ?? []) : [];
    const nodes = [...(scenario === null ? system.nodes : nodesOf(system, scenario)), ...symbols];
    const promised =
      scenario === null ? undefined : (objectivesOf(system.objectives, scenario.objectives) ?? {});
    const checked = [...properties, ...objectiveProperties(promised).map(({ id }) => id)];
    for (const mention of references)
      if (mention.of === 'property') expectKnown(mention, checked);
      else if (mention.name.startsWith('@') && !isParticipant(mention.name) && system.symbols === undefined)
        mention.place.report(mention.node, {
          expected: `one of ${nodes.join(', ')}; a role needs the option consensus of defineSystem`,
        });
      else if (!isParticipant(mention.name) || scenario?.steps !== undefined) expectKnown(mention, nodes);
  });
}

/** Finds `@actor` or `@peer` in an item that waits for no state. */
function unboundParticipant({ faults = [], requests = [] }: SystemScenario): string | undefined {
  return [...faults, ...requests]
    .filter(({ after }) => after === undefined)
    .flatMap((item) => ('fault' in item ? nodesOfFault(item.fault) : [item.node]))
    .find(isParticipant);
}

/** Writes a scenario as a file that is read as the same scenario. */
export function printSystemScenario(scenario: SystemScenario, { settings = {} }: DefinedSystem): string {
  return formatYaml(schemaWith(settings).print(scenario));
}

/** Returns the JSON schema of a system's scenario files. */
export function jsonSchemaOf({ settings = {} }: DefinedSystem): object {
  return schemaWith(settings).jsonSchema();
}

/** Generates an input whose plan depends on neither the system's speed nor the release. */
function generateForFile(
  system: DefinedSystem,
  seed: Seed,
  chaos?: number,
  stated?: StatedSettings,
): SystemInput {
  const generate = (): SystemInput => (system.service?.uncalibrated ?? system).generate(seed, chaos, stated);
  return system.forFile?.(generate) ?? generate();
}

/** Returns the scenario with every part left to the seed, and with the durations that the system has by itself. */
export function withAllGenerated(scenario: SystemScenario, system: DefinedSystem): SystemScenario {
  const { chaos, recovery, maxRecovery, maxClockJump } = generateForFile(system, 0).span;
  const durations = {
    duration: [chaos, chaos] as const,
    recovery,
    ...ifDefined('maxRecovery', maxRecovery),
    ...ifDefined('maxClockJump', maxClockJump),
  };
  return { ...scenario, summary: scenario.name, generate: [ALL], ...durations };
}

/** Whether a scenario leaves a part of its runs to the seed. */
export function generates({ generate = [] }: SystemScenario, part: (typeof GENERATED)[number]): boolean {
  return generate.includes(ALL) || generate.includes(part);
}

/** Returns a scenario's values for the system's own settings. */
function statedIn(scenario: SystemScenario, { settings = {} }: DefinedSystem): StatedSettings {
  const fields: Readonly<Record<string, unknown>> = scenario;
  return Object.fromEntries(Object.entries(fields).filter(([key]) => key in settings)) as StatedSettings;
}

/** Returns a scenario without the values of the system's own settings. */
function withoutSettings(scenario: SystemScenario, { settings = {} }: DefinedSystem): SystemScenario {
  return Object.fromEntries(Object.entries(scenario).filter(([key]) => !(key in settings))) as SystemScenario;
}

/** Returns all nodes that a run of the scenario can have, taking the maximum of each range. */
function nodesOf(system: DefinedSystem, scenario: SystemScenario): readonly string[] {
  if (system.nodesOf === undefined) return system.nodes;
  const maxima = Object.entries(statedIn(scenario, system)).map(([key, value]) => {
    return [key, typeof value === 'object' ? ([value[1], value[1]] as const) : value] as const;
  });
  return system.nodesOf(system.generate(0, undefined, Object.fromEntries(maxima)));
}

/** Returns the service-level objectives that apply to a scenario's runs. */
export function objectivesIn(scenario: SystemScenario, system: DefinedSystem): Objectives | undefined {
  return objectivesOf(system.objectives, scenario.objectives, scenario.properties);
}

/**
 * Returns the extra duration for an old shrunk scenario of programs. Such a file ends at the moment of its
 * failure. If it has no seed, it comes from a release in which file operations took no time, so the failure
 * now comes later.
 */
function extraDurationOf(scenario: SystemScenario, { programs }: DefinedSystem): number {
  return programs !== undefined && storedFailure(scenario)?.possibleSeeds !== undefined ? SECOND : 0;
}

/** A shrunk scenario that names no disk model is older than the models, and keeps the rules that it was shrunk with. */
function diskModelOf(scenario: SystemScenario, system: DefinedSystem): DiskModel | undefined {
  const wasShrunk = storedFailure(scenario) !== null;
  return scenario.diskModel ?? (wasShrunk ? undefined : system.diskModel);
}

/** The input that follows from a scenario and a seed. */
export function inputOf(withSettings: SystemScenario, seed: Seed, system: DefinedSystem): SystemInput {
  const scenario = withoutSettings(withSettings, system);
  const { network = {}, disk = {}, clocks = {}, faults = [], requests = [], generate = [] } = scenario;
  const { clientLatency } = network;
  const random = streams(seed);
  const drawn = (key: string, ends: Range | undefined, kind?: 'share'): number =>
    ends === undefined ? 0 : drawnFrom(ends, random.stream(`generate/scenario/${key}`), kind);
  const chaos = drawn('duration', scenario.duration) || SCENARIO_DEFAULTS.duration;
  const objectives = objectivesIn(scenario, system);
  const isGenerated = generate.length > 0 || system.settings !== undefined;
  const generatesAll = generate.includes(ALL);
  const stated = statedIn(withSettings, system);
  const generateInput = (): SystemInput =>
    generatesAll ? system.generate(seed, chaos, stated) : generateForFile(system, seed, chaos, stated);
  const generated = isGenerated ? generateInput() : null;
  const from = <P>(part: (typeof GENERATED)[number], of: (input: SystemInput) => P): P | null =>
    generated !== null && generates(scenario, part) ? of(generated) : null;
  const whole = generatesAll ? generated : null;
  return {
    seed,
    profile: {
      ...timingOf(whole?.profile ?? {}),
      ...timingOf(scenario),
      ...ifDefined('diskModel', diskModelOf(scenario, system)),
      network: {
        latency: network.latency ?? system.network?.latency ?? SCENARIO_DEFAULTS.latency,
        ...(clientLatency === undefined ? {} : { clientLatency }),
        loss: drawn('loss', network.loss, 'share'),
        duplicate: drawn('duplicate', network.duplicate, 'share'),
        order: network.order ?? 'any',
        // A shrunk file omits a loss of 0 %, so beside this key only the system's latency applies.
        ...(scenario.network === undefined &&
          (from('network', ({ profile }) => profile.network) ?? system.network)),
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
        from('faults', ({ plan }) => plan.faults),
      ),
      requests: mergeByTime(
        requests,
        from('requests', ({ plan }) => requestsForObjectives(plan.requests, objectives)),
      ),
    },
    span: {
      chaos: (whole?.span.chaos ?? chaos) + extraDurationOf(scenario, system),
      recovery: scenario.recovery ?? SCENARIO_DEFAULTS.recovery,
      ...ifDefined('maxRecovery', scenario.maxRecovery),
      ...ifDefined('maxClockJump', scenario.maxClockJump),
    },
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
}: ProgramTiming): ProgramTiming {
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
  { seed, profile, plan, span, settings = {}, objectives, order }: SystemInput,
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
  return {
    ...common,
    network: {
      latency: network.latency,
      ...(network.clientLatency === undefined ? {} : { clientLatency: network.clientLatency }),
      ...(network.loss === 0 ? {} : { loss: singleValueRange(network.loss) }),
      ...(network.duplicate === 0 ? {} : { duplicate: singleValueRange(network.duplicate) }),
      ...(network.order === 'any' ? {} : { order: network.order }),
    },
    disk: { latency: disk.latency },
    ...(clocks.driftPpm === 0 ? {} : { clocks: { drift: singleValueRange(clocks.driftPpm) } }),
    ...timingOf(profile),
    ...ifDefined('diskModel', profile.diskModel),
    duration: singleValueRange(span.chaos),
    recovery: span.recovery,
    ...ifDefined('maxRecovery', span.maxRecovery),
    ...ifDefined('maxClockJump', span.maxClockJump),
    ...(plan.faults.length === 0 ? {} : { faults: plan.faults }),
    ...(plan.requests.length === 0
      ? {}
      : {
          requests: plan.requests.map(({ at, after, node, body }) => ({
            at,
            ...(after && { after }),
            node,
            body: body as Plain,
          })),
        }),
    ...(objectives === undefined ? {} : { objectives }),
  };
}
