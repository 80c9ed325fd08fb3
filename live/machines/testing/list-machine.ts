import type { StreamingMachine } from '../streaming/streaming-machine.ts';

/** Keeps the texts that it is given, in their order: a command that is lost or applied twice shows. */
export interface List {
  readonly State: string[];
  readonly Item: string;
  readonly Command: string;
  /** How many there are now. */
  readonly Result: number;
  readonly Query: null;
  /** What comes before the first space of each. */
  readonly Answer: readonly string[];
}

/** `restored` is told the number of items so far, after each. */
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

/** The texts of the numbers from 0 on. */
export const numbersBelow = (count: number): string[] => Array.from({ length: count }, (_, at) => String(at));
