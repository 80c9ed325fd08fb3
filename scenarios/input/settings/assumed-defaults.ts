import { formatValue } from './describe-defaults.ts';
import { SETTINGS } from './table.ts';
import { pathOf, statedIn } from './values.ts';

/**
 * Describes each key that a controller's file omits, and for which a run uses another value than a real Lockstep
 * controller with that file. `simulated` is the configuration of the run.
 */
export function assumedDefaults(file: object, simulated: object): readonly string[] {
  return SETTINGS.flatMap((setting) => {
    const real = setting.except?.real;
    const assumed = statedIn(simulated, setting) ?? setting.default;
    if (real === undefined || real === assumed || statedIn(file, setting) !== undefined) return [];
    const openziti = setting.openziti === undefined ? '' : `, and OpenZiti ${setting.openziti}`;
    return `${pathOf(setting).join('.')} is not stated: the run assumes ${formatValue(setting, assumed)}; a real Lockstep controller uses ${formatValue(setting, real)}${openziti}`;
  });
}
