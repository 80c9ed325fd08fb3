import { isNode, isScalar, isMap, isSeq } from 'yaml';
import type { Node } from 'yaml';
import {
  PEER,
  formatDuration,
  isParticipant,
  nodesOfFault,
  objectiveProperties,
} from '../../../sim/index.ts';
import type { PropertyInfo } from '../../../sim/index.ts';
import { MAX_RUN } from '../../../sim/format/scenario-defaults.ts';
import { closestMatch } from '../../../sim/primitives/values/closest-match.ts';
import { YamlLocation } from '../../../sim/format/yaml/yaml-location.ts';
import type { NameReference } from '../../../sim/format/yaml/yaml-location.ts';
import { UNREADABLE } from '../../../sim/format/yaml/schema.ts';
import type { Schema } from '../../../sim/format/yaml/schema.ts';
import type { YamlValue, YamlSource } from '../../../sim/format/yaml/yaml-source.ts';
import { isOutsider } from '../../nodes/raft-cluster/outsiders.ts';
import { hasPeer } from '../../nodes/raft-cluster/states.ts';
import { BALANCER, clientName, memberName, OPERATOR } from '../../nodes/raft-cluster/system.ts';
import type { ControllerConfiguration } from '../configuration/configuration-schema.ts';
import { checkRegions } from '../regions/check-regions.ts';
import { nodesNamed, regionNames } from '../regions/regions.ts';
import { NODE_SETTINGS, SETTINGS } from '../settings/table.ts';
import { statedIn } from '../settings/values.ts';
import { actionKeyOf, changesVersion, nodesOfAction } from './scenario.ts';
import type { Scenario } from './scenario.ts';
import { DEFAULTS } from './defaults.ts';
import { SYMBOLS } from './node-schemas.ts';
import { checkOperator } from './check-operator.ts';
import type { ReportProblem } from './check-operator.ts';
import { PRESET_SPARES } from './default-faults.ts';
import { checkPlanSize, longestPeriods } from './plan-size.ts';
import { systemSchema } from './scenario-schema.ts';
import { chaosSchema, clusterSchema, networkSchema, workloadSchema } from './section-schemas.ts';
import type { ClusterSettings, WorkloadSettings } from './section-schemas.ts';
import { isRequiredId } from './exercise.ts';
import { currentId } from '../../../sim/checks/property/property-selection.ts';
import type { PropertyNames } from '../../../sim/checks/property/property-selection.ts';

/** The keys and list indexes that lead to a value, as the file spells them. */
type Path = readonly (string | number)[];

/**
 * Validates the rules of a scenario that span several values: that nodes and properties exist, and that
 * settings are consistent. `scenario` is null if parts of it are invalid. Names are still checked then,
 * provided that the cluster's size can be read.
 *
 * It runs after the schema has read the file with the same `top`, which collects the names in
 * `top.references`. Problems are sorted by position afterwards. A setting that may be a range is `[min, max]`
 * here, and durations are in microseconds.
 */
export function checkScenario(
  scenario: Scenario | null,
  source: YamlSource,
  top: YamlLocation,
  vocabulary: Vocabulary,
): void {
  // If the file is invalid, allow the properties of all objectives.
  const objectives = objectiveProperties(scenario === null ? undefined : (scenario.objectives ?? {}));
  const known = knownNames(source, vocabulary, objectives);
  checkReferences(top.references, known);
  if (scenario === null) return;
  const report = (path: Path, found: string, expected: string): void => {
    const node = nodeAt(source, path);
    locationOf(top, path).report(node, { found, expected });
  };
  checkTimes(scenario, report);
  checkSize(scenario, report);
  checkTimeouts(scenario, report);
  checkHeartbeats(scenario, report);
  checkGroups(scenario, report);
  checkRegions(scenario, known.members ?? [], report);
  checkParticipants(scenario, report);
  checkWeights(scenario, report);
  checkExercise(scenario, report);
  checkBalancer(scenario, report);
  checkOperator(scenario, nodeAt(source, ['chaos', 'preset']) !== nodeAt(source, ['chaos']), report);
  checkSystem(scenario, source, report);
  checkUpgrades(scenario, report);
}

