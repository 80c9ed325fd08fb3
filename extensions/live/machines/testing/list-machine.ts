import type { StreamingMachine } from '../streaming/streaming-machine.ts';

/**
 * The types of a test machine that keeps a list of texts in order, so that a lost or duplicated command is
 * visible.
 */
export interface List {
  readonly State: string[];
  readonly Item: string;
  readonly Command: string;
  /** The length of the list after the command. */
  readonly Result: number;
  readonly Query: null;
  /** The first word of each text in the list. */
  readonly Answer: readonly string[];
}

/**
 * Returns a streaming machine that keeps a list of texts. During a restore, it calls `restored` with the
 * number of items so far.
 */
export function listMachine(restored: (count: number) => void = () => {}): StreamingMachine<List> {
  return {
    apply: (state, text) => state.push(text),
    query: (state) => state.map((text) => text.split(' ', 1).join()),
    snapshot: (state) => state.values(),
    async restore(items) {
      const state: string[] = [];
      for await (const text of items) restored(state.push(text));
      return state;
    },
  };
}

/** Returns the numbers from 0 to `count` - 1 as strings. */
export const numbersBelow = (count: number): string[] => Array.from({ length: count }, (_, at) => String(at));
