import type { Machine } from 'lockstep/raft';

interface Store {
  readonly State: Readonly<Record<string, string>>;
  readonly Command: { readonly key: string; readonly value: string };
  readonly Result: null;
  readonly Query: string;
  readonly Answer: string | null;
}

/** The state machine of docs/raft.md. */
export const store: Machine<Store> = {
  initial: {},
  apply: (state, { key, value }) => ({ state: { ...state, [key]: value }, result: null }),
  query: (state, key) => (Object.hasOwn(state, key) ? (state[key] ?? null) : null),
};
