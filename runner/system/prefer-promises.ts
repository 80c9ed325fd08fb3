import { breaksRule, hasPromises } from '../../reports/index.ts';
import type { LoadedSystem } from '../backend/loaded-system.ts';
import type { PreparedRun } from '../backend/simulation-backend.ts';
import type { Host } from '../host/host.ts';
import { systemRun } from './system-run.ts';
import type { RunRecipe } from './system-run.ts';

/**
 * Prepares a run that reports a broken promise or lemma in preference to a conformance rule. A rule often fails first,
 * and its report would call a real bug a change of the implementation. So `execute` then repeats the run without the rules.
 */
export function runPreferringPromises(
  loaded: LoadedSystem,
  recipe: RunRecipe,
  host: Host,
  quick?: boolean,
): PreparedRun {
  const whole = systemRun(loaded, recipe, host, quick);
  const properties = recipe.properties.filter(({ tier }) => tier !== 'conformance');
  if (properties.length === recipe.properties.length || !hasPromises(properties)) return whole;
  const selected = properties.map(({ id }) => id);
  return {
    ...whole,
    withoutRules: (violation) =>
      breaksRule(violation, recipe.properties)
        ? systemRun(loaded, { ...recipe, properties, selected }, host, quick)
        : null,
  };
}
