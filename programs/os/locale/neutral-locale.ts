import { renewConstructors } from '../../runtime/patches/constructor-property.ts';
import { setIndependent } from './locale.ts';
import { LocaleDate, guardLocale } from './locale-functions.ts';

/** So many actions go on. */
let actions = 0;
let usualDate = Date;

/**
 * From now on, no code of this thread finds the language and the time zone of the machine: a property that writes a number says the
 * same everywhere. Returns what ends that.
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
    // Fake timers may have put another one in its place.
    if (Date === LocaleDate) globalThis.Date = usualDate;
  };
}

/** Carries something out that must be the same on every machine. */
export async function independently<R>(action: () => Promise<R>): Promise<R> {
  const end = useNeutralLocale();
  try {
    return await action();
  } finally {
    end();
  }
}
