import type { Stream } from '../../primitives/random/stream.ts';
import { entriesAsWritten } from '../../primitives/values/as-written.ts';
import { microsOf } from '../../primitives/clock/duration.ts';
import type { Duration } from '../../primitives/clock/duration.ts';

/** An inclusive range. */
type Range = readonly [min: number, max: number];

/** The field that all settings have. */
interface SettingBase {
  /** One sentence that documents the key. */
  readonly summary: string;
}

/** An integer, a duration in microseconds, or a fraction from 0 to 1. From a range, the seed chooses one value. */
export interface NumberSetting extends SettingBase {
  readonly kind: 'count' | 'duration' | 'share';
  readonly default: number | Range;
  /** The minimum value that a file may specify; `to` is the maximum. Default: the limits of the kind. */
  readonly from?: number;
  readonly to?: number;
}

/** One of a fixed set of strings. */
export interface ChoiceSetting<W extends string = string> extends SettingBase {
  readonly kind: 'choice';
  readonly of: readonly W[];
  readonly default: NoInfer<W>;
}

/** A setting that is `true` or `false`. */
export interface FlagSetting extends SettingBase {
  readonly kind: 'flag';
  readonly default: boolean;
}

/** A setting that is one line of text. */
export interface TextSetting extends SettingBase {
  readonly kind: 'text';
  readonly default: string;
}

/**
 * A custom key of a system's scenario files.
 *
 * ```ts
 * const replicas: Setting = { kind: 'count', default: 3, from: 1, summary: 'The number of replicas.' };
 * ```
 */
export type Setting = NumberSetting | ChoiceSetting | FlagSetting | TextSetting;

/** A system's settings by key. */
export type Settings = Readonly<Record<string, Setting>>;

/** A setting of the kind `duration`, whose times can also be text. */
export interface DurationSetting extends SettingBase {
  readonly kind: 'duration';
  readonly default: Time | readonly [min: Time, max: Time];
  readonly from?: Time;
  readonly to?: Time;
}

type Time = number | Duration;

/** {@link Settings} as a system declares them. */
export type DeclaredSettings = Readonly<Record<string, Setting | DurationSetting>>;

/** The value of each setting in one run. */
export type SettingValues<S extends DeclaredSettings = Settings> = {
  readonly [K in keyof S]: ValueOf<S[K]>;
};

type ValueOf<S extends Setting | DurationSetting> = S extends {
  readonly kind: 'choice';
  readonly of: readonly (infer W)[];
}
  ? W
  : S extends NumberSetting | DurationSetting
    ? number
    : S extends FlagSetting
      ? boolean
      : S extends TextSetting
        ? string
        : number | boolean | string;

/** The values that a scenario file gives for some settings. A number can be a range. */
export type StatedSettings = Readonly<Record<string, number | string | boolean | Range>>;

/** Shares are drawn in thousandths, or in the coarsest of these fractions of which their range has at least two. */
const SHARE_STEPS = [1e3, 1e4, 1e5, 1e6, 1e7, 1e8];

/**
 * Returns the value of each setting for one run: the stated value, or else the default. A value is drawn from
 * a range with the random stream that `streamFor` returns for the key.
 */
export function settingsOf(
  settings: Settings,
  stated: StatedSettings,
  streamFor: (name: string) => Stream,
): SettingValues {
  const values: Record<string, number | string | boolean> = {};
  for (const name of Object.keys(settings).sort()) {
    const setting = settings[name];
    const value = stated[name] ?? setting?.default;
    if (setting === undefined || value === undefined) continue;
    values[name] = typeof value === 'object' ? drawnFrom(value, streamFor(name), setting.kind) : value;
  }
  return values;
}

/** Draws one value from a range. It consumes no randomness if the range has a single value. */
export function drawnFrom([min, max]: Range, stream: Stream, kind?: Setting['kind']): number {
  if (min === max) return min;
  if (kind !== 'share') return stream.int(min, max);
  for (const steps of SHARE_STEPS) {
    const [first, last] = [Math.ceil(min * steps), Math.floor(max * steps)];
    if (first < last) return stream.int(first, last) / steps;
  }
  return stream.pick([min, max]);
}

/**
 * Yields copies of the values in which one count is reduced towards its minimum, the smallest first, for
 * shrinking.
 */
export function* smallerSettings(settings: Settings, values: SettingValues): Generator<SettingValues> {
  for (const name of Object.keys(settings).sort()) {
    const setting = settings[name];
    const value = values[name];
    if (setting?.kind !== 'count' || typeof value !== 'number') continue;
    const min = setting.from ?? 0;
    for (const smaller of new Set([min, Math.floor((min + value) / 2), value - 1]))
      if (smaller >= min && smaller < value) yield { ...values, [name]: smaller };
  }
}

/**
 * Returns the default of each setting that has a different value in this run. Settings whose default is a
 * range are skipped.
 */
export function differingDefaults(
  settings: Settings,
  values: SettingValues,
): readonly {
  readonly setting: string;
  readonly value: number | string | boolean;
  readonly isTime: boolean;
}[] {
  return entriesAsWritten(settings).flatMap(([setting, { kind, default: value }]) =>
    typeof value === 'object' || value === values[setting]
      ? []
      : [{ setting, value, isTime: kind === 'duration' }],
  );
}

/**
 * Validates a system's `settings` option. Returns an error message, or null if it is valid. `taken` lists the
 * reserved keys.
 */
export function validateSettings(settings: unknown, taken: readonly string[]): string | null {
  if (typeof settings !== 'object' || settings === null) return 'settings must be an object with keys';
  const declared = settings as Readonly<Record<string, Partial<Setting> | null>>;
  for (const [name, setting] of entriesAsWritten(declared)) {
    if (!/^[a-z]\w*$/i.test(name)) return `settings cannot have the key '${name}': it must be a plain word`;
    if (taken.includes(name)) return `settings cannot have the key '${name}': every scenario file has it`;
    const { kind, summary, default: usual } = setting ?? {};
    if (kind === undefined || !KINDS.includes(kind))
      return `settings.${name} must have a kind: ${KINDS.join(', ')}`;
    if (typeof summary !== 'string')
      return `settings.${name} must have a summary, for authors of scenario files`;
    if (usual === undefined) return `settings.${name} must have a default`;
  }
  return null;
}

/**
 * Returns valid settings with their durations in microseconds.
 *
 * @throws {TypeError} if a text is no duration
 */
export function parseSettings(declared: DeclaredSettings): Settings {
  const parsed = entriesAsWritten(declared).map(([name, setting]): [string, Setting] => {
    if (setting.kind !== 'duration') return [name, setting];
    const { default: value, from, to, ...others } = setting;
    const read = (time: Time): number => microsOf(`defineSystem: a time of settings.${name}`, time);
    const limits = {
      ...(from !== undefined && { from: read(from) }),
      ...(to !== undefined && { to: read(to) }),
    };
    const usual = typeof value === 'object' ? ([read(value[0]), read(value[1])] as const) : read(value);
    return [name, { ...others, ...limits, default: usual }];
  });
  return Object.fromEntries(parsed);
}

const KINDS: readonly Setting['kind'][] = ['count', 'duration', 'share', 'choice', 'flag', 'text'];
