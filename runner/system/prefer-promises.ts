import type { LoadedSystem } from '../backend/loaded-system.ts';
import type { PreparedRun } from '../backend/simulation-backend.ts';
import type { Host } from '../host/host.ts';
import { systemRun } from './system-run.ts';
import type { RunRecipe } from './system-run.ts';

/**
 * Prepares a run that reports a broken promise in preference to a conformance rule. A rule often fails first, and its
 * report would call a real bug a change of the implementation. So `execute` then repeats the run with the promises alone.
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
  return {
    ...whole,
    withoutRules({ property }) {
      if (!rules.some(({ id }) => id === property)) return null;
      const properties = recipe.properties.filter(({ tier }) => tier !== 'conformance' && tier !== 'lemma');
      return systemRun(
        loaded,
        { ...recipe, properties, selected: properties.map(({ id }) => id) },
        host,
        quick,
      );
    },
  };
}
