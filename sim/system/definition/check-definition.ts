import { validateConsensus } from '../../consensus/declaration.ts';
import { validateSettings } from '../../runs/input/settings.ts';
import { REQUESTS_DELIVERED } from '../../checks/invariants/delivery.ts';
import { validateDeployment, validateNextVersion } from '../../checks/invariants/deployment-steps.ts';
import { DISK_MODELS } from '../../primitives/process/disk-model.ts';
import type { ProcessTypes } from '../../primitives/process/process.ts';
import { validateProcessFunction } from '../../world/spec/pure-process.ts';
import type { ReportFormatters } from '../../checks/property/report-formatters.ts';
import { validateAccept } from '../../checks/property/accepted-failure.ts';
import { BUILT_IN } from '../../checks/property/built-in.ts';
import type { PropertyFamily, PropertyInfo } from '../../checks/property/property.ts';
import { validateBounds, isCount } from '../../search/search-subject.ts';
import { objectiveProperties } from '../../checks/service/objectives.ts';
import type { Objectives } from '../../checks/service/objectives.ts';
import { entriesAsWritten, looksLikeInteger } from '../../primitives/values/as-written.ts';
import { findNonJson } from '../../primitives/values/plain-json.ts';
import { FAULT_OPTIONS } from '../../runs/input/drawn-faults.ts';
import { headlineFormError } from './check-headlines.ts';
import type { SystemDefinition, SystemParts, SystemTemplate } from './system-definition.ts';
import type { FaultLimits } from '../../world/spec/fault-limits.ts';
import type { NormalDefinition } from './normal-definition.ts';
import type { DeclaredSettings } from '../../runs/input/settings.ts';

/** A system definition in which the parts that depend on settings have been evaluated. */
export type ResolvedDefinition = Omit<NormalDefinition, Evaluated> &
  Required<Pick<SystemDefinition, Evaluated>>;

type Evaluated = 'nodes' | 'properties' | 'requests';

type StatedDefinition = SystemParts<DeclaredSettings>;

const FUNCTION_OR_ABSENT: readonly string[] = ['undefined', 'function'];

const FORMATTER_KEYS: readonly (keyof ReportFormatters)[] = ['message', 'note', 'state', 'label'];

const PARTS: Readonly<Record<keyof SystemTemplate, true>> = {
  nodes: true,
  properties: true,
  defaultProperties: true,
  accept: true,
  untested: true,
  consensus: true,
  headlines: true,
  requests: true,
  faults: true,
  network: true,
  diskModel: true,
  atMost: true,
  isRecovering: true,
  explore: true,
  duration: true,
  recovery: true,
  generate: true,
  simplify: true,
  messageKinds: true,
  words: true,
  settings: true,
  findings: true,
  scenarios: true,
  knownBugs: true,
  isServed: true,
  responses: true,
  objectives: true,
  deployment: true,
};

/** The keys that the scenario files of every system have. */
const SCENARIO_KEYS = [
  ...['name', 'summary', 'system', 'seed', 'network', 'disk', 'clocks', 'duration', 'recovery', 'generate'],
  ...['faults', 'requests', 'properties', 'objectives', 'upgradeFrom', 'steps', 'shrunkWith'],
];

/**
 * Validates the options that do not depend on the nodes, as the user has written them.
 *
 * @throws {TypeError} with a one-sentence description of the error
 */
export function checkOptions(definition: StatedDefinition): void {
  const error = validateOptions(definition);
  if (error !== null) throw new TypeError(`defineSystem: ${error}`);
}

