import {
  DEFAULT_JOIN_TIMES,
  DEFAULT_OPERATE_TIMES,
  DEFAULT_PREFERENCE,
  GOSSIP_DEFAULTS,
} from '../../../core/controller/index.ts';
import { putSetting, settingAt, withSetting } from './paths.ts';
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

const FIXED_JSON = JSON.stringify({ controller: FIXED });

/** The paths of each setting, in {@link SettingValues} and in a controller's file. */
const FIELDS = new Map<Setting, SettingPath>(SETTINGS.map((setting) => [setting, setting.field.split('.')]));
const PATHS = new Map<Setting, SettingPath>(SETTINGS.map((setting) => [setting, splitPath(setting)]));

function fieldOf(setting: Setting): SettingPath {
  return FIELDS.get(setting) ?? setting.field.split('.');
}

function splitPath({ section, key }: Setting): SettingPath {
  return [...section.split('.'), key];
}

/** Returns the values of all settings: the one that `chosen` returns, or else the default for these uses. */
export function settingValues(
  uses: readonly Use[],
  chosen: (setting: Setting) => SettingValue | undefined,
): SettingValues {
  // The rows fill in the rest, in place: shrinking generates thousands of runs, and a copy for each row would slow it down.
  const values = JSON.parse(FIXED_JSON) as SettingValues;
  for (const setting of SETTINGS)
    putSetting(values, fieldOf(setting), chosen(setting) ?? defaultOf(setting, uses, values));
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
export function valueIn(values: unknown, setting: Setting): SettingValue | undefined {
  return settingAt(values, fieldOf(setting)) as SettingValue | undefined;
}

/** Returns the path of a setting in a controller's file. */
export function pathOf(setting: Setting): SettingPath {
  return PATHS.get(setting) ?? splitPath(setting);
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
