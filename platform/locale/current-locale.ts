import type { Locale } from './locale.ts';
import { DEFAULT_LOCALE } from './locale.ts';

/** Whether non-program code uses the default locale instead of the real one. */
let isNeutral = false;

let findProgramLocale = (): Locale | null => null;

/** Sets the function that returns the locale of the running program, or null outside programs. */
export function setProgramLocale(find: () => Locale | null): void {
  findProgramLocale = find;
}

/** The locale of the running code; null for the real machine's. */
export function locale(): Locale | null {
  return findProgramLocale() ?? (isNeutral ? DEFAULT_LOCALE : null);
}

/** Sets whether non-program code uses the default locale or the real machine's. */
export function setNeutral(next: boolean): void {
  isNeutral = next;
}