function validateOptions(definition: StatedDefinition): string | null {
  // A misspelt option would otherwise be ignored, and the test would silently differ from its definition.
  const unknown = Object.keys(definition)
    .sort()
    .find((name) => !Object.hasOwn(PARTS, name));
  if (unknown !== undefined)
    return `there is no part '${unknown}' of a system; available: ${Object.keys(PARTS).join(', ')}`;
  const { settings, consensus, faults, diskModel, defaultProperties = 'auto' } = definition;
  const hook = (['findings', 'generate', 'simplify', 'isRecovering', 'isServed'] as const).find(
    (name) => !FUNCTION_OR_ABSENT.includes(typeof definition[name]),
  );
  if (hook !== undefined) return `${hook} must be a function`;
  const folder = (['scenarios', 'knownBugs'] as const).find(
    (name) => !['undefined', 'string'].includes(typeof definition[name]),
  );
  if (folder !== undefined) return `${folder} must be the path of a folder`;
  if (diskModel !== undefined && !DISK_MODELS.includes(diskModel))
    return `diskModel must be one of ${DISK_MODELS.join(', ')}`;
  if (typeof defaultProperties !== 'boolean' && defaultProperties !== 'auto')
    return "defaultProperties must be true, false or 'auto'";
  const { responses = 'expected' } = definition;
  if (!['expected', 'optional', 'none'].includes(responses))
    return "responses must be 'expected', 'optional' or 'none'";
  if (responses === 'none' && definition.isServed !== undefined)
    return "isServed has nothing to judge with responses: 'none': give only one of them";
  return (
    (settings === undefined ? null : validateSettings(settings, SCENARIO_KEYS)) ??
    (consensus === undefined ? null : validateConsensus(consensus)) ??
    (faults === 'none' ? null : validateFaults(faults ?? [])) ??
    validateAccept(definition.accept ?? []) ??
    validateLimits(definition)
  );
}

/**
 * Validates the nodes and what refers to them, which may come from untyped JavaScript.
 *
 * @throws {TypeError} with one sentence that describes the error and its fix
 */
export function checkDefinition(definition: ResolvedDefinition): void {
  const error = validateDefinition(definition);
  if (error !== null) throw new TypeError(`defineSystem: ${error}`);
}

function validateDefinition(definition: ResolvedDefinition): string | null {
  const { nodes, properties, requests, words: formatters, objectives = {} } = definition;
  if (!isRecord(nodes) || Object.keys(nodes).length === 0) return 'nodes must name at least one node';
  const named = entriesAsWritten<unknown>(nodes);
  let stated = Object.keys(objectives).length + (definition.consensus === undefined ? 0 : 1);
  const machines = new Map<string, unknown>();
  const timers = new Set<string>();
  for (const [name, given] of named) {
    if (looksLikeInteger(name))
      return `a node cannot be named '${name}': numeric keys change the order of nodes; name it node${name}`;
    if (!isRecord(given)) return `the node '${name}' must be a process, or { process, group }`;
    const process: unknown = 'process' in given ? given['process'] : given;
    if (!isRecord(process)) return `the node '${name}' has no process`;
    for (const part of ['start', 'step'] as const) {
      const error = validateProcessFunction(name, part, process[part]);
      if (error !== null) return error;
    }
    if (!Array.isArray(process['timers']))
      return `the process of '${name}' has no list of timers; without any, write timers: []`;
    const nextError = validateNextVersion(name, given);
    if (nextError !== null) return nextError;
    for (const timer of process['timers']) timers.add(String(timer));
    machines.set(name, process['machine']);
    if (typeof process['defaultProperties'] === 'function' && definition.defaultProperties !== false)
      stated += 1;
    if (Array.isArray(process['invariants'])) stated += process['invariants'].length;
  }
  for (const [name, machine] of machines)
    if (typeof machine === 'string' && machines.has(machine) && machines.get(machine) !== machine)
      return `'${name}' is on the machine '${machine}', and the node '${machine}' is not: give both the same machine`;
  if (!Array.isArray(definition.untested)) return "untested must be a list, such as ['PUT /password']";
  if (!Array.isArray(properties) || properties.length + stated === 0)
    return 'properties must contain at least one property, or objectives one objective: a run that checks nothing shows nothing';
  return (
    validateExplore(definition.explore, [...timers]) ??
    validateProperties(properties, objectives) ??
    headlineFormError(definition.headlines) ??
    validateFormatters(formatters) ??
    validateDeployment(definition.deployment, [...machines.keys()]) ??
    validateRequests(
      requests,
      named.map(([name]) => name),
    )
  );
}

