import { isDeepStrictEqual } from 'node:util';
import type { DataKind } from '../state/store.ts';
import { isSameEffect } from './effects.ts';
import type { Effect, Effects } from './effects.ts';
import { focusOn, formatValue } from './format-values.ts';

/** One way in which the data after an experiment differ from what is expected. */
export interface Difference {
  /**
   * The kind of difference. `content` means that there are as many new rows as expected, but with other
   * values.
   */
  readonly kind: 'value' | 'deleted' | 'not deleted' | 'extra rows' | 'missing rows' | 'content';
  readonly table: string;
  readonly data: DataKind;
  /** Whether the difference is in Redis keys that have an expiry. */
  readonly expires: boolean;
  /** The columns whose values differ. It is empty if only the number of rows differs. */
  readonly columns: readonly string[];
  /** Whether only the order of arrival differs: that of the items of a list, or the numbers that new rows got. */
  readonly isOnlyOrder: boolean;
  /** Describes the affected data after any experiment from the same snapshot, such as `items.stock is 0`. */
  describe(effects: Effects): string;
}

type Insert = Effect & { readonly kind: 'insert' };

const ORDER: readonly Difference['kind'][] = [
  'value',
  'not deleted',
  'deleted',
  'extra rows',
  'missing rows',
  'content',
];

/** Returns the differences between `seen` and `expected`, the most informative first. */
export function differencesOf(seen: Effects, expected: Effects): readonly Difference[] {
  const differing = [...new Map([...expected, ...seen])].filter(
    ([key]) => !isSameEffect(seen.get(key), expected.get(key)),
  );
  const deleted = new Set(
    differing.flatMap(([, effect]) => (effect.kind === 'delete' ? [effect.table + effect.row] : [])),
  );
  const withInserts = new Map<string, Insert>();
  const found = differing.flatMap(([key, effect]): Difference[] => {
    const { table, data, expires } = effect;
    if (effect.kind === 'insert') {
      withInserts.set(table, effect);
      return [];
    }
    if (effect.kind === 'delete') {
      const row =
        data === 'redis' ? `key ${formatValue(effect.row)}` : `row ${formatValue(effect.row)} of ${table}`;
      const describe = (effects: Effects): string => `${row} ${effects.has(key) ? 'is deleted' : 'exists'}`;
      return [
        {
          kind: seen.has(key) ? 'deleted' : 'not deleted',
          table,
          data,
          expires,
          columns: [],
          isOnlyOrder: false,
          describe,
        },
      ];
    }
    if (deleted.has(table + effect.row)) return [];
    const name = nameAmong(effect, [...seen.values(), ...expected.values()]);
    const column = `${table}.${effect.column}${name === undefined ? '' : ` of ${formatValue(name)}`}`;
    const subject =
      data === 'redis'
        ? `${effect.column === 'expires' ? 'the expiry of ' : ''}key ${formatValue(effect.row)}`
        : column;
    const valueIn = (effects: Effects): string => {
      const now = effects.get(key);
      return now?.kind === 'update' ? now.value : effect.old;
    };
    const { path, format } = focusOn(valueIn(seen), valueIn(expected), effect.column);
    const describe = (effects: Effects): string => {
      const isGone = effects.has(key.slice(0, -effect.column.length - 1));
      return isGone ? `${subject} is deleted` : `${subject}${path} is ${format(valueIn(effects))}`;
    };
    // A request that has set a list back to its old order has lost an update.
    const isOnlyOrder =
      sortedItems(valueIn(seen)) === sortedItems(valueIn(expected)) &&
      sortedItems(valueIn(seen)) !== sortedItems(effect.old);
    return [{ kind: 'value', table, data, expires, columns: [effect.column], isOnlyOrder, describe }];
  });
  const all = [
    ...found,
    ...[...withInserts.values()].map((insert) => insertDifference(insert, seen, expected)),
  ];
  const rank = ({ data, kind }: Difference): number =>
    (data === 'mock' ? 0 : data === 'sql' ? 10 : 20) + ORDER.indexOf(kind);
  return all.sort((a, b) => rank(a) - rank(b) || (a.table < b.table ? -1 : Number(a.table > b.table)));
}

/** If the same column is updated in another row, returns a value that tells the row of this update from that one. */
function nameAmong(update: Effect & { readonly kind: 'update' }, all: readonly Effect[]): string | undefined {
  const siblings = all.flatMap((other) =>
    other.kind === 'update' && other.table === update.table && other.column === update.column ? other : [],
  );
  if (siblings.some(({ row }) => row !== update.row)) return update.row;
  const differing = Object.entries(update.before).find(([column, value]) =>
    siblings.some(({ before }) => !isDeepStrictEqual(before[column], value)),
  );
  return differing && JSON.stringify(differing[1]);
}

