import { mistakesOf } from '../../sim/format/yaml/problem.ts';
import { objectiveProperties, shrunkTitle } from '../../sim/index.ts';
import type { NodeConfiguration, PropertyInfo, ScenarioForm } from '../../sim/index.ts';
import type { ControllerConfiguration } from '../configuration/configuration-schema.ts';
import { DEFAULT_VOTE_GUARD, withDefaults } from '../configuration/defaults.ts';
import { settingsOf } from '../configuration/node-settings.ts';
import { parseConfiguration } from '../configuration/parse-configuration.ts';
import { parseScenario } from '../file/parse-scenario.ts';
import { checkPlanSize } from '../file/plan-size.ts';
import type { Scenario } from '../file/scenario.ts';
import { generateRun } from '../generate/generate-run.ts';
import type { GeneratedRun } from '../generate/generated-run.ts';
import type { Candidate } from '../shrink/candidate.ts';
import { freezeScenario, withPlanOf } from '../shrink/freeze.ts';
import { fileOf, runShrinker, sameFailure } from '../shrink/shrink-run.ts';
import { validateRequests } from '../trace/plan-requests.ts';
import { configurationOf, runInputOf } from '../trace/run-input.ts';
import { VOCABULARY, propertiesOf, validatePropertyIds } from './known-properties.ts';

const configuration: NodeConfiguration<Scenario> = {
  settingsOf(file, text, environment) {
    const parsed = parseConfiguration(file, text, environment);
    if (!parsed.ok) return { mistakes: mistakesOf(parsed.problems) };
    const { start, ignored, differences, faults } = parsed;
    if (faults.length > 0) return { mistakes: mistakesOf(faults) };
    return { value: { ...settingsOf(parsed.configuration), start }, ignored: [...ignored, ...differences] };
  },
  applied(scenario, file, text, environment) {
    const parsed = parseConfiguration(file, text, environment);
    if (!parsed.ok) return { mistakes: mistakesOf(parsed.problems) };
    const ignored = [...parsed.ignored, ...mistakesOf(parsed.faults), ...parsed.differences];
    return { value: withConfiguration(scenario, parsed.configuration), ignored };
  },
};

/** The scenario format of the cluster, which converts its scenarios to run inputs and back. */
export const scenarioForm = clusterForm({ name: 'cluster', summary: 'The defaults.', system: 'either' }, []);

/**
 * Returns the scenario format of a cluster that runs `plainest` if no scenario is named, and also has the
 * properties in `own`.
 */
export function clusterForm(
  plainest: Scenario,
  own: readonly PropertyInfo[],
): ScenarioForm<Scenario, GeneratedRun, Candidate> {
  const ownIds = own.map(({ id }) => id);
  const vocabulary = { ...VOCABULARY, properties: [...VOCABULARY.properties, ...ownIds] };
  return {
    configuration,
    plainest,
    read(file, text) {
      const parsed = parseScenario(file, text, vocabulary);
      return parsed.ok ? { value: parsed.scenario } : { mistakes: mistakesOf(parsed.problems) };
    },
    complaintAbout(scenario, { properties, durationMicros }) {
      const unknown = validatePropertyIds(
        properties ?? [],
        scenario.system ?? 'raft',
        scenario.objectives,
        own,
      );
      if (unknown !== null) return `--properties: ${unknown}`;
      const excess = durationMicros === null ? null : checkPlanSize(scenario, durationMicros);
      if (excess === null) return null;
      return `--duration: ${excess.path.join('.')} of ${scenario.name} asks for ${excess.found}, expected ${excess.expected}`;
    },
    propertiesOf: ({ system = 'raft', objectives }) => [...propertiesOf(system, objectives), ...own],
    propertiesIn: ({ controller, objectives }) => [
      ...propertiesOf(controller === undefined ? 'raft' : 'controllers', objectives),
      ...own,
    ],
    // The properties that the user has named are required in addition to the scenario's.
    required({ exercise = [], objectives = {} }, chosen) {
      const objectiveIds = objectiveProperties(objectives).map(({ id }) => id);
      return [...new Set([...exercise, ...objectiveIds, ...ownIds, ...(chosen ?? [])])];
    },
    inputOf: (scenario, seed, { nodes, durationMicros }) =>
      generateRun(scenario, seed, {
        ...(nodes === null ? {} : { nodes }),
        ...(durationMicros === null ? {} : { duration: durationMicros }),
      }),
    reduce(scenario, generated, violation, _directory, simulator) {
      const title = {
        ...shrunkTitle(scenario.name, generated.seed, violation),
        ...(simulator !== undefined && { shrunkWith: { simulator, property: violation.property } }),
      };
      return {
        name: title.name,
        // Shrinking starts from the frozen scenario, which states everything that was generated.
        start: {
          scenario: { ...freezeScenario(scenario, generated, violation.property), ...title },
          seed: generated.seed,
        },
        inputOf: (candidate) => generateRun(candidate.scenario, candidate.seed),
        withPlanOf,
        isSame: (other) => sameFailure(other, violation),
        search: ({ candidate, failure }) => runShrinker(candidate.scenario, candidate.seed, failure),
        fileOf: (candidate) => fileOf(candidate, vocabulary),
      };
    },
    configurationOf({ input: { scenario: _scenario, seed: _seed, plan: _plan, ...drawn }, selected }) {
      return configurationOf(drawn, selected);
    },
    inputIn(header) {
      const found = runInputOf(header);
      if (typeof found === 'string') return found;
      const invalid = validateRequests(header.plan.requests);
      if (invalid !== null) return `the header's plan cannot be executed: ${invalid}`;
      const { generated, selected } = found;
      const checked = selected ?? generated.properties ?? [];
      // A scenario with `system: either` may name properties that do not apply to the generated system.
      const unknown = validatePropertyIds(checked, 'either', generated.objectives, own);
      if (unknown !== null) return unknown;
      return { input: generated, selected: checked.length === 0 ? null : checked };
    },
  };
}

/**
 * Returns the scenario with every controller configured by a file. The defaults are filled in, so that a
 * swarm draws none of these settings. The scenario keeps its own discovery and per-node settings. The
 * controller's address is omitted: it has no effect, and may contain the value of an environment variable,
 * which must not leak into traces or scenario files.
 */
function withConfiguration(scenario: Scenario, configuration: ControllerConfiguration): Scenario {
  const discovery = scenario.cluster?.config?.discovery ?? {};
  const { raft, controller, eviction } = withDefaults(configuration);
  const voteGuard = raft.voteGuard ?? DEFAULT_VOTE_GUARD.controllers;
  const config = { raft: { ...raft, voteGuard }, controller, eviction, discovery };
  return { ...scenario, cluster: { ...scenario.cluster, config } };
}
