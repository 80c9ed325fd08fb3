import type { RaftOptions } from '../../../core/raft/index.ts';
import type { Range } from '../../../sim/format/yaml/quantity.ts';
import type { ControllerLayerSettings } from '../../nodes/raft-cluster/system.ts';

/** The values of all settings, in the shape in which a run's input and its trace have them. */
export interface SettingValues {
  readonly options: RaftOptions;
  readonly controller: ControllerLayerSettings;
  /** A run has no such value, because it counts its preferred leaders in `controller.preferredLeaders`. */
  readonly preferredLeader?: boolean;
}

/** The value of one setting. A duration is in microseconds, and null means never. */
export type SettingValue = number | boolean | string | null;

/** The values that a file may state for a setting. */
export type SettingType =
  | { readonly kind: 'duration' | 'count' | 'ppm'; readonly min: number; readonly max: number }
  | { readonly kind: 'boolean' }
  | { readonly kind: 'word'; readonly words: readonly string[] };

/** The parsed value of a setting of this type. A scenario may state a range of durations or counts. */
export type StatedValue<Type extends SettingType> = Type extends { readonly words: readonly (infer Word)[] }
  ? Word
  : Type['kind'] extends 'boolean'
    ? boolean
    : Type['kind'] extends 'ppm'
      ? number
      : Range;

/** A default that follows from the settings in earlier rows of the table. */
export interface DerivedDefault {
  /** The rule in words, for the reference. */
  readonly text: string;
  of(earlier: SettingValues): number;
}

/** The uses of settings for which a default can differ, each with its words in the reference. */
export const USES = {
  real: 'in a real Lockstep controller',
  plain: 'for plain Raft members',
  scenario: "in a scenario's own config",
} as const;

/** One of {@link USES}. */
export type Use = keyof typeof USES;

/** The dotted paths of the values in a nested record. */
export type FieldOf<Section> = {
  [Key in keyof Section & string]-?: NonNullable<Section[Key]> extends object
    ? `${Key}.${FieldOf<NonNullable<Section[Key]>>}`
    : Key;
}[keyof Section & string];

/** The sections of a controller's file that have settings. */
export type SectionPath =
  | 'raft'
  | 'controller'
  | 'controller.heartbeat'
  | 'controller.join'
  | 'discovery'
  | 'discovery.retry'
  | 'eviction';

/** One row of the table of a controller's settings. */
export interface Setting {
  readonly section: SectionPath;
  readonly key: string;
  /** Where the value goes. */
  readonly field: FieldOf<SettingValues>;
  readonly type: SettingType;
  /** What the setting does. The reference adds the defaults. */
  readonly doc: string;
  /** The value of a simulated controller whose file omits the key. */
  readonly default: SettingValue | DerivedDefault;
  /** The defaults that differ from it. */
  readonly except?: { readonly [Each in Use]?: SettingValue | DerivedDefault };
  /** Set if the value that a scenario states also applies with a controller's file that omits the key. */
  readonly outlastsConfig?: true;
  /**
   * Set if it may differ between nodes. Leases, the bounds of properties and consensus rely on all others being equal. It must be
   * in the section `raft`, and its field directly in `options` or `controller`.
   */
  readonly perNode?: true;
  /** The share of default seeds that state this value for it: for one node if it is `perNode`, and otherwise for all. */
  readonly seeds?: { readonly share: number; readonly value: StatedValue<SettingType> };
  /** Set if OpenZiti reads the key too, with the same default. */
  readonly isInOpenziti?: true;
  /** What OpenZiti does instead, if it ignores the key. It continues a sentence that begins with "OpenZiti". */
  readonly openziti?: string;
}
