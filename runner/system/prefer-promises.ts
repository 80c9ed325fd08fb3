import type { LoadedSystem } from '../backend/loaded-system.ts';
import type { PreparedRun } from '../backend/simulation-backend.ts';
import type { Host } from '../host/host.ts';
import { systemRun } from './system-run.ts';
import type { RunRecipe } from './system-run.ts';

/**
 * Prepares a run that reports a broken promise in preference to a conformance rule. A rule often fails first, and its
 * report would call a real bug a change of the implementation. So the run is then repeated with the promises alone.
 * A selection of properties is checked as it is.
 */
export function runPreferringPromises(
  loaded: LoadedSystem,
  recipe: RunRecipe,
  host: Host,
  quick?: boolean,
): PreparedRun {
  const whole = systemRun(loaded, recipe, host, quick);
  const rules = recipe.properties.filter(({ tier }) => tier === 'conformance');
  if (recipe.selected !== null || rules.length === 0) return whole;
  /** The run whose result is reported, once that is known. */
  let reported: PreparedRun | undefined;
  const run: PreparedRun['run'] = async (...options) => {
    if (reported !== undefined) return reported.run(...options);
    const first = await whole.run(...options);
    reported = whole;
    if (!rules.some(({ id }) => id === first.result.violation?.property)) return first;
    const properties = recipe.properties.filter(({ tier }) => tier !== 'conformance' && tier !== 'lemma');
    const promises = systemRun(
      loaded,
      { ...recipe, properties, selected: properties.map(({ id }) => id) },
      host,
      quick,
    );
    const second = await promises.run(...options);
    if (second.result.violation === null) return first;
    reported = promises;
    return second;
  };
  return {
    ...whole,
    run,
    async trace(onLine, onEvent, yieldNow, ...options) {
      if (reported === undefined) await run(yieldNow);
      return (reported ?? whole).trace(onLine, onEvent, yieldNow, ...options);
    },
  };
}
