import { setTimeout as sleep } from 'node:timers/promises';
import type { Machine } from '../../../../../core/raft/index.ts';
import type { StreamingMachine } from '../../../machines/streaming/streaming-machine.ts';
import { ownDeployment } from '../deployment.ts';
import { check } from '../observations.ts';
import { isUpgraded } from './service-version.ts';

/** The types of a store of numbers. No two commands `put` have the same key and value. */
export interface Store {
  readonly State: Record<string, number>;
  readonly Item: [key: string, value: number];
  readonly Command: {
    readonly kind: 'put' | 'add' | 'new-put' | 'invalid';
    readonly key: string;
    readonly value: number;
  };
  readonly Result: null;
  readonly Query: string;
  readonly Answer: number | null;
}

function valueAfter(state: Store['State'], { kind, key, value }: Store['Command']): number {
  if (kind === 'invalid' || (kind === 'new-put' && !isUpgraded)) throw new Error(`unknown command ${kind}`);
  if (kind === 'add') return (state[key] ?? 0) + value;
  check('applied-at-most-once', state[key] !== value, `the write of ${value} to key ${key} is applied twice`);
  return value;
}

const query = (state: Store['State'], key: string): number | null => state[key] ?? null;

/** The store with an immutable state. */
export const plainStore: Machine<Store> = {
  initial: {},
  apply: (state, command) => ({
    state: { ...state, [command.key]: valueAfter(state, command) },
    result: null,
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
    return null;
  },
  query,
  snapshot: (state) => (ownDeployment().yields === true ? itemsOf(state) : Object.entries(state)),
  async restore(items) {
    const state: Store['State'] = {};
    for await (const [key, value] of items) state[key] = value;
    return state;
  },
};
