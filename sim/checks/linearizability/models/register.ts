import type { SequentialModel } from '../spec/sequential-model.ts';
import type { Scalar, ScalarState } from './scalar.ts';
import { ANYTHING, afterRead, keyOfScalar, kindOfRead } from './scalar.ts';

/** A register operation. Different keys are different registers. */
export type RegisterInput =
  | { readonly kind: 'read'; readonly key?: string | number }
  | { readonly kind: 'write'; readonly key?: string | number; readonly value: Scalar };

/** The value read. The result of a write is ignored. */
export type RegisterOutput = Scalar;

/** Model of a register with `read` and `write`. Its initial value is null. */
export const register: SequentialModel<ScalarState, RegisterInput, RegisterOutput> = {
  name: 'register',
  partition: ({ key }) => key ?? '',
  initial: null,
  anything: ANYTHING,
  step: (state, input, output) => (input.kind === 'write' ? input.value : afterRead(state, output)),
  observes: ({ kind }) => kind === 'read',
  overwrites: ({ kind }) => kind === 'write',
  leadsTo: (state, { kind }, output) => kind === 'write' || state === output || state === ANYTHING,
  beginning: (input) => (input.kind === 'write' ? input.value : undefined),
  finds: ({ kind }, output) => (kind === 'read' ? output : undefined),
  kindOf: (input, output) =>
    input.kind === 'write' ? `write ${keyOfScalar(input.value)}` : kindOfRead(output),
};
