import type { History, HistoryEvent } from '../spec/history.ts';
import type { SequentialModel } from '../spec/sequential-model.ts';

/** Draws a random integer in `[0, bound)`. */
export type RandomInt = (bound: number) => number;

/** A generator of random operations for one sequential model. */
export interface OperationGenerator<State, Input, Output> {
  readonly model: SequentialModel<State, Input, Output>;
  input(randomInt: RandomInt): Input;
  /** Returns the correct output of an operation in the given state. */
  result(state: State, input: Input): Output;
  /** Returns a random output, which may be wrong. */
  guess(randomInt: RandomInt, input: Input): Output;
}

/** The size of a random history, and the percentage of its operations that have each unusual outcome. */
export interface HistoryProfile {
  readonly operations: number;
  readonly processes: number;
  /** The percentage of operations with a random, possibly wrong output. */
  readonly guessed: number;
  readonly failed: number;
  /** The percentage of operations whose outcome is reported as unknown. */
  readonly unknown: number;
  /** The percentage of operations for which no outcome is ever reported. */
  readonly silent: number;
}

interface Client<Input, Output> {
  process: number;
  input: Input | null;
  result: { readonly output: Output } | null;
  fails: boolean;
}

/**
 * Generates a history in which each operation takes effect between its invocation and its result. It is
 * linearizable except for the guessed outputs.
 */
export function randomHistory<State, Input, Output>(
  { model, ...generator }: OperationGenerator<State, Input, Output>,
  profile: HistoryProfile,
  randomInt: RandomInt,
): History<Input, Output> {
  const events: HistoryEvent<Input, Output>[] = [];
  const states = new Map<string | number, State>();
  const clients = Array.from({ length: profile.processes }, (_, process): Client<Input, Output> => {
    return { process, input: null, result: null, fails: false };
  });
  const effect = (input: Input): { readonly output: Output } => {
    const key = model.partition?.(input) ?? '';
    const state = states.has(key) ? (states.get(key) as State) : model.initial;
    const output = generator.result(state, input);
    const after = model.step(state, input, output);
    if (after === undefined) throw new Error('the answer is not that of the model');
    states.set(key, after);
    return { output };
  };
  let next = profile.processes;
  let left = profile.operations;
  while (left > 0 || clients.some(({ input }) => input !== null)) {
    const client = clients[randomInt(clients.length)];
    if (client === undefined) throw new Error('there is no client');
    const { input, process, result } = client;
    if (input === null) {
      if (left === 0) continue;
      left -= 1;
      client.input = generator.input(randomInt);
      client.result = null;
      client.fails = randomInt(100) < profile.failed;
      events.push({ kind: 'invoke', process, input: client.input });
    } else if (client.fails) {
      client.input = null;
      events.push({ kind: 'fail', process });
    } else if (result !== null) {
      client.input = null;
      const output = randomInt(100) < profile.guessed ? generator.guess(randomInt, input) : result.output;
      events.push({ kind: 'ok', process, output });
    } else {
      const fate = randomInt(100);
      if (fate >= profile.unknown + profile.silent) {
        client.result = effect(input);
        continue;
      }
      if (fate < profile.unknown) events.push({ kind: 'info', process });
      if (randomInt(2) === 0) effect(input);
      // After an unknown outcome, the client continues under another name.
      client.process = next++;
      client.input = null;
    }
  }
  return events;
}
