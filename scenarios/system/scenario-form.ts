import { mistakesOf } from '../../sim/format/yaml/problem.ts';
import { objectiveProperties, shrunkTitle } from '../../sim/index.ts';
import type {
  ChosenInput,
  InputReduction,
  PropertyInfo,
  ScenarioChoices,
  ScenarioForm,
  TraceHeader,
  Violation,
} from '../../sim/index.ts';
import { parseScenario } from '../input/file/parse-scenario.ts';
import { checkPlanSize } from '../input/file/plan-size.ts';
import { printScenario, scenarioSchema } from '../input/file/scenario-schema.ts';
import type { Scenario } from '../input/file/scenario.ts';
import { adjustedSettings } from '../runs/generate/adjusted-settings.ts';
import { generateRun } from '../runs/generate/generate-run.ts';
import type { GeneratedRun } from '../runs/generate/generated-run.ts';
import { memberName } from '../nodes/raft-cluster/system.ts';
import { withoutRegion } from '../input/regions/check-regions.ts';
import { runOf } from '../runs/shrink/candidate.ts';
import type { Candidate } from '../runs/shrink/candidate.ts';
import { withVoters } from '../runs/shrink/fewer-nodes.ts';
import { freezeScenario, withPlanOf } from '../runs/shrink/freeze.ts';
import { fileOf, runShrinker, sameFailure } from '../runs/shrink/shrink-run.ts';
import { validateRequests } from '../input/trace/plan-requests.ts';
import { configurationOf, runInputOf } from '../input/trace/run-input.ts';
import { configurationFiles } from './configuration-files.ts';
import { withPlan } from './planned-actions.ts';
import { reviewConfiguration } from './review-configuration.ts';
import {
  ALL_PROPERTIES,
  VOCABULARY,
  enabledBy,
  propertiesOf,
  subjectOf,
  validatePropertyIds,
} from './known-properties.ts';
import { closestMatch } from '../../sim/primitives/values/closest-match.ts';
import { ACCEPTS_WORK } from '../properties/recovery/accepts-work.ts';
import { EFFECTS, MEASURES } from '../properties/measures/descriptions.ts';
import { TIER_SUCCESSORS } from '../properties/former-ids.ts';
import { currentId } from '../../sim/checks/property/property-selection.ts';
import { requiredBy } from '../input/file/exercise.ts';
import { shrunkWithOf } from '../../sim/format/scenario/shrunk-with.ts';

/** See `ScenarioForm.editing`. */
const SYNONYMS = {
  'cluster.config.cluster': 'cluster.config.raft',
  'cluster.config.controller.heartbeat.state_sync_interval': 'cluster.config.controller.state_sync_interval',
};

/** The form of the built-in cluster, without any properties of a user. */
export const scenarioForm = clusterForm({ name: 'cluster', summary: 'The defaults.', system: 'either' }, []);

/**
 * Returns the cluster's form: the conversions through which the runner, which knows no system, handles its runs.
 * A `Scenario` may leave choices to the seed, and a `GeneratedRun` has made all of them.
 *
 *     YAML text           read              Scenario
 *     Scenario and seed   inputOf           GeneratedRun
 *     GeneratedRun        configurationOf   trace header (`inputIn` is the inverse)
 *     failed run          reduce            the shrinker's candidates, and their YAML text
 *
 * @param plainest the scenario that runs if none is named
 * @param userProperties the properties that a user has added with `controllerCluster`
 */
export function clusterForm(
  plainest: Scenario,
  userProperties: readonly PropertyInfo[],
): ScenarioForm<Scenario, GeneratedRun, Candidate> {
  const userIds = userProperties.map(({ id }) => id);
  // The names that a scenario file may use.
  const vocabulary = { ...VOCABULARY, properties: [...VOCABULARY.properties, ...userIds] };
  return {
    configuration: configurationFiles,
    plainest,
    editing: {
      print: printScenario,
      schema: () => scenarioSchema.jsonSchema(),
      synonyms: SYNONYMS,
      optionKeys: { nodes: 'cluster.nodes', config: 'cluster.config' },
      adjusted: adjustedSettings,
      review: reviewConfiguration,
      effects: EFFECTS,
    },
    read(file, text) {
      const parsed = parseScenario(file, text, vocabulary);
      return parsed.ok ? { value: parsed.scenario } : { mistakes: mistakesOf(parsed.problems) };
    },
    complaintAbout: (scenario, options) => validateOptions(scenario, options, userProperties),
    propertiesOf: ({ system = 'raft', objectives, acceptance, exercise }) => [
      ...propertiesOf(system, objectives, acceptance !== undefined, enabledBy(exercise)),
      ...userProperties,
    ],
    groupsOf: ({ id, tier }) => [tier, subjectOf(id)],
    groupSuccessors: TIER_SUCCESSORS,
    propertiesIn: ({ controller, objectives, acceptance, named }) => [
      ...propertiesOf(
        controller === undefined ? 'raft' : 'controllers',
        objectives,
        acceptance !== undefined,
        named,
      ),
      ...userProperties,
    ],
    // A campaign is vacuous unless it exercises every property that the scenario or the user has asked for.
    required({ system = 'raft', properties = 'all', exercise = [], objectives = {}, acceptance }, chosen) {
      const checked = [...propertiesOf(system), ...userProperties]
        .filter(({ id }) => properties === 'all' || properties.includes(id))
        .filter(({ id }) => id !== ACCEPTS_WORK || acceptance !== undefined || exercise.includes(id))
        .filter(
          ({ id, onlyIfNamed }) => onlyIfNamed !== true || properties !== 'all' || exercise.includes(id),
        )
        .map(({ id, tier }) => ({ id, groups: [tier, subjectOf(id)] }));
      const objectiveIds = objectiveProperties(objectives).map(({ id }) => id);
      // A former id requires nothing.
      const items = exercise.filter((item) => currentId(item, VOCABULARY.successors ?? []) === item);
      return [...new Set([...requiredBy(items, checked), ...objectiveIds, ...userIds, ...(chosen ?? [])])];
    },
    inputOf: (scenario, seed, { nodes, durationMicros }) =>
      generateRun(scenario, seed, {
        ...(nodes === null ? {} : { nodes }),
        ...(durationMicros === null ? {} : { duration: durationMicros }),
      }),
    withPlan,
    reduce: (scenario, run, violation, _directory, simulator) =>
      reductionOf({ scenario, run, violation, simulator }, vocabulary),
    // The header has its own fields for the scenario's name, the seed and the plan.
    configurationOf: ({ input: { scenario: _scenario, seed: _seed, plan: _plan, ...settings }, selected }) =>
      configurationOf(settings, selected),
    inputIn: (header) => readTraceHeader(header, userProperties),
  };
}

