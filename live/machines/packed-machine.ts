import type { Machine, MachineTypes } from '../../core/raft/index.ts';

/** What came of a command or a query. */
export type Outcome<Value> = { readonly value: Value } | { readonly error: string };

/** The types of a machine that takes many commands in one entry of the log, and many queries in one read. */
export interface Packed<M extends MachineTypes> {
  /** The state of a plain machine, or where that of a streaming one is. */
  readonly State: unknown;
  readonly Command: readonly M['Command'][];
  /** Null if the commands were applied while the member caught up, which keeps no results. */
  readonly Result: readonly Outcome<M['Result']>[] | null;
  readonly Query: readonly M['Query'][];
  readonly Answer: readonly Outcome<M['Answer']>[];
}

/** A machine that takes many commands at once. One that throws changes nothing, on any member. */
export function packed<M extends MachineTypes>(machine: Machine<M>): Machine<Packed<M>> {
  return {
    initial: machine.initial,
    apply(state, commands) {
      let last = state;
      const result = commands.map((command) =>
        outcomeOf(() => {
          const applied = machine.apply(last, command);
          last = applied.state;
          return applied.result;
        }),
      );
      return { state: last, result };
    },
    query: (state, queries) => queries.map((query) => outcomeOf(() => machine.query(state, query))),
  };
}

/** The value, or the message of what was thrown. */
export function outcomeOf<Value>(calculate: () => Value): Outcome<Value> {
  try {
    return { value: calculate() };
  } catch (error) {
    return { error: error instanceof Error ? error.message : String(error) };
  }
}
