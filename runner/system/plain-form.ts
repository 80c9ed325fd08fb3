import { isDeepStrictEqual } from 'node:util';
import { closestMatch } from '../../sim/primitives/values/closest-match.ts';
import { mistakesOf } from '../../sim/format/yaml/problem.ts';
import {
  BUILT_IN,
  DEPLOYMENT_COMPLETES,
  REQUESTS_DELIVERED,
  inputShrinker,
  kindOfFailure,
  isObjective,
  objectiveProperties,
  objectivesOf,
  readObjectives,
  shrunkTitle,
  withCause,
} from '../../sim/index.ts';
import type {
  EventOrder,
  Objectives,
  PropertyInfo,
  ScenarioForm,
  SystemInput,
  Violation,
} from '../../sim/index.ts';
import type { LoadedSystem } from '../backend/loaded-system.ts';
import { withSizeOf } from '../fix/larger-runs.ts';
import { pathFrom } from '../files/system-path.ts';
import { callUserCode, generatedInput, simplerInputs } from './own-inputs.ts';
import { keepsStated } from './keeps-stated.ts';
import { inputOf, objectivesIn, withAllGenerated, scenarioOf } from './scenario-input.ts';
import { generates, jsonSchemaOf, parseSystemScenario, printSystemScenario } from './system-scenario.ts';
import type { SystemScenario } from './system-scenario.ts';
import { WHOLE_DEFINITION } from '../../sim/checks/property/obligations.ts';
import { scenarioScope } from './scenario-scope.ts';
import { shrunkWithOf } from '../../sim/format/scenario/shrunk-with.ts';

/**
 * Returns the scenario form of an ordinary user's system: the keys that every system has, plus its own
 * settings. Paths are relative to `directory`.
 */
export function plainForm(
  loaded: LoadedSystem,
  directory: string,
): ScenarioForm<SystemScenario, SystemInput, SystemInput> {
  const { system, path } = loaded;
  const builtWith = loaded.go === undefined ? {} : { go: loaded.go };
  // Requirement ids only apply to the built-in clusters.
  const everywhere = BUILT_IN.map((info) => ({ ...info, requirements: [] }));
  const properties = (objectives: Objectives = {}): readonly PropertyInfo[] => {
    const own = system.properties;
    return [
      ...everywhere,
      ...own.filter((info) => !isObjective(info)),
      // A scenario may state other objectives than the system; their headlines stay.
      ...objectiveProperties(objectives).map((info) => ({
        ...own.find(({ id }) => id === info.id),
        ...info,
      })),
    ];
  };
  const upgraded = loaded.upgrade && { upgradeFrom: loaded.upgrade.commit };
  const plainest: SystemScenario = { name: loaded.name, summary: '', system: path };
  return {
    plainest,
    editing: {
      print: (scenario) =>
        printSystemScenario(scenario === plainest ? withAllGenerated(plainest, system) : scenario, system),
      schema: () => jsonSchemaOf(system),
    },
    read(file, text) {
      const names = { system, properties: properties().map(({ id }) => id) };
      const scenario = callUserCode(loaded, () => parseSystemScenario(file, text, names));
      return 'problems' in scenario ? { mistakes: mistakesOf(scenario.problems) } : { value: scenario };
    },
    complaintAbout(scenario, { nodes, properties: chosen }) {
      if (nodes !== null) return '--nodes cannot be used with your own system';
      const known = this.propertiesOf(scenario).map(({ id }) => id);
      const unknown = chosen?.find((id) => !known.includes(id));
      if (unknown === undefined) return null;
      const nearest = closestMatch(unknown, known);
      const hint = nearest === null ? `available: ${known.join(', ')}` : `did you mean ${nearest}?`;
      return `--properties: there is no property '${unknown}': ${hint}`;
    },
    propertiesOf: (scenario) => properties(objectivesIn(scenario, system)),
    propertiesIn: ({ objectives }) => properties(objectives),
    required(scenario) {
      const { requests = [] } = scenario;
      const listsFaults = scenario !== plainest && !generates(scenario, 'faults');
      const notRequired = new Set([
        ...BUILT_IN.map(({ id }) => id),
        ...(loaded.programSupport?.optionalProperties(listsFaults) ?? []),
      ]);
      // A scenario without requests cannot exercise their delivery.
      if (scenario !== plainest && requests.length === 0 && !generates(scenario, 'requests'))
        notRequired.add(REQUESTS_DELIVERED);
      // A scenario that lists its faults may deliberately stop a deployment halfway.
      if (listsFaults) notRequired.add(DEPLOYMENT_COMPLETES);
      // Every property of a user's system is there for a reason, so a campaign that never exercises one is
      // vacuous.
      return this.propertiesOf(scenario)
        .map(({ id }) => id)
        .filter((id) => !notRequired.has(id));
    },
    scopeOf: (scenario) => (scenario === plainest ? WHOLE_DEFINITION : scenarioScope(scenario, system)),
    inputOf(scenario, seed, { durationMicros }, quick = false) {
      const chaos = durationMicros ?? undefined;
      if (scenario === plainest) return generatedInput(loaded, seed, chaos, quick);
      const lasting = chaos === undefined ? scenario : { ...scenario, duration: [chaos, chaos] as const };
      return callUserCode(loaded, () => inputOf(lasting, seed, system));
    },
    reduce(scenario, input, violation, folder, simulator) {
      const title = {
        ...shrunkTitle(scenario.name, input.seed, violation),
        system: pathFrom(folder, path, directory),
        ...upgraded,
        properties: [violation.property],
        shrunkWith: { ...shrunkWithOf(violation.property, simulator), ...builtWith },
      };
      const kindOf = (failure: Violation): string =>
        kindOfFailure(withCause(failure), system.build(input, true));
      const kind = kindOf(violation);
      const { objectives, ...others } = input;
      // A scenario file has no calibration.
      delete others.calibration;
      const missed = objectivesOf(objectives, {}, title.properties);
      return {
        name: title.name,
        start: missed === undefined ? others : { ...others, objectives: missed },
        inputOf: (candidate) => candidate,
        withPlanOf: (_candidate, other) => other,
        withSizeOf: (candidate, other) => withSizeOf(candidate, other, system),
        isSame: (other) => kindOf(other) === kind,
        search: (failing) =>
          inputShrinker(
            failing,
            (candidate) => simplerInputs(loaded, candidate),
            (candidate, start) => missed === undefined || keepsStated(scenario, candidate, start),
          ),
        fileOf(candidate, nearby) {
          const measured = nearby && { shrunkWith: { ...title.shrunkWith, nearby } };
          const text = printSystemScenario(
            scenarioOf({ ...title, ...measured }, candidate, system.programs !== undefined),
            system,
          );
          const read = parseSystemScenario('shrunk.yaml', text, { system, properties: title.properties });
          if ('problems' in read || read.seed === undefined) return null;
          return isDeepStrictEqual(inputOf(read, read.seed, system), candidate) ? text : null;
        },
      };
    },
    configurationOf({
      input: { profile, span, settings, objectives, order, calibration, acceptanceSteps },
      selected,
    }) {
      return {
        system: MODULE,
        module: path,
        moduleDigest: loaded.digest,
        ...builtWith,
        profile,
        span,
        selected,
        ...upgraded,
        ...(acceptanceSteps !== undefined && { acceptanceSteps }),
        ...(order !== undefined && { order }),
        ...(calibration !== undefined && { calibration }),
        ...(settings !== undefined && { settings }),
        ...(objectives !== undefined && { objectives }),
      };
    },
    inputIn({ seed, plan, configuration }) {
      if (!isSystemConfiguration(configuration)) return 'this is not the trace of a system';
      const { profile, span, settings, objectives, order, selected, calibration, acceptanceSteps } =
        configuration;
      const stated = {
        ...(acceptanceSteps !== undefined && { acceptanceSteps }),
        ...(calibration !== undefined && { calibration }),
        ...(order !== undefined && { order }),
        ...(settings !== undefined && { settings }),
        ...(objectives !== undefined && { objectives }),
      };
      return { input: { seed, plan, profile, span, ...stated }, selected };
    },
  };
}