/** Returns the error message for a command-line option that does not fit the scenario, or null. */
function validateOptions(
  scenario: Scenario,
  { properties, durationMicros, nodes }: ScenarioChoices,
  userProperties: readonly PropertyInfo[],
): string | null {
  const { system = 'raft', objectives } = scenario;
  const propertyError = validatePropertyIds(properties ?? [], system, objectives, userProperties);
  if (propertyError !== null) return `--properties: ${propertyError}`;
  // A user's monitors may record any measure.
  const unknown = Object.keys(objectives?.measures ?? {})
    .sort()
    .find((name) => !Object.hasOwn(MEASURES, name));
  if (unknown !== undefined && userProperties.length === 0) {
    const names = Object.keys(MEASURES).sort();
    const nearest = closestMatch(unknown, names) ?? names.find((name) => name === `${unknown}Ms`);
    const hint = nearest === undefined ? `available: ${names.join(', ')}` : `did you mean ${nearest}?`;
    return `objectives: there is no measure '${unknown}': ${hint}`;
  }
  const members = nodes === null ? 0 : nodes + (scenario.cluster?.spares?.[1] ?? 0);
  const [unplaced] = withoutRegion(
    scenario,
    Array.from({ length: members }, (_, index) => memberName(index)),
  );
  if (unplaced !== undefined) return `--nodes: ${unplaced} is in none of the regions of ${scenario.name}`;
  // A longer run has more generated faults and requests, and their number is limited.
  const excess = durationMicros === null ? null : checkPlanSize(scenario, durationMicros);
  if (excess === null) return null;
  return `--duration: ${excess.path.join('.')} of ${scenario.name} asks for ${excess.found}, expected ${excess.expected}`;
}

/** A run that has violated a property, and the scenario from which it was generated. */
interface FailedRun {
  readonly scenario: Scenario;
  readonly run: GeneratedRun;
  readonly violation: Violation;
  /** The simulator's digest. The shrunk file records it, so that a later version can tell that the file is stale. */
  readonly simulator: string | undefined;
}

/** Returns the means to shrink a failed run. Each candidate is a scenario with a seed, so it can be written as a file. */
function reductionOf(
  { scenario, run, violation, simulator }: FailedRun,
  vocabulary: typeof VOCABULARY,
): InputReduction<GeneratedRun, Candidate> {
  const { property } = violation;
  const title = shrunkTitle(scenario.name, run.seed, violation);
  // The frozen scenario states everything that was generated, so that the shrinker can remove any part.
  const frozen = {
    ...freezeScenario(scenario, run, property),
    ...title,
    shrunkWith: shrunkWithOf(property, simulator),
  };
  return {
    name: title.name,
    start: { scenario: frozen, seed: run.seed },
    inputOf: runOf,
    withPlanOf,
    withSizeOf(candidate, { voters }) {
      const larger = withVoters(candidate.scenario, voters);
      return larger && { ...candidate, scenario: larger };
    },
    isSame: (other) => sameFailure(other, violation),
    search: ({ candidate, failure }, effectivePlanOf) =>
      runShrinker(candidate.scenario, candidate.seed, failure, effectivePlanOf),
    readsEffectivePlans: true,
    fileOf(candidate, nearby) {
      const { scenario: shrunk, seed } = candidate;
      const { shrunkWith } = shrunk;
      const measured = shrunkWith && nearby && { ...shrunk, shrunkWith: { ...shrunkWith, nearby } };
      return fileOf(measured ? { scenario: measured, seed } : candidate, vocabulary);
    },
  };
}

/** Returns the run that a trace's header describes, or an error message. The header comes from a user's file. */
function readTraceHeader(
  header: TraceHeader,
  userProperties: readonly PropertyInfo[],
): ChosenInput<GeneratedRun> | string {
  const found = runInputOf(header, ALL_PROPERTIES);
  if (typeof found === 'string') return found;
  const planError = validateRequests(header.plan.requests);
  if (planError !== null) return `the header's plan cannot be executed: ${planError}`;
  const { generated, selected } = found;
  const checked = selected ?? generated.properties ?? [];
  // A scenario with `system: either` may name properties that do not apply to the generated system.
  const propertyError = validatePropertyIds(checked, 'either', generated.objectives, userProperties);
  if (propertyError !== null) return propertyError;
  return { input: generated, selected: checked.length === 0 ? null : checked };
}