function checkUpgrades({ upgradeFrom, faults = [] }: Scenario, report: ReportProblem): void {
  const position = faults.findIndex(changesVersion);
  if (upgradeFrom === undefined && position >= 0)
    report(
      ['faults', position],
      'a change of version',
      'the key upgradeFrom, with the commit that the controllers start with',
    );
}

/**
 * Returns the names that the file may use. It parses the relevant sections again, without reporting problems.
 */
function knownNames(
  source: YamlSource,
  vocabulary: Vocabulary,
  objectives: readonly PropertyInfo[],
): KnownNames {
  const system = reread(source, 'system', systemSchema);
  const cluster = reread(source, 'cluster', clusterSchema);
  const workload = reread(source, 'workload', workloadSchema);
  const chaos = reread(source, 'chaos', chaosSchema);
  const network = reread(source, 'network', networkSchema);
  const { swarm } = DEFAULTS;
  const swarming = chaos !== UNREADABLE && chaos?.swarm === true;
  const hasPreset = chaos !== UNREADABLE && chaos?.preset !== undefined;
  const names = (count: number, nameOf: (index: number) => string): string[] =>
    Array.from({ length: count }, (_, index) => nameOf(index));
  const nodes = (settings: ClusterSettings | undefined): number =>
    (settings?.nodes?.[1] ?? (swarming ? swarm.nodes : DEFAULTS.nodes)) +
    (settings?.spares?.[1] ?? (hasPreset ? PRESET_SPARES : swarming ? swarm.spares : DEFAULTS.spares));
  const clients = (settings: WorkloadSettings | undefined): number =>
    settings?.clients?.[1] ?? (swarming ? swarm.clients : DEFAULTS.clients);
  return {
    members: cluster === UNREADABLE ? null : names(nodes(cluster), memberName),
    clients: workload === UNREADABLE ? null : names(clients(workload), clientName),
    regions: network === UNREADABLE ? null : regionNames(network),
    properties: [...vocabulary.properties, ...objectives.map(({ id }) => id)],
    successors: vocabulary.successors ?? [],
    foreign: system === 'controllers' || system === 'either' ? [] : (vocabulary.ofControllers ?? []),
  };
}

/** Parses a top-level section, and discards its problems. Returns undefined if the file lacks it. */
function reread<T>(source: YamlSource, key: string, schema: Schema<T>): T | undefined | typeof UNREADABLE {
  const node = nodeAt(source, [key]);
  return node === source.root
    ? undefined
    : schema.read(node as YamlValue, new YamlLocation(source, key, [], []));
}

interface KnownNames {
  /** The names of the members, or null if the cluster's size could not be parsed. */
  readonly members: readonly string[] | null;
  readonly clients: readonly string[] | null;
  readonly regions: readonly string[] | null;
  readonly properties: readonly string[];
  readonly successors: readonly PropertyNames[];
  /** The properties that exist, but not for this system. */
  readonly foreign: readonly string[];
}

function checkReferences(references: readonly NameReference[], known: KnownNames): void {
  for (const { of, name, node, place: location } of references) {
    if (of === 'property') {
      const id = currentId(name, known.successors);
      if (known.foreign.includes(id)) {
        location.report(node, {
          found: `${name}, a property of controllers`,
          expected: 'a property of plain Raft members, or system: controllers',
        });
        continue;
      }
      if (known.properties.includes(id)) continue;
      const nearest = closestMatch(name, known.properties);
      location.report(node, {
        found: `the unknown property ${name}`,
        expected: 'the id of a property (see list properties)',
        nearest,
      });
      continue;
    }
    if (known.members === null || known.clients === null) continue;
    if (of === 'asker') {
      const requesters = [OPERATOR, ...known.clients];
      if (requesters.includes(name)) continue;
      const expected = `operator${known.clients.length === 0 ? '' : `, or one of client1 to ${known.clients.at(-1) ?? ''}`}`;
      location.report(node, { found: name, expected, nearest: closestMatch(name, requesters) });
      continue;
    }
    const regions = of === 'side' ? known.regions : [];
    if (regions === null) continue;
    // `--config` can add a balancer, so the file may name one that it lacks.
    const others = of === 'member' ? [] : [OPERATOR, ...(of === 'node' ? [] : [BALANCER])];
    const clients = of === 'member' ? [] : known.clients;
    const names = [...known.members, ...clients, ...others, ...regions];
    const takesSymbols = of !== 'located';
    if (names.includes(name) || (takesSymbols && (SYMBOLS.includes(name) || isParticipant(name)))) continue;
    // Seeds delay the messages of the outsiders that an operator asks to join, and shrinking writes that down.
    if (of !== 'member' && takesSymbols && isOutsider(name)) continue;
    const choices = [
      `ctrl1 to ${known.members.at(-1) ?? ''}`,
      ...clients.slice(-1).map((last) => `client1 to ${last}`),
      ...others,
      ...(regions.length === 0 ? [] : [`a region (${regions.join(', ')})`]),
      ...(takesSymbols ? ['or a symbol ("@leader", "@follower", "@learner", "@removed")'] : []),
    ];
    const expected = `one of this scenario's nodes: ${choices.join(', ')}`;
    location.report(node, {
      found: `the unknown node ${name}`,
      expected,
      nearest: closestMatch(name, [...(takesSymbols ? SYMBOLS : []), ...names]),
    });
  }
}

