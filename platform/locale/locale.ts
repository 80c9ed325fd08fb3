import { TimeZone } from './time-zone.ts';

/** A machine's language and time zone. */
export interface Locale {
  /** The language as a BCP 47 tag, such as `de-DE`. */
  readonly language: string;
  readonly zone: TimeZone;
}

type Variables = Readonly<Record<string, string | undefined>>;

/** The default language. */
export const DEFAULT_LANGUAGE = 'en-US';

/** The default locale, as on most servers. */
export const DEFAULT_LOCALE: Locale = { language: DEFAULT_LANGUAGE, zone: new TimeZone('UTC') };

/** The real constructor, from before `Intl` is patched. */
const { Collator } = Intl;

/**
 * The locale that a program's environment variables specify. As in Node, a program can change its time zone
 * while it runs.
 */
export class ProgramLocale implements Locale {
  readonly language: string;
  private readonly variables: () => Variables;
  private known = DEFAULT_LOCALE.zone;
  private setting = '';

  /** @param variables returns the program's current environment */
  constructor(variables: () => Variables) {
    this.variables = variables;
    this.language = languageOf(variables());
  }

  get zone(): TimeZone {
    const { TZ = '' } = this.variables();
    if (TZ !== this.setting) {
      this.setting = TZ;
      this.known = TZ === '' ? DEFAULT_LOCALE.zone : new TimeZone(TZ);
    }
    return this.known;
  }
}

/** Derives a language tag from the locale variables, such as `de-DE` from `de_DE.UTF-8`. */
function languageOf({ LC_ALL, LC_MESSAGES, LANG }: Variables): string {
  const [name = ''] = (LC_ALL || LC_MESSAGES || LANG || '').split(/[.@]/);
  if (name === '') return DEFAULT_LANGUAGE;
  try {
    return Collator.supportedLocalesOf(name.replaceAll('_', '-'))[0] ?? DEFAULT_LANGUAGE;
  } catch {
    // Names such as C and POSIX are not language tags.
    return DEFAULT_LANGUAGE;
  }
}
