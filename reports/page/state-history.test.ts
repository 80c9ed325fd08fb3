import { expect, it } from 'vitest';
import { briefAt, readHistory, valueAt } from './decoded-state.ts';
import type { ValueHistory } from './decoded-state.ts';
import { ByteReader } from './encoding/byte-reader.ts';
import { ByteWriter } from './encoding/byte-writer.ts';
import { StringTable } from './encoding/string-table.ts';
import { HISTORY_COLUMNS } from './page-data.ts';
import type { HistoryColumns } from './page-data.ts';
import { StateHistory } from './state-history.ts';

function reread(history: StateHistory, texts: StringTable, times: readonly number[]): ValueHistory {
  const writers = written(history, times);
  const readers = columnsOf((name) => new ByteReader(writers[name].finish()));
  return readHistory(readers, texts.texts, history.events, times);
}

function written(history: StateHistory, times: readonly number[]): HistoryColumns<ByteWriter> {
  const writers = columnsOf(() => new ByteWriter());
  history.write(writers, times);
  return writers;
}

function columnsOf<T>(create: (name: keyof HistoryColumns<T>) => T): HistoryColumns<T> {
  return Object.fromEntries(HISTORY_COLUMNS.map((name) => [name, create(name)])) as HistoryColumns<T>;
}

/** Returns a node's state after each event, as the page decodes it. */
function shown(states: readonly unknown[], times = [0, ...states.map((_, i) => 10 * i)]): (string | null)[] {
  const texts = new StringTable();
  const history = new StateHistory(texts);
  states.forEach((state, at) => {
    history.record(at + 1, { state });
  });
  const read = reread(history, texts, times);
  const state = valueAt(read, ['state']);
  return states.map((_, at) => (state === null ? null : briefAt(state, at + 1)));
}

it('tracks scalars, lists and objects as they are added and removed', () => {
  expect(
    shown([{ a: 1, b: 'x' }, { a: -5 }, { a: [1, 2, 3] }, { a: [1, 9] }, undefined, { a: null }]),
  ).toEqual(['{a: 1, b: x}', '{a: -5}', '{a: [1, 2, 3]}', '{a: [1, 9]}', null, '{a: null}']);
});

it('shows only the entries of a shared array that belong to a Raft log', () => {
  const log = (length: number) => ({ baseIndex: 0, entries: [7, 8], length });
  expect(shown([log(1), log(2)])).toEqual([
    '{baseIndex: 0, entries: [7], length: 1}',
    '{baseIndex: 0, entries: [7, 8], length: 2}',
  ]);
});

it('detects items that were appended to a list in place', () => {
  const list = [1];
  const first = { list };
  const texts = new StringTable();
  const history = new StateHistory(texts);
  history.record(1, first);
  list.push(2);
  history.record(2, { list });
  const read = reread(history, texts, [0, 0, 0]);
  expect(briefAt(read, 1)).toBe('{list: [1]}');
  expect(briefAt(read, 2)).toBe('{list: [1, 2]}');
});

it('records maps, sets, large numbers and other special values', () => {
  expect(shown([new Map([['k', new Set([1])]]), 2 ** 53, 0.5, true, 12n, new Uint8Array([7]), ''])).toEqual([
    '{k: [1]}',
    '9007199254740992',
    '0.5',
    'true',
    '{"$":"bigint","of":"12"}',
    '[7]',
    '',
  ]);
});

it('round-trips values that are timestamps', () => {
  const times = [0, 1_000_000, 2_000_000, 2_200_000, 2_500_000];
  expect(shown([{ at: 1_000_003 }, { at: 2_000_001 }, { at: 'never' }, { at: 2_500_000 }], times)).toEqual([
    '{at: 1000003}',
    '{at: 2000001}',
    '{at: never}',
    '{at: 2500000}',
  ]);
});

it('notices the removal of a key that every object inherits', () => {
  expect(shown([new Map([['constructor', 1]]), new Map()])).toEqual(['{constructor: 1}', '{}']);
});

it.each<[string, unknown, string]>([
  ['a text of 400 characters', 'x'.repeat(400), 'x'.repeat(400)],
  ['a longer text', 'x'.repeat(401), `${'x'.repeat(400)}…`],
  ['a list of 40 characters', ['x'.repeat(40)], `[${'x'.repeat(40)}]`],
  ['a longer list', ['x'.repeat(41)], `[${'x'.repeat(38)}…`],
  ['deep lists', JSON.parse('['.repeat(12) + ']'.repeat(12)), `${'['.repeat(11)}…${']'.repeat(11)}`],
  [
    'values without JSON',
    { f: String, view: new DataView(new ArrayBuffer(1)), n: NaN },
    '{view: {}, n: NaN}',
  ],
])('shows %s within the limits', (_, state, text) => {
  expect(shown([state])).toEqual([text]);
});

it('keeps nothing of a value that changes its type', () => {
  expect(shown([{ a: 1 }, [2], 3, [], { b: 4 }, 3, []])).toEqual([
    '{a: 1}',
    '[2]',
    '3',
    '[]',
    '{b: 4}',
    '3',
    '[]',
  ]);
});

it('counts only changes, and at most 1,000 items of a list', () => {
  const history = new StateHistory(new StringTable());
  const counts = [1001, 1001, 999].map((length, event) => {
    history.record(event, { list: new Uint8Array(length), absent: undefined });
    return history.changes;
  });
  expect(counts).toEqual([1002, 1002, 1003]);
});
