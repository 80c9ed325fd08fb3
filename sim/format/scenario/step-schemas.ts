import type { OrderedStep } from '../../index.ts';
import { keyedUnion } from '../yaml/keyed-union.ts';
import type { Variant } from '../yaml/keyed-union.ts';
import { optional, record, required } from '../yaml/record.ts';
import { count, text } from '../yaml/scalars.ts';
import { mapSchema } from '../yaml/schema.ts';
import type { Plain, Schema } from '../yaml/schema.ts';

const MAX_STEPS = 1_000_000;

const name = text('one line of text', '.*', 300);
const crashAtSave = optional(
  'crashAtSave',
  count(1, 100),
  'The node crashes as it starts this save of the step.',
);

type StepOf<K> = Extract<OrderedStep, { readonly kind: K }>;

function variant<K extends OrderedStep['kind'], R>(
  key: K,
  schema: Schema<R>,
  to: (record: R) => StepOf<K>,
  from: (step: StepOf<K>) => R,
): Variant<OrderedStep> {
  return { key, schema: mapSchema<R, OrderedStep>(schema, to, (step) => from(step as StepOf<K>)) };
}

/**
 * Returns the schema of one step in an explicit order of events. `anyNode` is the schema of a node's name,
 * and `body` that of a request body.
 */
export function stepSchema(anyNode: Schema<string>, body: Schema<Plain>): Schema<OrderedStep> {
  const node = required('node', anyNode, 'The node that takes the step.');
  const variants = [
    variant(
      'deliver',
      record('a delivery: { deliver: KIND, from: NODE, to: NODE }', [
        required('deliver', name, 'The kind of the message.'),
        required('from', anyNode, 'Its sender.'),
        required('to', anyNode, 'Its receiver.'),
        optional(
          'sent',
          count(0, MAX_STEPS),
          'The number of the step that sent the message, or 0 for the start. Default: the last step that sent one.',
        ),
        optional(
          'n',
          count(1, MAX_STEPS),
          'Which of the matching messages of that step, counted from 1. Default: the first.',
        ),
        crashAtSave,
      ]),
      ({ deliver, to, ...rest }) => ({ kind: 'deliver', message: deliver, node: to, ...rest }),
      ({ kind: _, message, node: to, ...rest }) => ({ deliver: message, to, ...rest }),
    ),
    variant(
      'timer',
      record('a timer: { timer: NAME, node: NODE }', [
        required('timer', name, 'The timer that fires.'),
        node,
        crashAtSave,
      ]),
      (step) => ({ kind: 'timer', ...step }),
      ({ kind: _, ...step }) => step,
    ),
    variant(
      'request',
      record('a request: { request: BODY, node: NODE }', [
        required('request', body, 'The body of the request.'),
        node,
        crashAtSave,
      ]),
      ({ request, ...rest }) => ({ kind: 'request', body: request, ...rest }),
      ({ kind: _, body: request, ...rest }) => ({ request: request as Plain, ...rest }),
    ),
    variant(
      'crash',
      record('a crash: { crash: NODE }', [required('crash', anyNode, 'The node that goes down.')]),
      ({ crash }) => ({ kind: 'crash', node: crash }),
      (step) => ({ crash: step.node }),
    ),
    variant(
      'start',
      record('a start: { start: NODE }', [
        required('start', anyNode, 'The node that is powered on.'),
        crashAtSave,
      ]),
      ({ start, ...rest }) => ({ kind: 'start', node: start, ...rest }),
      ({ kind: _, node: start, ...rest }) => ({ start, ...rest }),
    ),
  ];
  return keyedUnion({
    noun: 'step',
    variants,
    common: ['node', 'from', 'to', 'sent', 'n', 'crashAtSave'],
    keyOf: ({ kind }) => kind,
  });
}
