import { readFileSync, readdirSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import type { Scenario } from '../scenarios/input/file/scenario.ts';
import { scenarioForm } from '../scenarios/system/scenario-form.ts';

const ENDING = '.yaml';

/**
 * Reads a built-in scenario that can simulate controllers.
 *
 * @throws {TypeError} if there is no such scenario, or if it simulates plain Raft members
 */
export function builtInScenario(name: string): Scenario {
  // The package's own name leads to its top folder from the sources, the compiled modules and the bundles alike.
  const folder = join(dirname(createRequire(import.meta.url).resolve('lockstep/package.json')), 'scenarios');
  const files = readdirSync(folder).filter((file) => file.endsWith(ENDING));
  const read = (file: string): Scenario | null => {
    const reading = scenarioForm.read(file, readFileSync(join(folder, file), 'utf8'));
    if (!('value' in reading)) throw new Error(`the built-in scenario ${file} cannot be read`);
    return (reading.value.system ?? 'raft') === 'raft' ? null : reading.value;
  };
  const scenario = files.includes(name + ENDING) ? read(name + ENDING) : null;
  if (scenario !== null) return scenario;
  const names = files.filter((file) => read(file) !== null).map((file) => file.slice(0, -ENDING.length));
  throw new TypeError(
    `controllerCluster: '${name}' is not a built-in scenario of controllers; available: ${names.sort().join(', ')}`,
  );
}
