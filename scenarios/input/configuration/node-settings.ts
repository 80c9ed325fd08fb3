import { plainConfiguration } from './configuration-schema.ts';
import { withDefaults } from './defaults.ts';
import type { ControllerConfiguration } from './configuration-schema.ts';
import type { Plain } from '../../../sim/format/yaml/schema.ts';
import type { NodeSettings, SettingLine } from '../../../sim/index.ts';

/** Returns the effective settings of a controller with this configuration. */
export function settingsOf(configuration: ControllerConfiguration): NodeSettings {
  const settings = plainConfiguration.print(withDefaults(configuration));
  const stated = new Set(leavesOf(plainConfiguration.print(configuration), '').map(([name]) => name));
  const lines = leavesOf(settings, '').map(([name, value]): SettingLine => {
    return { name, value, stated: stated.has(name) };
  });
  // The key has no value that means "never", so the line must be added here.
  const never: SettingLine = { name: 'eviction.after', value: 'never', stated: false };
  const minimum = lines.findIndex(({ name }) => name === 'eviction.minVoters');
  if (!stated.has(never.name)) lines.splice(minimum, 0, never);
  return { settings, lines };
}

/** Returns every leaf value with its dotted path. */
function leavesOf(value: Plain, path: string): readonly (readonly [name: string, value: string])[] {
  if (typeof value === 'object' && value !== null && !Array.isArray(value)) {
    return Object.entries(value).flatMap(([key, inner]) =>
      leavesOf(inner, path === '' ? key : `${path}.${key}`),
    );
  }
  return [[path, Array.isArray(value) ? value.join(', ') : String(value)]];
}
