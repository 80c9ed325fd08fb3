import type { History, HistoryEvent } from '../spec/history.ts';
import type { KeyValueInput, KeyValueOutput } from '../models/key-value-store.ts';

type Events = History<KeyValueInput, KeyValueOutput>;

const invoke = (process: number, input: KeyValueInput): HistoryEvent<KeyValueInput, never> => {
  return { kind: 'invoke', process, input };
};
const ok = (process: number, output: KeyValueOutput): HistoryEvent<never, KeyValueOutput> => {
  return { kind: 'ok', process, output };
};

/**
 * A history that only its last get makes non-linearizable. The appends before it have very many possible
 * orders.
 */
export const manyOrders: Events = [
  invoke(32, { kind: 'append', key: 0, value: 'x 32 0 y' }),
  invoke(2, { kind: 'append', key: 0, value: 'x 2 0 y' }),
  invoke(37, { kind: 'put', key: 0, value: 'x 37 0 y' }),
  invoke(30, { kind: 'append', key: 0, value: 'x 30 2 y' }),
  ok(2, null),
  invoke(2, { kind: 'append', key: 0, value: 'x 2 1 y' }),
  ok(30, null),
  invoke(36, { kind: 'append', key: 0, value: 'x 36 1 y' }),
  invoke(26, { kind: 'append', key: 0, value: 'x 26 2 y' }),
  invoke(13, { kind: 'append', key: 0, value: 'x 13 3 y' }),
  invoke(12, { kind: 'append', key: 0, value: 'x 12 7 y' }),
  invoke(3, { kind: 'append', key: 0, value: 'x 3 3 y' }),
  ok(13, null),
  ok(3, null),
  ok(37, null),
  invoke(15, { kind: 'put', key: 0, value: 'x 15 8 y' }),
  invoke(21, { kind: 'get', key: 0 }),
  ok(15, null),
  ok(21, 'x 15 8 y'),
  ok(32, null),
  ok(2, null),
  ok(26, null),
  ok(12, null),
  ok(36, null),
  invoke(11, { kind: 'get', key: 0 }),
  ok(
    11,
    'x 15 8 yx 32 0 yx 33 1 yx 20 2 yx 1 3 yx 2 3 yx 11 3 yx 40 1 yx 0 5 yx 46 4 yx 26 2 yx 12 7 yx 11 8 yx 36 1 yx 45 1 y',
  ),
  invoke(25, { kind: 'put', key: 0, value: 'x 25 1 y' }),
];

/**
 * A history whose last result is quickly found to be wrong, although the previous result is already wrong.
 */
export const twoWrongResults: Events = [
  invoke(28, { kind: 'append', key: 0, value: 'x 28 0 y' }),
  invoke(32, { kind: 'append', key: 0, value: 'x 32 0 y' }),
  invoke(37, { kind: 'put', key: 0, value: 'x 37 0 y' }),
  invoke(30, { kind: 'append', key: 0, value: 'x 30 2 y' }),
  ok(30, null),
  invoke(6, { kind: 'append', key: 0, value: 'x 6 6 y' }),
  invoke(26, { kind: 'append', key: 0, value: 'x 26 2 y' }),
  ok(6, null),
  invoke(13, { kind: 'append', key: 0, value: 'x 13 3 y' }),
  invoke(12, { kind: 'append', key: 0, value: 'x 12 7 y' }),
  invoke(3, { kind: 'append', key: 0, value: 'x 3 3 y' }),
  ok(13, null),
  ok(3, null),
  invoke(48, { kind: 'append', key: 0, value: 'x 48 1 y' }),
  ok(37, null),
  ok(28, null),
  ok(48, null),
  invoke(35, { kind: 'append', key: 0, value: 'x 35 1 y' }),
  invoke(18, { kind: 'get', key: 0 }),
  ok(18, 'x 37 0 yx 28 0 yx 48 1 y'),
  ok(35, null),
  invoke(15, { kind: 'put', key: 0, value: 'x 15 8 y' }),
  invoke(21, { kind: 'get', key: 0 }),
  ok(15, null),
  ok(21, 'x 15 8 y'),
  ok(32, null),
  ok(26, null),
  ok(12, null),
  invoke(11, { kind: 'get', key: 0 }),
  ok(
    11,
    'x 15 8 yx 32 0 yx 33 1 yx 20 2 yx 1 3 yx 2 3 yx 11 3 yx 40 1 yx 0 5 yx 46 4 yx 26 2 yx 12 7 yx 11 8 yx 36 1 yx 45 1 y',
  ),
  invoke(18, { kind: 'get', key: 0 }),
  ok(18, 'x 31 9 yx 42 1 yx 36 0 yx 26 0 y'),
];
