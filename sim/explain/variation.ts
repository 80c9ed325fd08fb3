import type { SystemInput } from '../input/system-input.ts';

/** A run with another value for one of its settings, to see whether that would have helped. */
export interface Variation {
  readonly setting: string;
  readonly value: number | string | boolean;
  /** Whether the value is a time in microseconds. */
  readonly isTime: boolean;
  /** Whether it is what a run has where nothing is said. */
  readonly isDefault: boolean;
  readonly input: SystemInput;
}
