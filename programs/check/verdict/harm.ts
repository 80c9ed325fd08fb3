import type { Difference } from './differences.ts';

/** `last_seen_at` for `lastSeenAt`. */
const words = (name: string): string => name.replace(/([a-z])([A-Z])/g, '$1_$2').toLowerCase();

const LOG_TABLE =
  /(?:^|[._])(?:audits?|logs?|events?|history|histories|activity|activities|metrics?|stats?|statistics|analytics|revisions?|lifecycles?|bull)(?:$|_(?:logs?|entries|trail)$)|(?:^|\.)(?:audit|stat|stats|metrics)_/;
const BOOKKEEPING_COLUMN =
  /^(?:last_.*|(?:updated|modified|changed|seen|accessed)(?:_.*)?|_*(?:v|version|revision|rev|etag)|sort(?:_.*)?|position|order|rank|views?(?:_count)?|hits)$/;
const ONE_TIME_TABLE = /token|verification|otp|nonce|challenge|session/;

/** Whether the name of a table says that it records what has happened, and decides nothing. */
export function isLogTable(table: string): boolean {
  return LOG_TABLE.test(words(table));
}

/** Whether the name of a table says that the user can ask for a new row of it, as for a link to reset a password. */
export function holdsOneTimeSecrets(table: string): boolean {
  return ONE_TIME_TABLE.test(words(table));
}

/** The differences that users of the service would notice: not those in logs, in bookkeeping columns, or of a cache miss. */
export function significant(differences: readonly Difference[]): readonly Difference[] {
  return differences.filter(({ table, data, kind, columns, expires }) => {
    if (data !== 'mock' && isLogTable(table)) return false;
    if (columns.length > 0 && columns.every((column) => BOOKKEEPING_COLUMN.test(words(column)))) return false;
    return !(expires && (kind === 'missing rows' || kind === 'deleted'));
  });
}

/** Whether all that is wrong is rows or mails that a failed request has left behind. */
export function areLeftovers(differences: readonly Difference[]): boolean {
  return differences.every(({ kind, data }) => kind === 'extra rows' && data !== 'mock');
}

/** Ranks findings; minor ones have 0. */
export const HARM = {
  /** An effect on a third party, such as a second charge. */
  thirdParty: 90,
  lostUpdate: 80,
  duplicate: 70,
  confirmedIncomplete: 65,
  halfDone: 60,
  crash: 50,
  unavailable: 40,
  bothSucceed: 30,
  mail: 20,
  minor: 0,
} as const;

/** The harm of significant differences. `usual`: that of differences in a database. */
export function harmOf(differences: readonly Difference[], usual: number): number {
  if (differences.length === 0) return HARM.minor;
  if (differences.some(({ data }) => data === 'mock')) return HARM.thirdParty;
  return differences.every(({ data }) => data === 'mail') ? HARM.mail : usual;
}
