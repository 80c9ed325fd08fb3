import type { SequentialModel } from '../../../../sim/index.ts';
import { ANYTHING } from '../../../../sim/index.ts';
import type { Key, Value } from '../../../../core/key-value/index.ts';

/** An operation that a client requests from the cluster's key-value store. */
export type StoreInput =
  | { readonly op: 'get'; readonly key: Key }
  | { readonly op: 'put'; readonly key: Key; readonly value: number }
  | { readonly op: 'cas'; readonly key: Key; readonly expected: Value; readonly value: number };

/** The result of a store operation: the value that it found, and whether a compare-and-swap replaced it. */
export interface StoreOutput {
  readonly found: Value;
  readonly swapped: boolean;
}

type StoreState = Value | typeof ANYTHING;

/**
 * The sequential specification of the store, written independently of the core: one value per key, initially
 * null.
 */
export const storeModel: SequentialModel<StoreState, StoreInput, StoreOutput> = {
  name: 'store',
  partition: ({ key }) => key,
  initial: null,
  anything: ANYTHING,
  step(state, input, output) {
    if (output !== undefined && state !== ANYTHING && state !== output.found) return undefined;
    const before = state === ANYTHING && output !== undefined ? output.found : state;
    switch (input.op) {
      case 'get':
        return before;
      case 'put':
        return input.value;
      case 'cas': {
        // If neither the state nor the response reveals the value, the comparison may have matched.
        const matches = before === ANYTHING || before === input.expected;
        if (output !== undefined && output.swapped !== matches) return undefined;
        return matches ? input.value : before;
      }
    }
  },
  keyOf: (state) => (state === ANYTHING ? 'anything' : (state ?? 'none')),
  observes: (input, output) => input.op === 'get' || (input.op === 'cas' && output?.swapped === false),
  isTotal: (_input, output) => output === undefined,
  overwrites: ({ op }, output) => op === 'put' && output === undefined,
};

/** Formats a store operation and its result, such as `put 3: found 2`. */
export function describeOperation(input: StoreInput, output: StoreOutput | undefined): string {
  const what =
    input.op === 'get'
      ? 'get'
      : input.op === 'put'
        ? `put ${input.value}`
        : `cas ${formatValue(input.expected)}→${input.value}`;
  if (output === undefined) return `${what}: unknown`;
  if (input.op === 'cas' && !output.swapped) return `${what}: no, found ${formatValue(output.found)}`;
  return `${what}: found ${formatValue(output.found)}`;
}

function formatValue(value: Value): string {
  return value === null ? 'nothing' : String(value);
}
