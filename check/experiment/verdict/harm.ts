import type { Difference } from './differences.ts';
import { isBookkeeping, isLogTable } from './names.ts';

/** The differences that users of the service would notice: not those in logs, in bookkeeping columns, or of a cache miss. */
export function filterSignificant(differences: readonly Difference[]): readonly Difference[] {
  return differences.filter(({ table, data, kind, columns, expires }) => {
    if (data !== 'mock' && isLogTable(table)) return false;
    if (columns.length > 0 && columns.every(isBookkeeping)) return false;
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

/** The harm of significant differences. `defaultHarm`: that of differences in a database. */
export function harmOf(differences: readonly Difference[], defaultHarm: number): number {
  if (differences.length === 0) return HARM.minor;
  if (differences.some(({ data }) => data === 'mock')) return HARM.thirdParty;
  return differences.every(({ data }) => data === 'mail') ? HARM.mail : defaultHarm;
}
