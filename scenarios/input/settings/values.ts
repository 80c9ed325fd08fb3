import {
  DEFAULT_JOIN_TIMES,
  DEFAULT_OPERATE_TIMES,
  DEFAULT_PREFERENCE,
  GOSSIP_DEFAULTS,
} from '../../../core/controller/index.ts';
import { settingAt, withSetting } from './paths.ts';
import type { SettingPath } from './paths.ts';
import type { FieldOf, Setting, SettingValue, SettingValues, Use } from './setting.ts';
import { SETTINGS } from './table.ts';
import type { SettingRow } from './table.ts';

/** The values that no key of a file sets. */
const FIXED = {
  gossip: GOSSIP_DEFAULTS,
  joinAs: 'voter',
  join: {
    retryInterval: DEFAULT_JOIN_TIMES.retryInterval,
    standingInterval: DEFAULT_JOIN_TIMES.standingInterval,
  },
  operate: DEFAULT_OPERATE_TIMES,
  preferredLeaders: 0,
  preference: DEFAULT_PREFERENCE,
  version: 'v2.0.0',
} as const;

/** The fields that nothing sets. This does not compile if the core has a setting that the table lacks. */
type Unset = Exclude<FieldOf<SettingValues>, SettingRow['field'] | FieldOf<{ controller: typeof FIXED }>>;
({}) satisfies Record<Unset, 'needs a row in table.ts'>;

/** Returns the values of all settings: the one that `chosen` returns, or else the default for these uses. */
export function settingValues(
  uses: readonly Use[],
  chosen: (setting: Setting) => SettingValue | undefined,
): SettingValues {
  const values = SETTINGS.reduce(
    (earlier, setting) =>
      withSetting(earlier, setting.field.split('.'), chosen(setting) ?? defaultOf(setting, uses, earlier)),
    // The rows fill in the rest.
    { controller: FIXED } as SettingValues,
  );
  // The maximum backoff is at least twice the minimum, whatever the file states.
  const { min, max } = values.controller.retry;
  return withSetting(values, ['controller', 'retry', 'max'], Math.max(max, 2 * min));
}

/** Returns a setting's default for the first of the uses that has its own. */
export function defaultOf(setting: Setting, uses: readonly Use[], others: SettingValues): SettingValue {
  const [value = setting.default] = uses
    .map((use) => setting.except?.[use])
    .filter((own) => own !== undefined);
  return typeof value === 'object' && value !== null ? value.of(others) : value;
}

/** Returns a setting's value, or undefined if `values` lacks its field. */
export function valueIn(values: unknown, { field }: Setting): SettingValue | undefined {
  return settingAt(values, field.split('.')) as SettingValue | undefined;
}

/** Returns the path of a setting in a controller's file. */
export function pathOf({ section, key }: Setting): SettingPath {
  return [...section.split('.'), key];
}

/** Returns the value that a parsed file states for a setting. Of a range, it returns the lower end. */
export function statedIn(configuration: object, setting: Setting): SettingValue | undefined {
  const stated = settingAt(configuration, pathOf(setting));
  return (Array.isArray(stated) ? stated[0] : stated) as SettingValue | undefined;
}

/** Returns a parsed file that states this value. A file cannot state "never", so null removes the key. */
export function withStated<File extends object>(
  configuration: File,
  setting: Setting,
  value: SettingValue,
): File {
  const isRange = typeof value === 'number' && setting.type.kind !== 'ppm';
  return withSetting(configuration, pathOf(setting), isRange ? [value, value] : (value ?? undefined));
}
