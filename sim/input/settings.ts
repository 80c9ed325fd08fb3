import type { Stream } from '../random/stream.ts';
import { entriesAsWritten } from '../values/as-written.ts';

/** An inclusive range. */
type Range = readonly [min: number, max: number];

/** The field that all settings have. */
interface Described {
  /** One sentence that documents the key. */
  readonly summary: string;
}

/** An integer, a duration in microseconds, or a fraction from 0 to 1. From a range, the seed chooses one value. */
export interface NumberSetting extends Described {
  readonly kind: 'count' | 'duration' | 'share';
  readonly default: number | Range;
  /** Min value that a file may give; `to` is the max. Default: the limits of the kind. */
  readonly from?: number;
  readonly to?: number;
}

/** One of a fixed set of strings. */
export interface ChoiceSetting<W extends string = string> extends Described {
  readonly kind: 'choice';
  readonly of: readonly W[];
  readonly default: NoInfer<W>;
}

/** `true` or `false`. */
export interface FlagSetting extends Described {
  readonly kind: 'flag';
  readonly default: boolean;
}

/** One line of text. */
export interface TextSetting extends Described {
  readonly kind: 'text';
  readonly default: string;
}

/**
 * A custom key of a system's scenario files.
 *
 * ```ts
 * const lease: Setting = { kind: 'duration', default: 5 * SECOND, from: SECOND, summary: 'How long a lock is held.' };
 * ```
 */
export type Setting = NumberSetting | ChoiceSetting | FlagSetting | TextSetting;

/** A system's settings by key. */
export type Settings = Readonly<Record<string, Setting>>;

/** The value of each setting in one run. */
export type SettingValues<S extends Settings = Settings> = {
  readonly [K in keyof S]: ValueOf<S[K]>;
};

type ValueOf<S extends Setting> = S extends { readonly kind: 'choice'; readonly of: readonly (infer W)[] }
  ? W
  : S extends NumberSetting
    ? number
    : S extends FlagSetting
      ? boolean
      : S extends TextSetting
        ? string
        : number | boolean | string;

/** The values that a scenario file gives for some settings. A number can be a range. */
export type StatedSettings = Readonly<Record<string, number | string | boolean | Range>>;

/** Shares are drawn in steps of a thousandth. */
const SHARE_STEPS = 1000;

/** What a run has: what is stated, otherwise the default; of a range, the value that `streamFor` the key draws. */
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

/** One value of a range. Nothing is drawn where there is no other. */
export function drawnFrom([min, max]: Range, stream: Stream, kind?: Setting['kind']): number {
  if (min === max) return min;
  if (kind !== 'share') return stream.int(min, max);
  return stream.int(Math.ceil(min * SHARE_STEPS), Math.floor(max * SHARE_STEPS)) / SHARE_STEPS;
}

/** The values with one number closer to the least that it may be, the smallest first: fewer nodes, shorter times. */
export function* smallerSettings(settings: Settings, values: SettingValues): Generator<SettingValues> {
  for (const name of Object.keys(settings).sort()) {
    const setting = settings[name];
    const value = values[name];
    if (setting?.kind !== 'count' || typeof value !== 'number') continue;
    const least = setting.from ?? 0;
    for (const smaller of new Set([least, Math.floor((least + value) / 2), value - 1]))
      if (smaller >= least && smaller < value) yield { ...values, [name]: smaller };
  }
}

/** The defaults of those settings that have another value here. Of a range, any value is one. */
export function defaultsBeside(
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

/** What is wrong with the declaration of the keys, as the end of a sentence; null if nothing is. */
export function complaintAboutSettings(settings: unknown, taken: readonly string[]): string | null {
  if (typeof settings !== 'object' || settings === null) return 'settings must be an object with keys';
  const declared = settings as Readonly<Record<string, Partial<Setting>>>;
  for (const [name, setting] of entriesAsWritten(declared)) {
    if (!/^[a-z]\w*$/i.test(name)) return `settings cannot have the key '${name}': it must be a plain word`;
    if (taken.includes(name)) return `settings cannot have the key '${name}': every scenario file has it`;
    const { kind, summary } = setting;
    if (kind === undefined || !KINDS.includes(kind))
      return `settings.${name} must have a kind: ${KINDS.join(', ')}`;
    if (typeof summary !== 'string')
      return `settings.${name} must have a summary, for authors of scenario files`;
    if (setting.default === undefined) return `settings.${name} must have a default`;
  }
  return null;
}

const KINDS: readonly Setting['kind'][] = ['count', 'duration', 'share', 'choice', 'flag', 'text'];
