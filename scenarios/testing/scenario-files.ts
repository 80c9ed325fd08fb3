import { readFileSync, readdirSync } from 'node:fs';

const FOLDER = new URL('../', import.meta.url);
const ENDING = '.yaml';

/** The names of the cluster's built-in scenarios, sorted. */
export const SCENARIO_NAMES: readonly string[] = readdirSync(FOLDER)
  .filter((file) => file.endsWith(ENDING))
  .map((file) => file.slice(0, -ENDING.length))
  .sort();

/** Returns the text of a built-in scenario's file. */
export function scenarioText(name: string): string {
  return readFileSync(new URL(`${name}${ENDING}`, FOLDER), 'utf8');
}