function checkTimes(scenario: Scenario, report: ReportProblem): void {
  const end = scenario.duration?.[1] ?? DEFAULTS.duration;
  const expected = `a time before the end of the run's ${formatDuration(end)} (duration)`;
  scenario.faults?.forEach((action, index) => {
    if (action.at >= end) report(['faults', index, 'at'], formatDuration(action.at), expected);
  });
  scenario.requests?.forEach((request, index) => {
    if (request.at >= end) report(['requests', index, 'at'], formatDuration(request.at), expected);
  });
}

function checkSize(scenario: Scenario, report: ReportProblem): void {
  const { chaos, workload } = scenario;
  const duration = scenario.duration?.[1] ?? DEFAULTS.duration;
  const longest = Math.max(duration, longestPeriods(scenario));
  const longerPeriod =
    (chaos?.trialsFor?.[1] ?? 0) > (chaos?.randomFor?.[1] ?? 0) ? 'trialsFor' : 'randomFor';
  const lengthPath = longest > duration ? ['chaos', longerPeriod] : ['duration'];
  if (longest > MAX_RUN) {
    const expected = `at most ${formatDuration(MAX_RUN)} for the episodes, trialsFor and randomFor together`;
    return report(lengthPath, `a run of up to ${formatDuration(longest)}`, expected);
  }
  const excess = checkPlanSize(scenario, longest);
  if (excess === null) return;
  const [, key] = excess.path;
  // If the setting is a default or is drawn by the swarm, report the problem at the run's length.
  const stated =
    key === 'idle' || key === 'rate' ? workload?.[key] : typeof key === 'number' ? key : chaos?.[key];
  report(stated === undefined ? lengthPath : excess.path, excess.found, excess.expected);
}

function checkTimeouts(scenario: Scenario, report: ReportProblem): void {
  const raft = scenario.cluster?.config?.raft;
  if (raft === undefined) return;
  const path = ['cluster', 'config', 'raft'];
  const { heartbeatTimeout, leaderLeaseTimeout, heartbeatInterval } = raft;
  const shortest = heartbeatTimeout?.[0] ?? DEFAULTS.raft.heartbeatTimeout;
  if (leaderLeaseTimeout !== undefined && leaderLeaseTimeout[1] > shortest) {
    const expected = `at most heartbeatTimeout, ${formatDuration(shortest)}`;
    report([...path, 'leaderLeaseTimeout'], formatDuration(leaderLeaseTimeout[1]), expected);
  }
  if (heartbeatInterval !== undefined && heartbeatInterval[1] >= shortest) {
    const expected = `less than heartbeatTimeout, ${formatDuration(shortest)}`;
    report([...path, 'heartbeatInterval'], formatDuration(heartbeatInterval[1]), expected);
  }
}

/**
 * Checks that the offline timeout exceeds two heartbeat intervals, which pass between two proofs of life.
 * Otherwise controllers would repeatedly appear offline.
 */
