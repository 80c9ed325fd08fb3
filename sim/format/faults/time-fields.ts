import type { Micros } from '../../index.ts';
import { durations, single } from '../yaml/quantity.ts';
import { required } from '../yaml/record.ts';
import type { Field } from '../yaml/record.ts';
import type { Schema } from '../yaml/schema.ts';

/** The schema of a positive duration. */
export const span: Schema<Micros> = single(durations, [1, Infinity]);

/** The `at` field: the time of a fault, a request or an operator's action. */
export const at: Field<'at', Micros, false> = required(
  'at',
  single(durations),
  'The time since the start of the run.',
);
