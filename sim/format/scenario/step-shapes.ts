import type { OrderedStep } from '../../index.ts';
import { keyedUnion } from '../yaml/keyed-union.ts';
import type { Variant } from '../yaml/keyed-union.ts';
import { optional, record, required } from '../yaml/record.ts';
import { count, text } from '../yaml/scalars.ts';
import { mapped } from '../yaml/shape.ts';
import type { Plain, Shape } from '../yaml/shape.ts';

const MAX_STEPS = 1_000_000;

const name = text('one line of text', '.*', 300);
const crashAtSave = optional(
  'crashAtSave',
  count(1, 100),
  'The node crashes as it starts this save of the step.',
);

type StepOf<K> = Extract<OrderedStep, { readonly kind: K }>;

function variant<K extends OrderedStep['kind'], R>(
  word: K,
  shape: Shape<R>,
  to: (record: R) => StepOf<K>,
  from: (step: StepOf<K>) => R,
): Variant<OrderedStep> {
  return { word, shape: mapped<R, OrderedStep>(shape, to, (step) => from(step as StepOf<K>)) };
}

/** One step of a given order of events. `anyNode`: the name of a node. `body`: what a node is asked for. */
export function stepShape(anyNode: Shape<string>, body: Shape<Plain>): Shape<OrderedStep> {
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
          'The step that has sent it; 0: the start. Default: the last that has sent one.',
        ),
        optional('n', count(1, MAX_STEPS), 'Which of those that this step has sent. Default: the first.'),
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
    wordOf: ({ kind }) => kind,
  });
}
