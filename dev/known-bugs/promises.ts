import { parseScenario } from '../../scenarios/input/file/parse-scenario.ts';
import { HEADLINES } from '../../scenarios/properties/headlines.ts';
import { ALL_PROPERTIES, VOCABULARY } from '../../scenarios/system/known-properties.ts';
import { BUGS, clusterWith, storedFailure, storedText } from './testing/stored-scenario.ts';

/*
 * `node dev/known-bugs/promises.ts` counts the known bugs that the four documented properties find alone, in the bugs' stored
 * scenarios. A bug belongs to the subject of the property that its stored scenario violates.
 */

const PROMISES = ALL_PROPERTIES.filter(({ tier }) => tier === 'documented').map(({ id }) => id);

for (const { title, property } of HEADLINES.filter((each) => PROMISES.includes(each.property))) {
  const ids = ALL_PROPERTIES.filter(({ headline }) => headline?.title === title).map(({ id }) => id);
  const bugs = BUGS.filter(({ id }) => ids.includes(storedFailure(id).property));
  const missed: string[] = [];
  for (const { id } of bugs) {
    const parsed = parseScenario(`${id}.yaml`, storedText(id), VOCABULARY);
    if (!parsed.ok) throw new Error(`the stored scenario of ${id} is invalid`);
    const { scenario } = parsed;
    const violated = (await clusterWith(id)).violatedProperty(scenario, scenario.seed ?? 1, PROMISES);
    if (!PROMISES.includes(violated ?? '')) missed.push(`  misses ${id} (${storedFailure(id).property})\n`);
  }
  process.stdout.write(`${property}: ${bugs.length - missed.length} of ${bugs.length}\n${missed.join('')}`);
}
