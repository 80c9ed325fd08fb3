import { setTimeout as sleep } from 'node:timers/promises';
import type { Machine } from '../../../../../core/raft/index.ts';
import type { StreamingMachine } from '../../../machines/streaming/streaming-machine.ts';
import { ownDeployment } from '../deployment.ts';
import { check } from '../observations.ts';
import { isUpgraded } from './service-version.ts';

/** The types of a store of numbers. No two commands `put` have the same key and value. */
export interface Store {
  readonly State: Record<string, number | Map<string, number>>;
  readonly Item: [key: string, value: Store['State'][string]];
  readonly Command: {
    readonly kind:
      | 'put'
      | 'add'
      | 'new-put'
      | 'invalid'
      | 'returns-date'
      | 'returns-bigint'
      | 'keeps-map'
      | 'keeps-nan';
    readonly key: string;
    readonly value: number;
  };
  readonly Result: unknown;
  readonly Query: string;
  readonly Answer: number | null;
}

function valueAfter(state: Store['State'], { kind, key, value }: Store['Command']): number {
  if (kind === 'invalid' || (kind === 'new-put' && !isUpgraded)) throw new Error(`unknown command ${kind}`);
  if (kind === 'add') return (query(state, key) ?? 0) + value;
  check(
    'applied-at-most-once',
    query(state, key) !== value,
    `the write of ${value} to key ${key} is applied twice`,
  );
  return value;
}

function query(state: Store['State'], key: string): number | null {
  const kept = state[key] ?? null;
  return kept instanceof Map ? (kept.get('value') ?? null) : kept;
}

function resultOf({ kind }: Store['Command']): unknown {
  if (kind === 'returns-date') return { expires: new Date(0) };
  return kind === 'returns-bigint' ? 1n : null;
}

/** Returns a value in the form in which a `Machine` keeps it. The state of a `StreamingMachine` need not be JSON. */
function keptForm({ kind }: Store['Command'], value: number): Store['State'][string] {
  if (kind === 'keeps-map') return new Map([['value', value]]);
  return kind === 'keeps-nan' ? NaN : value;
}

/** The store with an immutable state. */
export const plainStore: Machine<Store> = {
  initial: {},
  apply: (state, command) => ({
    state: { ...state, [command.key]: keptForm(command, valueAfter(state, command)) },
    result: resultOf(command),
  }),
  query,
};

/** Yields the entries of the state as it is at each moment, like the iterator of a `Map`. */
async function* itemsOf(state: Store['State']): AsyncGenerator<Store['Item']> {
  const yielded = new Set<string>();
  for (const pause of [200, 0]) {
    for (const [key, value] of Object.entries(state))
      if (yielded.size < yielded.add(key).size) yield [key, value];
    await sleep(pause);
  }
}

/** The same store with a mutable state. */
export const streamingStore: StreamingMachine<Store> = {
  apply(state, command) {
    state[command.key] = valueAfter(state, command);
    return resultOf(command);
  },
  query,
  snapshot: (state) => (ownDeployment().yields === true ? itemsOf(state) : Object.entries(state)),
  async restore(items) {
    const state: Store['State'] = {};
    for await (const [key, value] of items) state[key] = value;
    return state;
  },
};
