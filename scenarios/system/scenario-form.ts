import { mistakesOf } from '../../sim/format/yaml/problem.ts';
import { objectiveProperties, shrunkTitle } from '../../sim/index.ts';
import type { NodeConfiguration, PropertyInfo, ScenarioForm } from '../../sim/index.ts';
import { settingsOf } from '../configuration/node-settings.ts';
import { parseConfiguration } from '../configuration/parse-configuration.ts';
import { parseScenario } from '../file/parse-scenario.ts';
import { checkPlanSize } from '../file/plan-size.ts';
import type { Scenario } from '../file/scenario.ts';
import { generateRun } from '../generate/generate-run.ts';
import type { GeneratedRun } from '../generate/generated-run.ts';
import { VOCABULARY, complaintAbout, propertiesOf } from './known-properties.ts';
import type { Candidate } from '../shrink/candidate.ts';
import { frozen, withPlanOf } from '../shrink/freeze.ts';
import { fileOf, runShrinker, sameFailure } from '../shrink/shrink-run.ts';
import { strangeRequest } from '../trace/plan-requests.ts';
import { configurationOf, runInputOf } from '../trace/run-input.ts';
import { withDefaults } from '../configuration/defaults.ts';
import type { ControllerConfiguration } from '../configuration/configuration-shape.ts';

const configuration: NodeConfiguration<Scenario> = {
  settingsOf(file, text, environment) {
    const parsed = parseConfiguration(file, text, environment);
    if (!parsed.ok) return { mistakes: mistakesOf(parsed.problems) };
    const { start, ignored, faults } = parsed;
    if (faults.length > 0) return { mistakes: mistakesOf(faults) };
    return { value: { ...settingsOf(parsed.configuration), start }, ignored };
  },
  applied(scenario, file, text, environment) {
    const parsed = parseConfiguration(file, text, environment);
    if (!parsed.ok) return { mistakes: mistakesOf(parsed.problems) };
    const ignored = [...parsed.ignored, ...mistakesOf(parsed.faults)];
    return { value: withConfiguration(scenario, parsed.configuration), ignored };
  },
};

/** How a scenario of controllers, or of plain Raft members, becomes the input of a run, and back. */
export const scenarioForm = clusterForm({ name: 'cluster', summary: 'The defaults.', system: 'either' }, []);

/** The form of a cluster that runs `plainest` where no scenario is named, and has the properties of `own` too. */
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
      const unknown = complaintAbout(properties ?? [], scenario.system ?? 'raft', scenario.objectives, own);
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
    // What the user left out is not asked for either; what the user has named is, whatever the scenario requires.
    required({ exercise = [], objectives = {} }, chosen) {
      const promised = objectiveProperties(objectives).map(({ id }) => id);
      return [...new Set([...exercise, ...promised, ...ownIds, ...(chosen ?? [])])];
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
        // Everything in it that was generated.
        start: {
          scenario: { ...frozen(scenario, generated, violation.property), ...title },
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
      const strange = strangeRequest(header.plan.requests);
      if (strange !== null) return `the header's plan cannot be executed: ${strange}`;
      const { generated, selected } = found;
      const checked = selected ?? generated.properties ?? [];
      // Where a scenario simulates either, it may name properties that say nothing of what was generated.
      const unknown = complaintAbout(checked, 'either', generated.objectives, own);
      if (unknown !== null) return unknown;
      return { input: generated, selected: checked.length === 0 ? null : checked };
    },
  };
}

/**
 * The scenario with every controller configured as a file says, with the defaults for what the file leaves out, so that a
 * swarm draws nothing of it. How the simulated nodes find each other stays the scenario's affair, and so does what it
 * states for single nodes. The controller's own address is left out: it has no effect, and may hold the value of a variable
 * of the environment, which no trace and no scenario file is to repeat.
 */
function withConfiguration(scenario: Scenario, configuration: ControllerConfiguration): Scenario {
  const discovery = scenario.cluster?.config?.discovery ?? {};
  const { raft, controller, eviction } = withDefaults(configuration);
  const config = { raft, controller, eviction, discovery };
  return { ...scenario, cluster: { ...scenario.cluster, config } };
}
