import type { DataKind } from '../state/store.ts';
import { isSameEffect } from './effects.ts';
import type { Effect, Effects } from './effects.ts';
import { GENERATED, TIME } from './generated-values.ts';
import { isBookkeeping } from './names.ts';

/** One way in which the data after an experiment differ from what is expected. */
export interface Difference {
  /** `content`: there are as many new rows as expected, with other values. */
  readonly kind: 'value' | 'deleted' | 'not deleted' | 'extra rows' | 'missing rows' | 'content';
  readonly table: string;
  readonly data: DataKind;
  /** Whether it is about keys of Redis that expire. */
  readonly expires: boolean;
  /** Empty unless values differ. */
  readonly columns: readonly string[];
  /** What holds of this after any experiment from the same state: `items.stock is 0`. */
  describe(effects: Effects): string;
}

type Insert = Effect & { readonly kind: 'insert' };

const MAX_VALUE_LENGTH = 40;
const ORDER: readonly Difference['kind'][] = [
  'value',
  'not deleted',
  'deleted',
  'extra rows',
  'missing rows',
  'content',
];

/** How `seen` differs from `expected`, the most telling first. */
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
        { kind: seen.has(key) ? 'deleted' : 'not deleted', table, data, expires, columns: [], describe },
      ];
    }
    if (deleted.has(table + effect.row)) return [];
    const hasSiblings = [...seen.values(), ...expected.values()].some(
      (other) =>
        other.kind === 'update' &&
        other.table === table &&
        other.column === effect.column &&
        other.row !== effect.row,
    );
    const column = `${table}.${effect.column}${hasSiblings ? ` of ${formatValue(effect.row)}` : ''}`;
    const subject = data === 'redis' ? `key ${formatValue(effect.row)}` : column;
    const describe = (effects: Effects): string => {
      const now = effects.get(key);
      const isGone = effects.has(key.slice(0, -effect.column.length - 1));
      return `${subject} is ${isGone ? 'deleted' : now?.kind === 'update' ? formatValue(now.value) : formatValue(effect.old)}`;
    };
    return [{ kind: 'value', table, data, expires, columns: [effect.column], describe }];
  });
  const all = [
    ...found,
    ...[...withInserts.values()].map((insert) => insertDifference(insert, seen, expected)),
  ];
  const rank = ({ data, kind }: Difference): number =>
    (data === 'mock' ? 0 : data === 'sql' ? 10 : 20) + ORDER.indexOf(kind);
  return all.sort((a, b) => rank(a) - rank(b) || (a.table < b.table ? -1 : Number(a.table > b.table)));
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
    return { kind: surplus > 0 ? 'extra rows' : 'missing rows', table, data, expires, columns: [], describe };
  }
  const valuesIn = (effects: Effects, column: string): string[] =>
    rowsIn(effects)
      .map((row) => row[column] ?? 'null')
      .sort();
  const columns = Object.keys(fields).filter(
    (column) => String(valuesIn(seen, column)) !== String(valuesIn(expected, column)),
  );
  const [column] = columns;
  const describe = (effects: Effects): string =>
    column === undefined
      ? `${formatNewRows(rowsIn(effects).length, table, data)}${effects === seen ? ', with mixed values' : ''}`
      : `${data === 'redis' && column === 'value' ? `key ${formatValue(fields['key'] ?? '')}` : `new ${table}.${column}`} is ${valuesIn(effects, column).map(formatValue).join(' and ') || 'absent'}`;
  // The same values in other rows, as with positions that follow the order of arrival.
  const without = (effects: Effects, omitted: string): string =>
    String(
      rowsIn(effects)
        .map((row) => JSON.stringify({ ...row, [omitted]: null }))
        .sort(),
    );
  const swapped =
    column === undefined
      ? Object.keys(fields).filter((each) => without(seen, each) === without(expected, each))
      : [];
  const blamed = swapped.find(isBookkeeping) ?? swapped[0];
  return {
    kind: 'content',
    table,
    data,
    expires,
    columns: blamed === undefined ? columns : [blamed],
    describe,
  };
}

function formatNewRows(count: number, table: string, data: DataKind): string {
  const noun = { sql: 'new row', redis: 'new key', mock: 'new item', mail: 'mail' }[data];
  const counted = count === 0 ? `no ${noun}` : count === 1 ? `1 ${noun}` : `${count} ${noun}s`;
  return data === 'mail' ? counted : `${counted} in ${table}`;
}

/** A value, given as JSON. */
function formatValue(json: string): string {
  if (json === JSON.stringify(TIME)) return 'set';
  if (json === JSON.stringify(GENERATED)) return 'a new value';
  const text = json.replace(/^"(-?\d+(?:\.\d+)?)"$/, '$1').replace(/^"(.*)"$/s, "'$1'");
  return text.length > MAX_VALUE_LENGTH ? `${text.slice(0, MAX_VALUE_LENGTH)}…` : text;
}

/** Differences in one line. */
export function describeAll(differences: readonly Difference[], effects: Effects, max = 3): string {
  const phrases = differences.slice(0, max).map((each) => each.describe(effects));
  return [...new Set(phrases), ...(differences.length > max ? ['…'] : [])].join(', ');
}
