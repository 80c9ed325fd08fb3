import { isDeepStrictEqual } from 'node:util';
import type { DataKind, Row } from '../state/store.ts';
import type { TableChange } from '../state/stores.ts';
import { GENERATED, TIME, mapLeaves } from './generated-values.ts';
import type { GeneratedValues, TimedChanges } from './generated-values.ts';
import { isRoundedTime, parseTime } from './times.ts';

/**
 * An update, a deletion or an insertion that an experiment has made. Generated values are replaced by
 * placeholders.
 */
export type Effect = { readonly table: string; readonly data: DataKind; readonly expires: boolean } & (
  | {
      readonly kind: 'update';
      readonly row: string;
      /** The whole row before the update. */
      readonly before: Row;
      readonly column: string;
      readonly old: string;
      readonly value: string;
    }
  | { readonly kind: 'delete'; readonly row: string }
  | { readonly kind: 'insert'; readonly fields: Readonly<Record<string, string>>; readonly count: number }
);

/**
 * The effects of an experiment. An effect has the same key in every experiment that starts from the same
 * snapshot.
 */
export type Effects = ReadonlyMap<string, Effect>;

/** Whether a table, or a column of it, is among the ignored names. A name may leave out the schema. */
export function isIgnored(ignored: readonly string[], table: string, column?: string): boolean {
  const name = (column === undefined ? table : `${table}.${column}`).toLowerCase();
  return ignored.some((each) => `.${name}`.endsWith(`.${each.toLowerCase()}`));
}

/** The effects of an experiment. An update that only sets times to the current time is none. */
export function effectsOf(
  outcome: TimedChanges,
  generated: GeneratedValues,
  ignored: readonly string[],
): Effects {
  const effects = new Map<string, Effect>();
  const changes = outcome.changes
    .filter(({ table }) => !isIgnored(ignored, table))
    .map((change) => ({ ...change, ...pairUpdates(change) }));
  // Repetition does not show that a reference to a new row is generated, if the database assigns the same id again.
  const reusedIds = new Set(
    changes.flatMap(({ inserted, serial = [], reusesIds }) =>
      reusesIds === true ? inserted.flatMap((row) => serial.map((column) => row[column])) : [],
    ),
  );
  for (const { table, kind: data, serial = [], updated, inserted, deleted } of changes) {
    const columnsOf = (row: Row): string[] =>
      Object.keys(row).filter((column) => !isIgnored(ignored, table, column));
    const maskColumn = (row: Row, column: string): string =>
      JSON.stringify(
        serial.includes(column) || (/(?:_id|Id)$/.test(column) && reusedIds.has(row[column]))
          ? GENERATED
          : generated.mask(row[column], `${table}.${column}`, outcome),
      );
    const about = (row: Row) => ({ table, data, expires: data === 'redis' && row['expires'] !== null });
    // Each restore of a Redis key postpones its expiry.
    const identityOf = (row: Row): string => JSON.stringify(data === 'redis' ? row['key'] : row);
    for (const [before, after] of updated) {
      for (const column of columnsOf(after)) {
        const [old = '', now] = [before, after].map((row) =>
          JSON.stringify(mapLeaves(row[column], '', (leaf) => leaf)),
        );
        if (old === now) continue;
        const value = maskColumn(after, column);
        if (isOnlyTouched(JSON.parse(old), JSON.parse(value))) continue;
        const effect = {
          ...about(after),
          kind: 'update',
          row: keyOf(before),
          before,
          column,
          old,
          value,
        } as const;
        effects.set(`${table} ${identityOf(before)} ${column}`, effect);
      }
    }
    for (const row of deleted)
      effects.set(`${table} ${identityOf(row)}`, { ...about(row), kind: 'delete', row: keyOf(row) });
    for (const row of inserted) {
      const fields = Object.fromEntries(columnsOf(row).map((column) => [column, maskColumn(row, column)]));
      const key = `${table} + ${JSON.stringify(fields)}`;
      const known = effects.get(key);
      effects.set(key, {
        ...about(row),
        kind: 'insert',
        fields,
        count: known?.kind === 'insert' ? known.count + 1 : 1,
      });
    }
  }
  return effects;
}

/** Whether a masked value differs from the old one only where a time has become the current time, or was rounded. */
function isOnlyTouched(old: unknown, masked: unknown): boolean {
  if (masked === TIME) return parseTime(old) !== null;
  if (isRoundedTime(old, masked)) return true;
  if (typeof old !== 'object' || old === null || typeof masked !== 'object' || masked === null)
    return old === masked;
  const fields = Object.entries(masked);
  return (
    fields.length === Object.keys(old).length &&
    fields.every(([key, field]) => isOnlyTouched((old as Row)[key], field))
  );
}

/** Whether two effects with the same key are the same. */
export function isSameEffect(one: Effect | undefined, other: Effect | undefined): boolean {
  const valueOf = (effect: Effect | undefined): unknown =>
    effect?.kind === 'update' ? effect.value : effect?.kind === 'insert' ? effect.count : effect?.kind;
  return valueOf(one) === valueOf(other);
}

/** Whether two experiments have had the same effects. */
export function areSame(one: Effects, other: Effects): boolean {
  return one.size === other.size && [...one].every(([key, effect]) => isSameEffect(effect, other.get(key)));
}

const KEY_COLUMNS = ['id', '_id', 'uuid', 'key', 'name'];

/** Returns the value of the column that most likely identifies a row. */
function keyOf(row: Row): string {
  return JSON.stringify(
    row[KEY_COLUMNS.find((column) => column in row) ?? Object.keys(row)[0] ?? ''] ?? null,
  );
}

/** Classifies the rows of a change. A removed and an added row with the same key count as an update. */
function pairUpdates({ removed, added }: TableChange): {
  readonly updated: readonly (readonly [Row, Row])[];
  readonly inserted: readonly Row[];
  readonly deleted: readonly Row[];
} {
  const inserted = [...added];
  const updated: [Row, Row][] = [];
  const countEqualColumns = (one: Row, other: Row): number =>
    Object.keys(one).filter((column) => isDeepStrictEqual(one[column], other[column])).length;
  const deleted = removed.filter((before) => {
    const key = keyOf(before);
    const [after] = inserted
      .filter((row) => keyOf(row) === key)
      .sort((a, b) => countEqualColumns(before, b) - countEqualColumns(before, a));
    if (after === undefined) return true;
    inserted.splice(inserted.indexOf(after), 1);
    updated.push([before, after]);
    return false;
  });
  return { updated, inserted, deleted };
}
