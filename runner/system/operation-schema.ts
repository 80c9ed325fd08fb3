import { afterField } from '../../sim/format/faults/after-field.ts';
import { keyedUnion } from '../../sim/format/yaml/keyed-union.ts';
import type { Variant } from '../../sim/format/yaml/keyed-union.ts';
import { durations, single } from '../../sim/format/yaml/quantity.ts';
import { optional, record, required } from '../../sim/format/yaml/record.ts';
import { mapSchema } from '../../sim/format/yaml/schema.ts';
import type { Schema } from '../../sim/format/yaml/schema.ts';
import { DEFAULT_RECEIVER, OPERATION_KINDS, namesMember, plannedOperation } from '../../sim/index.ts';
import type { OperationKind, PlannedOperation, TimedRequest } from '../../sim/index.ts';

/** A request of a plan that is an operation of the option `consensus`. */
export type TimedOperation = TimedRequest & { readonly body: PlannedOperation };

/**
 * Returns the schema of an item of `operations`, such as `{ at: 5s, remove: b }`. The value of an operation that names no
 * member is the node that receives it.
 */
export function operationSchema(anyNode: Schema<string>, state: Schema<string>): Schema<TimedOperation> {
  const variantOf = (kind: OperationKind): Variant<TimedOperation> => {
    const receiver = optional('node', anyNode, `The node that receives it. Default: ${DEFAULT_RECEIVER}.`);
    const fields = record(`an operation: { at: DURATION, ${kind}: NODE }`, [
      required('at', single(durations), 'When it is sent.'),
      afterField(state),
      required(kind, anyNode, 'The node that it is about.'),
      ...(namesMember(kind) ? [receiver] : []),
    ]);
    const schema = mapSchema(
      fields,
      ({ at, after, node = DEFAULT_RECEIVER, [kind]: subject }): TimedOperation => ({
        at,
        ...(after && { after }),
        node: namesMember(kind) ? node : subject,
        body: plannedOperation(kind, subject),
      }),
      ({ node, body, ...times }) => ({
        ...times,
        ...({ [kind]: body.member ?? node } as Record<OperationKind, string>),
        ...(node !== DEFAULT_RECEIVER && { node }),
      }),
    );
    return { key: kind, schema };
  };
  return keyedUnion({
    noun: 'operation',
    variants: OPERATION_KINDS.map(variantOf),
    common: ['at', 'after', 'node'],
    keyOf: ({ body }) => body['@operation'],
  });
}
