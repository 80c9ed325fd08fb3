import { formatDuration } from '../../sim/index.ts';
import { USES } from './setting.ts';
import type { DerivedDefault, Setting, SettingValue, Use } from './setting.ts';

/** States a setting's default, and each one that differs from it, for the reference. */
export function describeDefaults(setting: Setting): string {
  const { except = {}, openziti } = setting;
  const exceptions = (Object.keys(except).sort() as Use[]).map(
    (use) => `; ${formatValue(setting, except[use] ?? null)} ${USES[use]}`,
  );
  const real = openziti === undefined ? '' : ` OpenZiti ${openziti}.`;
  return `Default ${formatValue(setting, setting.default)}${exceptions.join('')}.${real}`;
}

/** Formats a value as a file states it, or a derived default as its rule. */
export function formatValue({ type }: Setting, value: SettingValue | DerivedDefault): string {
  if (value === null) return 'never';
  if (typeof value === 'object') return value.text;
  if (typeof value === 'number' && type.kind === 'duration') return formatDuration(value);
  return `${String(value)}${type.kind === 'ppm' ? 'ppm' : ''}`;
}
