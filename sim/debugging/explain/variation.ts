import type { SystemInput } from '../../runs/input/system-input.ts';

/**
 * A copy of a run's input with one setting changed, to test whether the change would have prevented a wait.
 */
export interface Variation {
  readonly setting: string;
  readonly value: number | string | boolean;
  /** Whether the value is a time in microseconds. */
  readonly isTime: boolean;
  /** Whether the value is the setting's default. */
  readonly isDefault: boolean;
  readonly input: SystemInput;
}
