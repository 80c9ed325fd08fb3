import { refreshConstructors } from './constructor-property.ts';
import { setNeutral } from './current-locale.ts';
import { LocaleDate, guardLocale } from './locale-functions.ts';

/** Number of active users of the neutral locale. */
let activeUsers = 0;
let originalDate = Date;

/**
 * Hides the real language and time zone from all code in this thread, so that a property formats a number the same
 * everywhere. Returns a function that undoes it.
 */
export function useNeutralLocale(): () => void {
  guardLocale();
  if (activeUsers === 0) {
    originalDate = Date;
    globalThis.Date = LocaleDate;
    setNeutral(true);
    refreshConstructors();
  }
  activeUsers += 1;
  return () => {
    activeUsers -= 1;
    if (activeUsers > 0) return;
    setNeutral(false);
    refreshConstructors();
    // Fake timers may have replaced `Date` meanwhile.
    if (Date === LocaleDate) globalThis.Date = originalDate;
  };
}

/** Runs an action under the neutral locale, so that it behaves the same on every machine. */
export async function withNeutralLocale<R>(action: () => Promise<R>): Promise<R> {
  const end = useNeutralLocale();
  try {
    return await action();
  } finally {
    end();
  }
}
