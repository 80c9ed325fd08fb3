import type { Machine, StreamingMachine } from 'lockstep/raft';

/** A command without a value removes its key. Version 1 of the service does not know it, and throws. */
interface Requests {
  readonly Command: { readonly key: string; readonly value?: string };
  readonly Result: null;
  readonly Query: string;
  readonly Answer: string | null;
}

type Plain = Requests & { readonly State: Readonly<Record<string, string>> };
type Streaming = Requests & { readonly State: Map<string, string>; readonly Item: readonly [string, string] };

export const plainStore = (version: 1 | 2): Machine<Plain> => ({
  initial: {},
  apply(state, { key, value }) {
    if (value !== undefined) return { state: { ...state, [key]: value }, result: null };
    if (version === 1) throw new Error('unknown command');
    return { state: Object.fromEntries(Object.entries(state).filter(([each]) => each !== key)), result: null };
  },
  query: (state, key) => state[key] ?? null,
});

export const streamingStore = (version: 1 | 2): StreamingMachine<Streaming> => ({
  apply(state, { key, value }) {
    if (value !== undefined) state.set(key, value);
    else if (version === 1) throw new Error('unknown command');
    else state.delete(key);
    return null;
  },
  query: (state, key) => state.get(key) ?? null,
  snapshot: (state) => state.entries(),
  async restore(items) {
    const state = new Map<string, string>();
    for await (const [key, value] of items) state.set(key, value);
    return state;
  },
});
