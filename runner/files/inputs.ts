import { DEFAULT_SYSTEM } from '../built-in/default-system.ts';
import { isSystemPath } from './system-path.ts';

/** The input files of a run, as the user gave them. */
interface RunInputs {
  /** The scenario's name or path. */
  readonly scenario: string;
  /** The paths of the configuration files. */
  readonly config: readonly string[] | null;
}

/** Whether a scenario, or a system, is named by the path of its file, and not by its name in the catalogue. */
export function isScenarioPath(nameOrPath: string): boolean {
  return nameOrPath.includes('/') || /\.ya?ml(\.txt)?$/i.test(nameOrPath) || isSystemPath(nameOrPath);
}

/** The files that a run is made from, as paths from the current directory. */
export function inputsOfRun({ scenario, config }: RunInputs): readonly string[] {
  const file = isScenarioPath(scenario) ? scenario : DEFAULT_SYSTEM.catalogue.pathOf(scenario);
  return [file, ...(config ?? [])];
}