function checkHeartbeats(scenario: Scenario, report: ReportProblem): void {
  const heartbeat = scenario.cluster?.config?.controller?.heartbeat;
  const { interval, base_timeout: stated } = heartbeat ?? {};
  const longest = 2 * (interval?.[1] ?? DEFAULTS.controller.heartbeat.interval);
  const shortest = stated?.[0] ?? DEFAULTS.controller.heartbeat.baseTimeout;
  if (heartbeat === undefined || longest < shortest) return;
  const path = ['cluster', 'config', 'controller', 'heartbeat'];
  const why = 'proof that a controller is there is up to two intervals and a round trip old';
  if (interval !== undefined) {
    const expected = `less than half of base_timeout, ${formatDuration(shortest)}: ${why}`;
    report([...path, 'interval'], formatDuration(interval[1]), expected);
  } else {
    const expected = `more than twice interval, ${formatDuration(longest / 2)} by default: ${why}`;
    report([...path, 'base_timeout'], formatDuration(shortest), expected);
  }
}

function checkGroups(scenario: Scenario, report: ReportProblem): void {
  scenario.faults?.forEach((action, index) => {
    if (!('fault' in action)) return;
    const { fault } = action;
    if (fault.kind === 'partition') {
      const seen = new Set<string>();
      fault.groups.forEach((group, g) => {
        group.forEach((name, n) => {
          const nodes = nodesNamed(name, scenario.network?.regions);
          // Each further `@follower` or `@learner` is another node.
          const repeated = nodes.find(
            (node) => seen.has(node) && node !== '@follower' && node !== '@learner',
          );
          if (repeated !== undefined)
            report(
              ['faults', index, 'partition', g, n],
              `${repeated} a second time`,
              'each member in one group',
            );
          for (const node of nodes) seen.add(node);
        });
      });
    }
    if ('link' in fault && fault.link.from === fault.link.to) {
      report(['faults', index, actionKeyOf(action)], 'a link from a node to itself', 'two different nodes');
    }
  });
}

function checkParticipants({ faults }: Scenario, report: ReportProblem): void {
  faults?.forEach((action, index) => {
    const nodes = 'fault' in action ? nodesOfFault(action.fault) : nodesOfAction(action.operator);
    const participant = nodes.find(isParticipant);
    const path = ['faults', index, actionKeyOf(action)];
    const state = action.after?.state;
    if (state === undefined && participant !== undefined)
      report(
        path,
        `${participant} without a state`,
        'a state to wait for (after), which says what node that is',
      );
    if (state !== undefined && nodes.includes(PEER) && !hasPeer(state))
      report(path, PEER, `@actor or another node, because the state ${state} has only one participant`);
  });
}

function checkWeights(scenario: Scenario, report: ReportProblem): void {
  const tables: readonly (readonly [path: Path, table: Readonly<Record<string, number>> | undefined])[] = [
    [['chaos', 'kinds'], scenario.chaos?.kinds],
    [['chaos', 'partitions'], scenario.chaos?.partitions],
    [['workload', 'mix'], scenario.workload?.mix],
  ];
  for (const [path, table] of tables) {
    if (table === undefined) continue;
    if (Object.values(table).every((weight) => weight === 0)) {
      report(path, 'no weight above 0', 'at least one weight above 0');
    }
  }
}

function checkExercise(scenario: Scenario, report: ReportProblem): void {
  const { properties } = scenario;
  if (properties === undefined || properties === 'all') return;
  scenario.exercise?.forEach((id, index) => {
    if (properties.includes(id) || !isRequiredId(id)) return;
    report(['exercise', index], id, 'a property that is also in the list of properties');
  });
}

/**
 * Checks that HTTP and discovery are used only with controllers, and that a workload goes through a balancer
 * only if there is one.
 */