function insertDifference(
  { table, data, expires, fields }: Insert,
  seen: Effects,
  expected: Effects,
): Difference {
  const rowsIn = (effects: Effects): Insert['fields'][] =>
    [...effects.values()].flatMap((each) =>
      each.kind === 'insert' && each.table === table
        ? Array.from({ length: each.count }, () => each.fields)
        : [],
    );
  const surplus = rowsIn(seen).length - rowsIn(expected).length;
  if (surplus !== 0) {
    const describe = (effects: Effects): string => formatNewRows(rowsIn(effects).length, table, data);
    return {
      kind: surplus > 0 ? 'extra rows' : 'missing rows',
      table,
      data,
      expires,
      columns: [],
      isOnlyOrder: false,
      describe,
    };
  }
  const valuesIn = (effects: Effects, column: string): string[] =>
    rowsIn(effects)
      .map((row) => row[column] ?? 'null')
      .sort();
  const columns = Object.keys(fields).filter(
    (column) => String(valuesIn(seen, column)) !== String(valuesIn(expected, column)),
  );
  const [column] = columns;
  // The same values are in other rows, as with positions that follow the order of arrival.
  const without = (effects: Effects, omitted: string | null): string =>
    String(
      rowsIn(effects)
        .map((row) =>
          Object.keys(fields).map((each) => (each === omitted ? '' : sortedItems(row[each] ?? 'null'))),
        )
        .map(String)
        .sort(),
    );
  const isNumber = (each: string): boolean => valuesIn(seen, each).every((value) => /^\d+$/.test(value));
  const swapped =
    column === undefined
      ? Object.keys(fields).filter((each) => without(seen, each) === without(expected, each))
      : [];
  const isOnlyOrder =
    without(seen, null) === without(expected, null) ||
    swapped.some((each) => isNumber(each) && isRun(valuesIn(seen, each)));
  const difference = { kind: 'content', table, data, expires, isOnlyOrder } as const;
  if (column === undefined) {
    const describe = (effects: Effects): string =>
      `${formatNewRows(rowsIn(effects).length, table, data)}${effects === seen ? ', with mixed values' : ''}`;
    return { ...difference, columns: swapped.slice(0, 1), describe };
  }
  const [ones, others] = [valuesIn(seen, column), valuesIn(expected, column)];
  const at = ones.findIndex((value, index) => value !== others[index]);
  const { path, format } = focusOn(ones[at] ?? 'null', others[at] ?? 'null', column);
  const key = `key ${formatValue(fields['key'] ?? '')}`;
  const subject =
    data !== 'redis' || column === 'key'
      ? `new ${table}.${column}`
      : column === 'value'
        ? key
        : `the expiry of ${key}`;
  const describe = (effects: Effects): string =>
    `${subject}${path} is ${valuesIn(effects, column).map(format).join(' and ') || 'absent'}`;
  return { ...difference, columns, describe };
}

/** Whether the texts are consecutive whole numbers, in any order. */
function isRun(texts: readonly string[]): boolean {
  const numbers = texts.map(Number).sort((a, b) => a - b);
  return numbers.every((number, at) => number === (numbers[0] ?? 0) + at);
}

/** Returns JSON with the items of each array sorted. */
function sortedItems(json: string): string {
  if (!json.includes('[')) return json;
  return JSON.stringify(
    JSON.parse(json, (_key, value: unknown) =>
      Array.isArray(value) ? value.map((item) => JSON.stringify(item)).sort() : value,
    ),
  );
}

function formatNewRows(count: number, table: string, data: DataKind): string {
  const noun = { sql: 'new row', redis: 'new key', mock: 'new item', mail: 'mail' }[data];
  const counted = count === 0 ? `no ${noun}` : count === 1 ? `1 ${noun}` : `${count} ${noun}s`;
  return data === 'mail' ? counted : `${counted} in ${table}`;
}

/** The number of differences that a finding describes. */
export const MAX_DESCRIBED = 3;

/** Describes the affected data of the first `max` differences in one line. */
export function describeAll(
  differences: readonly Difference[],
  effects: Effects,
  max = MAX_DESCRIBED,
): string {
  const phrases = differences.slice(0, max).map((each) => each.describe(effects));
  return [...new Set(phrases), ...(differences.length > max ? ['…'] : [])].join(', ');
}
