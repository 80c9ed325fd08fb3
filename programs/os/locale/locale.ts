import { running } from '../../runtime/current.ts';
import { TimeZone } from './time-zone.ts';

/** What a machine's language and time zone are set to. */
export interface Locale {
  /** Such as `de-DE`. */
  readonly language: string;
  readonly zone: TimeZone;
}

type Variables = Readonly<Record<string, string | undefined>>;

/** What servers are set to that nobody has told anything. */
export const ENGLISH = 'en-US';

/** What machines are set to of which nothing is said, as most servers are. */
const USUAL: Locale = { language: ENGLISH, zone: new TimeZone('UTC') };

/** The constructor of the machine that simulates: `Intl` may be another one for programs. */
const { Collator } = Intl;

/** The region that a program's environment variables name. It can change its time zone while it runs, as in Node. */
export class ProgramLocale implements Locale {
  readonly language: string;
  private readonly variables: () => Variables;
  private known = USUAL.zone;
  private setting = '';

  /** `variables`: those of now. */
  constructor(variables: () => Variables) {
    this.variables = variables;
    this.language = languageOf(variables());
  }

  get zone(): TimeZone {
    const { TZ = '' } = this.variables();
    if (TZ !== this.setting) {
      this.setting = TZ;
      this.known = TZ === '' ? USUAL.zone : new TimeZone(TZ);
    }
    return this.known;
  }
}

/** Whether code that is no program runs as on a machine of which nothing is said. */
let isIndependent = false;

/** What language and time zone the code that runs finds; null: those of this machine. */
export function locale(): Locale | null {
  return running()?.locale ?? (isIndependent ? USUAL : null);
}

/** Whether code that is no program finds the usual language and time zone from now on, or those of this machine. */
export function setIndependent(next: boolean): void {
  isIndependent = next;
}

/** `de-DE` for `de_DE.UTF-8`. */
function languageOf({ LC_ALL, LC_MESSAGES, LANG }: Variables): string {
  const [name = ''] = (LC_ALL || LC_MESSAGES || LANG || '').split(/[.@]/);
  if (name === '') return ENGLISH;
  try {
    return Collator.supportedLocalesOf(name.replaceAll('_', '-'))[0] ?? ENGLISH;
  } catch {
    // Such as C and POSIX.
    return ENGLISH;
  }
}