function validateFaults(faults: unknown): string | null {
  const {
    except = [],
    also = [],
    ...others
  } = isRecord(faults) && !Array.isArray(faults) ? faults : { also: faults };
  if (!Array.isArray(except) || !Array.isArray(also) || Object.keys(others).length > 0)
    return "faults must be a list of kinds of fault, { except, also } with such lists, or 'none'";
  const kinds = [except, also].flat().map(String);
  const invalid = kinds.find((kind) => !FAULT_OPTIONS.some((option) => option === kind));
  if (invalid === undefined) return null;
  return `there is no kind of fault '${invalid}'; available: ${FAULT_OPTIONS.join(', ')}`;
}

const LIMITS: readonly string[] = [
  'down',
  'clientsDown',
  'crashes',
  'lostDisks',
] satisfies (keyof FaultLimits)[];

function validateLimits({ atMost = {}, isRecovering }: StatedDefinition): string | null {
  if (!isRecord(atMost)) return 'atMost must be an object, such as { down: 1 }';
  for (const [name, limit] of entriesAsWritten<unknown>(atMost)) {
    if (!LIMITS.includes(name)) return `atMost has no limit '${name}'; available: ${LIMITS.join(', ')}`;
    if (!isCount(limit)) return `atMost.${name} must be a whole number from 0`;
  }
  if (isRecovering !== undefined && atMost['down'] === undefined)
    return 'isRecovering has no effect without a limit such as atMost: { down: 1 }';
  return null;
}

function validateExplore(explore: unknown, timers: readonly string[]): string | null {
  if (!isRecord(explore)) return 'explore must be an object, such as { crashes: 1, timers: 2 }';
  const { within, ...bounds } = explore;
  if (!FUNCTION_OR_ABSENT.includes(typeof within)) return 'explore.within must be a function';
  const error = validateBounds(bounds, timers);
  return error === null ? null : `explore: ${error}`;
}

function validateProperties(
  families: readonly PropertyFamily<ProcessTypes>[],
  objectives: Objectives,
): string | null {
  const ids = new Set([...BUILT_IN, ...objectiveProperties(objectives)].map(({ id }) => id));
  ids.add(REQUESTS_DELIVERED);
  for (const [at, family] of families.entries()) {
    if (!isRecord(family) || typeof family.monitor !== 'function')
      return `properties[${at}] must be created with always('…', …), or be a monitor with its properties`;
    const stated: readonly PropertyInfo[] = family.properties;
    if (!Array.isArray(stated) || stated.length === 0)
      return `properties[${at}] ('${family.name}') states no property: nothing that its monitor reports would count`;
    for (const { id, sentence } of family.properties) {
      if (ids.has(id)) return `two properties have the id '${id}' ('${sentence}'): reword one of them`;
      ids.add(id);
    }
  }
  return null;
}

function validateFormatters(formatters: unknown): string | null {
  if (!isRecord(formatters)) return 'words must be an object with functions: { message, note, state, label }';
  const invalid = FORMATTER_KEYS.find((name) => !FUNCTION_OR_ABSENT.includes(typeof formatters[name]));
  return invalid === undefined ? null : `words.${invalid} must be a function`;
}

function validateRequests(
  requests: Readonly<Record<string, readonly unknown[]>>,
  nodes: readonly string[],
): string | null {
  for (const [name, bodies] of entriesAsWritten(requests)) {
    if (!nodes.includes(name))
      return `requests names '${name}', and there is no such node; available: ${nodes.join(', ')}`;
    if (!Array.isArray(bodies)) return `requests.${name} must be a list of requests for the node`;
    const invalid = bodies.findIndex((body) => findNonJson(body) !== null);
    if (invalid >= 0) return `requests.${name}[${invalid}] must be plain JSON, because traces store it`;
  }
  return null;
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}
