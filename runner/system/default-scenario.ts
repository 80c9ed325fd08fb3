import type { CommonScenario } from '../../sim/index.ts';
import { DEFAULT_SYSTEM } from '../built-in/default-system.ts';
import type { Mutant } from '../backend/mutant-catalogue.ts';
import type { ScenarioChanges } from '../backend/simulation-backend.ts';
import { loadScenario } from '../files/scenario-loader.ts';
import { propertyChoice } from './checked-properties.ts';

/** The scenario that was chosen to run, with notes that explain the choice to the user. */
export interface ChosenScenario {
  readonly scenario: CommonScenario;
  /** The name of the scenario that runs in place of the default. Absent if the default itself runs. */
  readonly substitute?: string;
  readonly notes: readonly string[];
}

/**
 * Chooses the scenario that runs under the default's name. With a mutant, that is the scenario that finds
 * the bug, unless the user has named the default. With options that the default does not support, it is a
 * fallback that accepts any. The name stays, because scripts find the output by it.
 *
 * @param root the directory to which the scenario paths of mutants are relative
 */
export function defaultScenario(
  given: ScenarioChanges,
  mutant: Mutant | undefined,
  root: string,
): ChosenScenario {
  const { form, catalogue, fallback, obstacleToDefault } = DEFAULT_SYSTEM;
  const { standard: name } = catalogue;
  const isFilter =
    given.properties !== null && propertyChoice(given.properties, form.plainest, form).isFilter;
  const choices = isFilter || given.keepsScenario === true ? { ...given, properties: null } : given;
  const read = (nameOrPath: string): CommonScenario => loadScenario(nameOrPath, form, catalogue, root);
  const instead = (other: CommonScenario, reason: string): ChosenScenario => ({
    scenario: { ...other, name },
    substitute: other.name,
    notes: [`note: ${reason}.`, `      The scenario ${other.name} runs instead, under the name ${name}.`],
  });
  if (mutant !== undefined && mutant.scenario !== name && given.keepsScenario !== true) {
    const own = read(mutant.scenario);
    return form.complaintAbout(own, choices) === null
      ? instead(own, `${mutant.id} is a mutant of another scenario than the default`)
      : instead(read(fallback), `the options do not fit ${own.name}, which finds ${mutant.id}`);
  }
  const scenario = read(name);
  const obstacle = obstacleToDefault(choices, form.required(scenario, null));
  return obstacle === null ? { scenario, notes: [] } : instead(read(fallback), obstacle);
}
