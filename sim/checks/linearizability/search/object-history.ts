import { missing } from '../../../primitives/values/missing.ts';
import type { Sliced } from '../../../primitives/values/sliced.ts';
import type { Operation } from '../spec/history.ts';
import type { SequentialModel } from '../spec/sequential-model.ts';
import { Timeline } from './timeline.ts';

/** The part of a history that concerns one object. */
export interface ObjectHistory<Input, Output> {
  readonly key: string | number;
  /** The operations in order of invocation, without those that definitely failed. */
  readonly operations: readonly Operation<Input, Output>[];
  /**
   * The events in history order. Operation `i` is encoded as `2 * i` for its invocation, and as `2 * i + 1`
   * for its result. Every `i` is an index of `operations`, and a result always follows its invocation.
   */
  readonly order: readonly number[];
}

/** The number of events that are processed in one slice, which takes a few tens of milliseconds. */
const SLICE_EVENTS = 65_536;

/** Converts an object's history to the timeline that the search works on. */
export function* timelineOf<State, Input, Output>(
  model: SequentialModel<State, Input, Output>,
  { operations, order }: ObjectHistory<Input, Output>,
): Sliced<Timeline<State, Input, Output>> {
  const timeline = new Timeline(model);
  const indices: number[] = [];
  for (const [position, event] of order.entries()) {
    if (position % SLICE_EVENTS === SLICE_EVENTS - 1) yield;
    const operation = operations[event >>> 1] ?? missing('operation');
    if ((event & 1) === 0) indices[event >>> 1] = timeline.invoke(operation.input);
    else if (operation.output !== undefined)
      timeline.complete(indices[event >>> 1] ?? missing('invocation'), operation.output);
  }
  return timeline;
}

/**
 * Returns the part of an object's history between two positions. Operations that returned before `from` are
 * omitted, and those that return after `to` get an unknown outcome.
 */
export function sliceHistory<Input, Output>(
  { key, operations, order }: ObjectHistory<Input, Output>,
  from: number,
  to: number,
): ObjectHistory<Input, Output> {
  const kept: Operation<Input, Output>[] = [];
  const indices: number[] = [];
  const events: number[] = [];
  for (const event of order) {
    const operation = operations[event >>> 1] ?? missing('operation');
    const returnedAt = operation.answeredAt ?? Infinity;
    if (returnedAt < from) continue;
    if ((event & 1) === 0) {
      if (operation.invokedAt > to) break;
      indices[event >>> 1] = kept.length;
      events.push(2 * kept.length);
      kept.push(returnedAt > to ? withoutResult(operation) : operation);
    } else if (returnedAt <= to) events.push(2 * (indices[event >>> 1] ?? missing('invocation')) + 1);
  }
  return { key, operations: kept, order: events };
}

/**
 * Returns the operations that may take effect after the position `from`, up to the position `to`. If the history is
 * linearizable, so is this excerpt, from some state. An operation that was invoked earlier may have taken effect among the
 * omitted ones, so it gets an unknown outcome.
 */
export function excerptOf<Input, Output>(
  history: ObjectHistory<Input, Output>,
  from: number,
  to: number,
): ObjectHistory<Input, Output> {
  const { key, operations, order } = sliceHistory(history, from + 1, to);
  const kept = operations.map((each) => (each.invokedAt < from ? withoutResult(each) : each));
  const hasResult = (event: number): boolean => kept[event >>> 1]?.answeredAt !== undefined;
  return { key, operations: kept, order: order.filter((event) => (event & 1) === 0 || hasResult(event)) };
}

/** Returns the positions of an object's results, in ascending order. */
export function resultPositionsOf({ operations, order }: ObjectHistory<unknown, unknown>): readonly number[] {
  return order
    .filter((event) => (event & 1) === 1)
    .map((event) => operations[event >>> 1]?.answeredAt ?? missing('result'));
}

function withoutResult<Input, Output>(operation: Operation<Input, Output>): Operation<Input, Output> {
  const { process, input, invokedAt } = operation;
  return { process, input, invokedAt };
}
