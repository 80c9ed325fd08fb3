import type { Sliced } from '../../primitives/values/sliced.ts';
import type { History, Operation, ProcessName } from './spec/history.ts';
import { HistoryError } from './spec/history.ts';
import type { SequentialModel } from './spec/sequential-model.ts';
import type { ObjectHistory } from './search/object-history.ts';

/** The number of events that are processed in one slice, which takes a few tens of milliseconds. */
const SLICE_EVENTS = 65_536;

interface MutableObjectHistory<Input, Output> extends ObjectHistory<Input, Output> {
  readonly operations: Operation<Input, Output>[];
  readonly order: number[];
}

/** A history whose operations are grouped by object. */
interface PartitionedHistory<Input, Output> {
  /** The objects, in the order of their first invocation. */
  readonly objects: readonly ObjectHistory<Input, Output>[];
  /** Number of invocations. */
  readonly operations: number;
}

/**
 * Pairs invocations with their results, and groups the operations by object.
 *
 * @throws {HistoryError} if a process has two pending operations, or an outcome without an invocation
 */
export function* operationsOf<State, Input, Output>(
  { partition }: Pick<SequentialModel<State, Input, Output>, 'partition'>,
  history: History<Input, Output>,
): Sliced<PartitionedHistory<Input, Output>> {
  const { outcomes, invocations } = yield* outcomesOf(history);
  const objects = new Map<string | number, MutableObjectHistory<Input, Output>>();
  const open = new Map<
    ProcessName,
    { readonly object: MutableObjectHistory<Input, Output>; readonly index: number }
  >();
  for (const [position, event] of history.entries()) {
    if (position % SLICE_EVENTS === 0) yield;
    if (event.kind === 'invoke') {
      const outcome = outcomes[position];
      const outcomeEvent = outcome === undefined ? undefined : history[outcome];
      if (outcomeEvent?.kind === 'fail') continue;
      const { process, input } = event;
      const key = partition?.(input) ?? '';
      let object = objects.get(key);
      if (object === undefined) {
        object = { key, operations: [], order: [] };
        objects.set(key, object);
      }
      const index = object.operations.length;
      object.operations.push(
        outcomeEvent?.kind === 'ok'
          ? { process, input, output: outcomeEvent.output, invokedAt: position, answeredAt: outcome ?? 0 }
          : { process, input, invokedAt: position },
      );
      object.order.push(2 * index);
      open.set(process, { object, index });
    } else if (event.kind === 'ok') {
      const pending = open.get(event.process);
      if (pending !== undefined) pending.object.order.push(2 * pending.index + 1);
    }
  }
  return { objects: [...objects.values()], operations: invocations };
}

/** Returns the position of each invocation's outcome, indexed by the position of the invocation. */
function* outcomesOf(
  history: History<unknown, unknown>,
): Sliced<{ outcomes: number[]; invocations: number }> {
  const outcomes: number[] = [];
  const open = new Map<ProcessName, number>();
  let invocations = 0;
  for (const [position, { kind, process }] of history.entries()) {
    if (position % SLICE_EVENTS === 0) yield;
    const pending = open.get(process);
    if (kind === 'invoke') {
      if (pending !== undefined) {
        throw new HistoryError(
          position,
          `process ${process} invokes an operation while its previous one is pending`,
        );
      }
      invocations += 1;
      open.set(process, position);
      continue;
    }
    if (pending === undefined) {
      throw new HistoryError(position, `process ${process} has no pending operation for this outcome`);
    }
    outcomes[pending] = position;
    open.delete(process);
  }
  return { outcomes, invocations };
}
