import type { SequentialModel } from '../spec/sequential-model.ts';
import type { Scalar, ScalarState } from './scalar.ts';
import { ANYTHING, afterRead, keyOfScalar, kindOfRead } from './scalar.ts';

/** An operation on a key-value store. */
export type KeyValueInput =
  | { readonly kind: 'get'; readonly key: string | number }
  | { readonly kind: 'put'; readonly key: string | number; readonly value: Scalar }
  /** Appends to the current string, or sets it if there is none. */
  | { readonly kind: 'append'; readonly key: string | number; readonly value: string };

/** The value of a `get`, or null if there is none. Other results are ignored. */
export type KeyValueOutput = Scalar;

/** Model of an initially empty key-value store with `get`, `put` and `append`. Each key is checked separately. */
export const keyValueStore: SequentialModel<ScalarState, KeyValueInput, KeyValueOutput> = {
  name: 'key-value-store',
  partition: ({ key }) => key,
  initial: null,
  anything: ANYTHING,
  step(state, input, output) {
    switch (input.kind) {
      case 'get':
        return afterRead(state, output);
      case 'put':
        return input.value;
      case 'append':
        return state === ANYTHING ? ANYTHING : `${state ?? ''}${input.value}`;
    }
  },
  observes: ({ kind }) => kind === 'get',
  isTotal: ({ kind }) => kind !== 'get',
  overwrites: ({ kind }) => kind === 'put',
  leadsTo(state, { kind }, output) {
    if (kind !== 'get' || state === ANYTHING || state === null || state === output) return true;
    return typeof output === 'string' && output.startsWith(String(state));
  },
  beginning: (input) => (input.kind === 'put' ? input.value : undefined),
  finds: ({ kind }, output) => (kind === 'get' ? output : undefined),
  kindOf: (input, output) =>
    input.kind === 'get' ? kindOfRead(output) : `${input.kind} ${keyOfScalar(input.value)}`,
};
