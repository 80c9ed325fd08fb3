import type { StreamingMachine } from 'lockstep/raft';

interface Store {
  readonly State: Map<string, string>;
  readonly Item: readonly [string, string];
  readonly Command: { readonly key: string; readonly value: string };
  readonly Result: null;
  readonly Query: string;
  readonly Answer: string | null;
}

/** The streaming state machine of docs/raft.md. */
export const streamingStore: StreamingMachine<Store> = {
  apply(state, { key, value }) {
    state.set(key, value);
    return null;
  },
  query: (state, key) => state.get(key) ?? null,
  snapshot: (state) => state.entries(),
  async restore(items) {
    const state = new Map<string, string>();
    for await (const [key, value] of items) state.set(key, value);
    return state;
  },
};
