import type { Applied, Machine } from '../raft/types/machine.ts';

/** A key of the key-value store: a small non-negative integer. */
export type Key = number;

/** A value of the key-value store, or null for a key that has never been written. */
export type Value = number | null;

/** The store's values, indexed by key. Keys beyond the end of the array have never been written. */
export type KeyValueState = readonly Value[];

/** A command of {@link keyValueMachine}: put or compare-and-set. */
export type KeyValueCommand =
  | { readonly kind: 'put'; readonly key: Key; readonly value: number }
  /** Compare-and-set: writes `value` if the current value is `expected`. */
  | { readonly kind: 'cas'; readonly key: Key; readonly expected: Value; readonly value: number };

/** The result of a {@link KeyValueCommand}: the previous value, and whether a compare-and-set matched. */
export type KeyValueResult =
  | { readonly kind: 'put'; readonly previous: Value }
  | { readonly kind: 'cas'; readonly swapped: boolean; readonly previous: Value };

/** The state, command, result and query types of {@link keyValueMachine}. */
export interface KeyValue {
  readonly State: KeyValueState;
  readonly Command: KeyValueCommand;
  readonly Result: KeyValueResult;
  readonly Query: { readonly kind: 'get'; readonly key: Key };
  readonly Answer: Value;
}

/** A small state machine for tests: a key-value store with integer keys and compare-and-set. */
export const keyValueMachine: Machine<KeyValue> = {
  initial: [],
  apply(state: KeyValueState, command: KeyValueCommand): Applied<KeyValue> {
    const previous = valueOf(state, command.key);
    switch (command.kind) {
      case 'put':
        return { state: withValue(state, command.key, command.value), result: { kind: 'put', previous } };
      case 'cas': {
        const swapped = previous === command.expected;
        return {
          state: swapped ? withValue(state, command.key, command.value) : state,
          result: { kind: 'cas', swapped, previous },
        };
      }
    }
  },
  query(state: KeyValueState, query: KeyValue['Query']): Value {
    return valueOf(state, query.key);
  },
};

function valueOf(state: KeyValueState, key: Key): Value {
  return state[key] ?? null;
}

function withValue(state: KeyValueState, key: Key, value: number): KeyValueState {
  const next = state.slice();
  while (next.length < key) next.push(null);
  next[key] = value;
  return next;
}