/** The `system` value in a trace's header that marks a user's system rather than a built-in cluster. */
export const MODULE = 'module';

/** The configuration in the header of a trace of a user's system. */
export interface SystemConfiguration {
  readonly system: typeof MODULE;
  /** Path of the module, from the directory in which the command was given. */
  readonly module: string;
  readonly moduleDigest: string;
  /** The Go version that built the system's Go programs, if it has any. */
  readonly go?: string;
  /** The commit whose code the programs start with. If absent, they start with the working tree. */
  readonly upgradeFrom?: string;
  readonly profile: SystemInput['profile'];
  readonly span: SystemInput['span'];
  readonly selected: readonly string[] | null;
  /** The values of the system's own settings, if it has any. */
  readonly settings?: NonNullable<SystemInput['settings']>;
  /** The fixed order of events. If absent, the seed decides the order. */
  readonly order?: EventOrder;
  /**
   * The measured startup and service times from which the run's requests were generated, if the system is a
   * service.
   */
  readonly calibration?: NonNullable<SystemInput['calibration']>;
  /** The steps of the acceptance phase, if the run has one. */
  readonly acceptanceSteps?: readonly string[];
  /** The service-level objectives, if there are any. */
  readonly objectives?: Objectives;
}

/** Whether a header's configuration is that of a user's system. */
export function isSystemConfiguration(value: unknown): value is SystemConfiguration {
  if (typeof value !== 'object' || value === null) return false;
  const {
    system,
    module,
    moduleDigest,
    go = '',
    upgradeFrom = '',
    profile,
    span,
    selected,
    objectives,
    order,
    acceptanceSteps = [],
  } = value as Partial<Record<keyof SystemConfiguration, unknown>>;
  return (
    system === MODULE &&
    typeof module === 'string' &&
    typeof moduleDigest === 'string' &&
    Array.isArray(acceptanceSteps) &&
    typeof go === 'string' &&
    typeof upgradeFrom === 'string' &&
    [profile, span].every((part) => typeof part === 'object' && part !== null) &&
    (order === undefined ||
      (Array.isArray(order) && order.every((step) => typeof step === 'object' && step !== null))) &&
    (objectives === undefined || typeof readObjectives(objectives) === 'object') &&
    (selected === null || (Array.isArray(selected) && selected.every((id) => typeof id === 'string')))
  );
}
