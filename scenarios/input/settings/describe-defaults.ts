import { formatDuration } from '../../../sim/index.ts';
import { USES } from './setting.ts';
import type { DerivedDefault, Setting, SettingValue, Use } from './setting.ts';

/** States a setting's default, and each one that differs from it, for the reference. */
export function describeDefaults(setting: Setting): string {
  const { except = {}, openziti } = setting;
  const exceptions = (Object.keys(except).sort() as Use[]).map(
    (use) => `; ${formatValue(setting, except[use] ?? null)} ${USES[use]}`,
  );
  const others = `${exceptions.join('')}${openziti === undefined ? '' : `; OpenZiti ${openziti}`}`;
  // The reference shows a default without a colon as code.
  const colon = others === '' && typeof setting.default !== 'object' ? '' : ':';
  return `Default${colon} ${formatValue(setting, setting.default)}${others}.`;
}

/** Formats a value as a file states it, or a derived default as its rule. */
export function formatValue({ type }: Setting, value: SettingValue | DerivedDefault): string {
  if (value === null) return 'never';
  if (typeof value === 'object') return value.text;
  if (typeof value === 'number' && type.kind === 'duration') return formatDuration(value);
  return `${String(value)}${type.kind === 'ppm' ? 'ppm' : ''}`;
}
