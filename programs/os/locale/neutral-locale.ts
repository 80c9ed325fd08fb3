import { renewConstructors } from '../../runtime/patches/constructor-property.ts';
import { setIndependent } from './locale.ts';
import { LocaleDate, guardLocale } from './locale-functions.ts';

/** Number of active users of the neutral locale. */
let actions = 0;
let usualDate = Date;

/**
 * Hides the real language and time zone from all code in this thread, so that a property formats a number the same
 * everywhere. Returns a function that undoes it.
 */
export function useNeutralLocale(): () => void {
  guardLocale();
  if (actions === 0) {
    usualDate = Date;
    globalThis.Date = LocaleDate;
    setIndependent(true);
    renewConstructors();
  }
  actions += 1;
  return () => {
    actions -= 1;
    if (actions > 0) return;
    setIndependent(false);
    renewConstructors();
    // Fake timers may have replaced `Date` meanwhile.
    if (Date === LocaleDate) globalThis.Date = usualDate;
  };
}

/** Runs an action under the neutral locale, so that it behaves the same on every machine. */
export async function independently<R>(action: () => Promise<R>): Promise<R> {
  const end = useNeutralLocale();
  try {
    return await action();
  } finally {
    end();
  }
}