function checkBalancer({ system, balancer, discovery, workload }: Scenario, report: ReportProblem): void {
  if (system !== 'controllers') {
    const expected = 'system: controllers, because plain Raft members serve no HTTP';
    if (balancer !== undefined) report(['balancer'], 'a load balancer', expected);
    if (workload?.visits !== undefined) report(['workload', 'visits'], 'HTTP requests', expected);
    if (workload?.lists !== undefined) report(['workload', 'lists'], 'list requests', expected);
  }
  if (discovery !== undefined && system !== 'controllers') {
    const expected = 'system: controllers, because plain Raft members do not search for others';
    report(['discovery'], 'discovery services', expected);
  }
  if (workload?.through === 'balancer' && balancer === undefined) {
    report(
      ['workload', 'through'],
      'balancer, but there is none',
      'members, or a load balancer (balancer: {})',
    );
  }
}

/** Reports the settings that would silently have no effect on plain Raft members. */
function checkSystem(scenario: Scenario, source: YamlSource, report: ReportProblem): void {
  const expected = 'system: controllers or either, because it has no effect on plain Raft members';
  for (const { path, found } of ignoredSettingsOf(scenario)) {
    // `cluster` is another name of the section `raft`.
    const renamed = path.map((key) => (key === 'raft' && path[1] === 'config' ? 'cluster' : key));
    const written = nodeAt(source, path) === nodeAt(source, path.slice(0, 2)) ? renamed : path;
    report(written, found, expected);
  }
}

/** Returns the YAML node at a path, or at its longest existing prefix. */
function nodeAt(source: YamlSource, path: Path): Node {
  let node: Node = source.root;
  for (const step of path) {
    const next: unknown = isMap(node)
      ? node.items.find((pair) => isScalar(pair.key) && pair.key.value === step)?.value
      : isSeq(node)
        ? node.items[Number(step)]
        : undefined;
    if (!isNode(next)) return node;
    node = next;
  }
  return node;
}

function locationOf(top: YamlLocation, path: Path): YamlLocation {
  return path.reduce(
    (location, step) => (typeof step === 'number' ? location.item(step) : location.key(step)),
    top,
  );
}

/** A setting in a scenario that plain Raft members ignore. */
interface IgnoredSetting {
  readonly path: readonly string[];
  readonly found: string;
}

/** The keys of the `raft` section that only controllers use. */
const RAFT_KEYS_OF_CONTROLLERS = SETTINGS.filter(
  ({ section, field }) => section === 'raft' && !field.startsWith('options.'),
);

/**
 * Returns the controller settings of a scenario whose members are plain Raft members, in the order of the
 * schema.
 */
export function ignoredSettingsOf({ system, cluster = {}, acceptance }: Scenario): readonly IgnoredSetting[] {
  if (system === 'controllers' || system === 'either') return [];
  const ignored: IgnoredSetting[] = [];
  if (acceptance !== undefined) ignored.push({ path: ['acceptance'], found: 'an acceptance phase' });
  if (cluster.preferredLeaders !== undefined) {
    ignored.push({ path: ['cluster', 'preferredLeaders'], found: 'preferred leaders' });
  }
  if (cluster.config !== undefined) ignored.push(...ofConfiguration(cluster.config));
  const perNode = cluster.perNode ?? {};
  for (const name of Object.keys(perNode).sort()) {
    for (const setting of NODE_SETTINGS)
      if (!setting.field.startsWith('options.') && statedIn(perNode[name] ?? {}, setting) !== undefined)
        ignored.push({ path: ['cluster', 'perNode', name, 'raft', setting.key], found: setting.key });
  }
  return ignored;
}

function ofConfiguration(config: ControllerConfiguration): readonly IgnoredSetting[] {
  const path = ['cluster', 'config'];
  const sections = (['controller', 'discovery', 'eviction'] as const)
    .filter((section) => config[section] !== undefined)
    .map((section) => ({ path: [...path, section], found: `the section ${section}` }));
  const keys = RAFT_KEYS_OF_CONTROLLERS.filter((setting) => statedIn(config, setting) !== undefined).map(
    ({ key }) => {
      return { path: [...path, 'raft', key], found: key };
    },
  );
  return [...keys, ...sections];
}

/** The names that a scenario file may use and that the system defines. */
export interface Vocabulary {
  /** The ids of all properties. */
  readonly properties: readonly string[];
  /** The ids of the properties that apply only to controllers, and not to plain Raft members. */
  readonly ofControllers?: readonly string[];
  /** The properties that have former ids. */
  readonly successors?: readonly PropertyNames[];
}
