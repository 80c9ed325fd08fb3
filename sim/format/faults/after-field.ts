import type { AwaitedState } from '../../index.ts';
import { optional, record, required } from '../yaml/record.ts';
import type { Field } from '../yaml/record.ts';
import { UNREADABLE } from '../yaml/schema.ts';
import type { Schema } from '../yaml/schema.ts';
import { span } from './time-fields.ts';

/** Returns the `after` field of a fault or a request: the name of a state, alone or with times. */
export function afterField(state: Schema<string>): Field<'after', AwaitedState, true> {
  const full = record('{ state: STATE, delay: DURATION, within: DURATION }', [
    required('state', state, 'The name of the state.'),
    optional('delay', span, 'The time from the state to the item. Default: none.'),
    optional('within', span, 'The max time to wait. Default: until the recovery.'),
  ]);
  const schema: Schema<AwaitedState> = {
    expected: `a state, or ${full.expected}`,
    read(node, location) {
      if ('items' in node) return full.read(node, location);
      const name = state.read(node, location);
      return name === UNREADABLE ? name : { state: name };
    },
    print: (after) => ((after.delay ?? after.within) === undefined ? after.state : full.print(after)),
    jsonSchema: () => ({ anyOf: [state.jsonSchema(), full.jsonSchema()] }),
  };
  return optional(
    'after',
    schema,
    'The state that it waits for, from `at` on. As a mapping, it has the `state`, a `delay` after it, and the max time to wait, `within`.',
  );
}
