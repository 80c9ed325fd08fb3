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
import { settingField } from '../../sim/format/scenario/setting-schema.ts';
import { SHRUNK_WITH } from '../../sim/format/scenario/shrunk-with.ts';
import { stepSchema } from '../../sim/format/scenario/step-schemas.ts';
import { keyedUnion } from '../../sim/format/yaml/keyed-union.ts';
import { listOf } from '../../sim/format/yaml/list-schema.ts';
import { writtenText } from '../../sim/format/yaml/yaml-location.ts';
import { formatYaml } from '../../sim/format/yaml/format-yaml.ts';
import type { Problem } from '../../sim/format/yaml/problem.ts';
import { durationRange, durations, single } from '../../sim/format/yaml/quantity.ts';
import { optional, record, required } from '../../sim/format/yaml/record.ts';
import { booleanSchema, count, oneOf, text } from '../../sim/format/yaml/scalars.ts';
import type { Plain, Schema, ValueOf } from '../../sim/format/yaml/schema.ts';
import { readYaml } from '../../sim/format/yaml/yaml-source.ts';
import {
  ANY_OPERATION,
  BASIC_STEPS,
  DISK_MODELS,
  OPERATION_STEPS,
  faultKey,
  isParticipant,
  nodesOfFault,
  objectiveProperties,
  objectivesOf,
  SECOND,
} from '../../sim/index.ts';
import type { DefinedSystem, Settings, StatedSettings, TimedFault } from '../../sim/index.ts';
import { isSystemPath } from '../files/system-path.ts';
import { operationSchema } from './operation-schema.ts';
import { migrateShrunk } from '../../sim/format/scenario/migrate-shrunk.ts';

/** The `diskModel` of a scenario whose runs have none in their profile. */
export const UNNAMED_MODEL = 'unnamed' as const;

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
export const GENERATED = ['network', 'disk', 'clocks', 'faults', 'requests'] as const;

/** Generates every part as a run without a file does, with a service's calibration and the newest default faults. */
export const ALL = 'all';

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
    record('the network: { latency, clientLatency, loss, duplicate, order, lossEndsWithFaults }', [
      ...NETWORK_FIELDS,
      optional(
        'lossEndsWithFaults',
        booleanSchema,
        'Whether `loss` applies only until the recovery begins. Default false.',
      ),
    ] as const),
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
    oneOf([...DISK_MODELS, UNNAMED_MODEL]),
    "What a power loss can take from the files of programs. `unnamed` has the rules of a trace that names no model. Default: the system's.",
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
    'operations',
    listOf(operationSchema(anyNode, line), 'operations'),
    "The operations of the system's option `consensus`, and when.",
  ),
  optional(
    'acceptance',
    listOf(oneOf([...BASIC_STEPS, ...OPERATION_STEPS, ANY_OPERATION]), 'steps'),
    'With `consensus`, what must succeed after the faults. Default: nothing, unless all parts are generated.',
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
  const read = readScenario(file, content, DOCUMENT, schema, (scenario, { root }, top) => {
    const { references } = top;
    const idle = scenario?.steps === undefined ? undefined : BESIDE_STEPS.find((key) => key in scenario);
    if (idle !== undefined)
      top.report(root, {
        found: `${idle} together with steps`,
        expected: 'steps alone: they define the whole run',
      });
    const common = scenario && withoutSettings(scenario, system);
    const unsupported = common && unsupportedOperation(common, system);
    if (unsupported) top.report(root, unsupported);
    const unbound = common === null ? undefined : unboundParticipant(common);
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
  return 'problems' in read ? read : migrateShrunk(read, (shrunk) => withDefaultsOfVersion1(shrunk, system));
}

/**
 * A shrunk scenario of version 1 that names no disk model is older than the models. If it has no seed either, file
 * operations took no time then. It ends at the moment of its failure, which now comes later.
 */
function withDefaultsOfVersion1(scenario: SystemScenario, { programs }: DefinedSystem): SystemScenario {
  if (programs === undefined) return scenario;
  const [min, max] = scenario.duration ?? [SCENARIO_DEFAULTS.duration, SCENARIO_DEFAULTS.duration];
  return {
    diskModel: UNNAMED_MODEL,
    ...scenario,
    ...(scenario.shrunkWith?.seeds && { duration: [min + SECOND, max + SECOND] }),
  };
}

/** Finds an operation or a step of the acceptance phase that the system or the kind of scenario does not have. */
function unsupportedOperation(
  { operations = [], acceptance = [], steps }: SystemScenario,
  system: DefinedSystem,
): { readonly found: string; readonly expected: string } | null {
  const known =
    system.operations === undefined || steps !== undefined
      ? []
      : [...BASIC_STEPS, ...system.operations, ...(system.operations.length > 0 ? [ANY_OPERATION] : [])];
  const found = [...operations.map(({ body }) => body['@operation']), ...acceptance].find(
    (name) => !known.includes(name),
  );
  if (found === undefined) return null;
  const option = system.operations === undefined ? 'consensus' : `consensus.operations.${found}`;
  return {
    found,
    expected:
      steps === undefined ? `a system with the option ${option}` : 'steps alone: they define the whole run',
  };
}

/** Finds `@actor` or `@peer` in an item that waits for no state. */
function unboundParticipant({
  faults = [],
  requests = [],
  operations = [],
}: SystemScenario): string | undefined {
  const subjects = operations.map((each) => ({ ...each, node: each.body.member ?? each.node }));
  return [...faults, ...requests, ...operations, ...subjects]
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

/** Whether a scenario leaves a part of its runs to the seed. */
export function generates({ generate = [] }: SystemScenario, part: (typeof GENERATED)[number]): boolean {
  return generate.includes(ALL) || generate.includes(part);
}

/** Returns a scenario's values for the system's own settings. */
export function statedIn(scenario: SystemScenario, { settings = {} }: DefinedSystem): StatedSettings {
  const fields: Readonly<Record<string, unknown>> = scenario;
  return Object.fromEntries(Object.entries(fields).filter(([key]) => key in settings)) as StatedSettings;
}

/** Returns a scenario without the values of the system's own settings. */
export function withoutSettings(scenario: SystemScenario, { settings = {} }: DefinedSystem): SystemScenario {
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
