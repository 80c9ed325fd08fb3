import { currentProgramOrNull } from '../../extensions/programs/runtime/current.ts';
import type { Locale } from './locale.ts';
import { DEFAULT_LOCALE } from './locale.ts';

/** Whether non-program code uses the default locale instead of the real one. */
let isNeutral = false;

/** The locale of the running code; null for the real machine's. */
export function locale(): Locale | null {
  return currentProgramOrNull()?.locale ?? (isNeutral ? DEFAULT_LOCALE : null);
}

/** Sets whether non-program code uses the default locale or the real machine's. */
export function setNeutral(next: boolean): void {
  isNeutral = next;
}
