import type { Difference } from './differences.ts';
import type { Effects } from './effects.ts';
import { soundsUnimportant } from './names.ts';
import type { Roles } from './table-roles.ts';

/**
 * The differences that users of the service would notice: not those in logs, in the order of items, or of a cache
 * miss. Those whose names sound unimportant come last.
 */
export function filterSignificant(differences: readonly Difference[], roles: Roles): readonly Difference[] {
  return differences
    .filter((difference) => {
      const { kind, expires, isOnlyOrder } = difference;
      if (isOnlyOrder || (expires && (kind === 'missing rows' || kind === 'deleted'))) return false;
      return !roles.isLog(difference);
    })
    .sort((a, b) => Number(soundsUnimportant(a)) - Number(soundsUnimportant(b)));
}

/**
 * Whether all that is wrong is mails that a failed request has sent, or rows that show its failure, such as an order
 * that stays pending. A row that looks like that of a successful request in `done` is not harmless.
 */
export function areHarmlessLeftovers(
  differences: readonly Difference[],
  seen: Effects,
  done: readonly Effects[],
): boolean {
  const countIn = (effects: Effects, key: string): number => {
    const effect = effects.get(key);
    return effect?.kind === 'insert' ? effect.count : 0;
  };
  const looksSuccessful = (table: string): boolean =>
    [...seen].some(
      ([key, effect]) =>
        effect.table === table &&
        done.some((each) => countIn(each, key) > 0) &&
        countIn(seen, key) > countIn(done[0] ?? new Map(), key),
    );
  return differences.every(
    ({ kind, data, table }) =>
      kind === 'extra rows' && data !== 'mock' && (data === 'mail' || !looksSuccessful(table)),
  );
}

/**
 * Whether a request undoes itself when it is repeated, as a button that likes and unlikes does. That does not happen by
 * accident. A row that is deleted and inserted again may have another id.
 */
export function isToggle(once: Effects, twice: Effects): boolean {
  const isNeutral = (effects: Effects): boolean => {
    const growth = new Map<string, number>();
    for (const effect of effects.values()) {
      if (effect.kind === 'update') return false;
      const change = effect.kind === 'insert' ? effect.count : -1;
      growth.set(effect.table, (growth.get(effect.table) ?? 0) + change);
    }
    return [...growth.values()].every((rows) => rows === 0);
  };
  return !isNeutral(once) && isNeutral(twice);
}

/** The severity of each class of finding. Minor findings have 0. */
export const HARM = {
  /** An effect on a third party, such as a second charge. */
  thirdParty: 90,
  lostUpdate: 80,
  duplicate: 70,
  confirmedIncomplete: 65,
  halfDone: 60,
  violation: 55,
  crash: 50,
  unavailable: 40,
  bothSucceed: 30,
  leftover: 25,
  mail: 20,
  deadlock: 15,
  /** A difference whose names sound like those of a log, or of bookkeeping. */
  soundsUnimportant: 10,
  minor: 0,
} as const;

/** The harm of significant differences. `defaultHarm` is that of differences in a database. */
export function harmOf(differences: readonly Difference[], defaultHarm: number): number {
  if (differences.length === 0) return HARM.minor;
  if (differences.some(({ data }) => data === 'mock')) return HARM.thirdParty;
  if (differences.every(soundsUnimportant)) return HARM.soundsUnimportant;
  return differences.every(({ data }) => data === 'mail') ? HARM.mail : defaultHarm;
}
