import type { CommonScenario, ScenarioChoices } from '../../sim/index.ts';
import { DEFAULT_SYSTEM } from '../built-in/default-system.ts';
import type { Mutant } from '../backend/mutant-catalogue.ts';
import { scenarioNamed } from '../files/scenario-loader.ts';

/** A scenario, and what the user has to know about its choice. */
export interface ChosenScenario {
  readonly scenario: CommonScenario;
  /** The name of the scenario that runs under that of the default; absent: the default itself runs. */
  readonly substitute?: string;
  readonly notes: readonly string[];
}

/**
 * What runs under the name of the default scenario. With a known bug, that is the scenario that finds it; with options that
 * the default has no room for, a mixture that takes any. The name stays, because scripts find the output by it.
 *
 * @param root the directory from which known bugs name scenario files
 */
export function defaultScenario(
  choices: ScenarioChoices,
  mutant: Mutant | undefined,
  root: string,
): ChosenScenario {
  const { form, catalogue, fallback, obstacleToDefault } = DEFAULT_SYSTEM;
  const { standard: name } = catalogue;
  const read = (nameOrPath: string): CommonScenario => scenarioNamed(nameOrPath, form, catalogue, root);
  const instead = (other: CommonScenario, reason: string): ChosenScenario => ({
    scenario: { ...other, name },
    substitute: other.name,
    notes: [`note: ${reason}.`, `      The scenario ${other.name} runs instead, under the name ${name}.`],
  });
  if (mutant !== undefined && mutant.scenario !== name) {
    const own = read(mutant.scenario);
    return form.complaintAbout(own, choices) === null
      ? instead(own, `${mutant.id} is a known bug of another scenario than the default`)
      : instead(read(fallback), `the options do not fit ${own.name}, which finds ${mutant.id}`);
  }
  const scenario = read(name);
  const obstacle = obstacleToDefault(choices, form.required(scenario, null));
  return obstacle === null ? { scenario, notes: [] } : instead(read(fallback), obstacle);
}
