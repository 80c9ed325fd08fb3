import { readFileSync, readdirSync } from 'node:fs';
import { missing } from '../../sim/primitives/values/missing.ts';
import type { CatalogueEntry, Reading, ScenarioCatalogue } from '../../sim/index.ts';
import { PACKAGE_ROOT } from '../host/package-root.ts';

const ENDING = '.yaml';

/** The fields of a scenario that the `list` command shows. */
type Listed = Omit<CatalogueEntry, 'id' | 'requirements'> & Partial<Pick<CatalogueEntry, 'requirements'>>;

/**
 * Returns the catalogue of the scenario files in a folder of the package. `standard` names the default
 * scenario.
 */
export function scenarioFolder<S extends Listed>(
  folder: string,
  standard: string,
  form: { read(file: string, text: string): Reading<S> },
): ScenarioCatalogue {
  const place = new URL(`${folder}/`, PACKAGE_ROOT);
  const pathOf = (name: string): string => `${folder}/${name}${ENDING}`;
  const names = readdirSync(place)
    .filter((file) => file.endsWith(ENDING))
    .map((file) => file.slice(0, -ENDING.length))
    .sort();
  const textOf = (name: string): string | undefined =>
    names.includes(name) ? readFileSync(new URL(`${name}${ENDING}`, place), 'utf8') : undefined;
  return {
    standard,
    names,
    textOf,
    pathOf,
    list: () =>
      names.map((id) => {
        const reading = form.read(pathOf(id), textOf(id) ?? missing('scenario'));
        if (!('value' in reading))
          throw new Error(`the scenario ${id} that comes with Lockstep cannot be read`);
        const { summary, requirements = [] } = reading.value;
        return { id, summary, requirements };
      }),
  };
}
