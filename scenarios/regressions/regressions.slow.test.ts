import { readFileSync, readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { BUILT_IN } from '../../sim/index.ts';
import { withBug } from '../mutants/testing/with-bug.ts';
import { runScenarioText } from './testing/run-scenario-text.ts';

const FOLDER = new URL('.', import.meta.url);
const files = readdirSync(FOLDER)
  .filter((name) => name.endsWith('.yaml'))
  .map((name) => name.slice(0, -'.yaml'.length));
const regressions = tableOf(readFileSync(new URL('README.md', FOLDER), 'utf8'));

describe('the regression scenarios', () => {
  it('are at least eight, and each has a file in the folder and a row in README.md', () => {
    expect(files.length).toBeGreaterThanOrEqual(8);
    expect(regressions.map(({ name }) => name)).toEqual(files.sort());
  });

  it.each(regressions)(
    '$name is named after its file, and checks only its property',
    ({ name, property }) => {
      const text = textOf(name);
      expect(text).toContain(`\nname: ${name}\n`);
      // The built-in properties of every run are not listed in any file.
      const named = BUILT_IN.some(({ id }) => id === property) ? '' : property;
      expect(text).toContain(`\nproperties: [${named}]\n`);
    },
  );

  it.each(regressions)('$name passes with the current code, and exercises $property', (row) => {
    const { name, seed, property } = row;
    // A guarantee of speed is checked only if the scenario names it.
    const everything = textOf(name).replace(/^properties: .*$/m, `properties: all\nexercise: [${property}]`);
    const isExercised = seedsFrom(seed).some((each) => {
      const { violation, properties } = runScenarioText(`${name}.yaml`, everything, each);
      expect(violation).toBeNull();
      return properties.find(({ id }) => id === property)?.status === 'held';
    });
    expect(isExercised).toBe(true);
  });

  it.each(regressions)('$name violates $property with $mutant in the code', async (row) => {
    const { name, seed, property, mutant } = row;
    const { runScenarioText: runWithBug } = (await withBug(mutant, {
      contents: `export { runScenarioText } from './testing/run-scenario-text.ts';`,
      resolveDir: fileURLToPath(FOLDER),
    })) as { readonly runScenarioText: typeof runScenarioText };
    const fails = (each: number) =>
      runWithBug(`${name}.yaml`, textOf(name), each).violation?.property === property;
    expect(seedsFrom(seed).some(fails)).toBe(true);
  });
});

/** The row of README.md for each file. */
interface Regression {
  readonly name: string;
  readonly seed: number;
  readonly property: string;
  /** The known bug that reproduces the failure. */
  readonly mutant: string;
}

/** Returns the seeds to search. The row's seed comes first, which only saves time. */
function seedsFrom(first: number): readonly number[] {
  return [first, ...Array.from({ length: 200 }, (_, index) => index + 1)];
}

function textOf(name: string): string {
  return readFileSync(new URL(`${name}.yaml`, FOLDER), 'utf8');
}

function tableOf(page: string): Regression[] {
  return page
    .split('\n')
    .filter((line) => line.startsWith('|'))
    .slice(2)
    .map((line) => {
      const [name = '', property = '', mutant = '', seed = ''] = line
        .split('|')
        .slice(1, -1)
        .map((cell) => cell.replaceAll('`', '').trim());
      return { name, seed: Number(seed), property, mutant };
    });
}
