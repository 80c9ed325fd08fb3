import type { Sliced } from '../slices/sliced.ts';
import type { History, Operation, ProcessName } from './spec/history.ts';
import { HistoryError } from './spec/history.ts';
import type { SequentialModel } from './spec/sequential-model.ts';
import type { ObjectHistory } from './search/object-history.ts';

/** Events sorted without a pause: some hundredths of a second. */
const SLICE_EVENTS = 65_536;

interface Growing<Input, Output> extends ObjectHistory<Input, Output> {
  readonly operations: Operation<Input, Output>[];
  readonly order: number[];
}

/** A history sorted by object. */
interface SortedHistory<Input, Output> {
  /** In the order in which they were first asked. */
  readonly objects: readonly ObjectHistory<Input, Output>[];
  /** Number of invocations. */
  readonly operations: number;
}

/**
 * Joins invocations with their answers, and sorts them by object.
 *
 * @throws {HistoryError} if a process does two things at once, or answers what was not asked
 */
export function* operationsOf<State, Input, Output>(
  { partition }: Pick<SequentialModel<State, Input, Output>, 'partition'>,
  history: History<Input, Output>,
): Sliced<SortedHistory<Input, Output>> {
  const { outcomes, invocations } = yield* outcomesOf(history);
  const objects = new Map<string | number, Growing<Input, Output>>();
  const open = new Map<ProcessName, { readonly object: Growing<Input, Output>; readonly index: number }>();
  for (const [position, event] of history.entries()) {
    if (position % SLICE_EVENTS === 0) yield;
    if (event.kind === 'invoke') {
      const outcome = outcomes[position];
      const answer = outcome === undefined ? undefined : history[outcome];
      if (answer?.kind === 'fail') continue;
      const { process, input } = event;
      const key = partition?.(input) ?? '';
      let object = objects.get(key);
      if (object === undefined) {
        object = { key, operations: [], order: [] };
        objects.set(key, object);
      }
      const index = object.operations.length;
      object.operations.push(
        answer?.kind === 'ok'
          ? { process, input, output: answer.output, invokedAt: position, answeredAt: outcome ?? 0 }
          : { process, input, invokedAt: position },
      );
      object.order.push(2 * index);
      open.set(process, { object, index });
    } else if (event.kind === 'ok') {
      const asked = open.get(event.process);
      if (asked !== undefined) asked.object.order.push(2 * asked.index + 1);
    }
  }
  return { objects: [...objects.values()], operations: invocations };
}

/** By position of an invocation, the event with its outcome. */
function* outcomesOf(
  history: History<unknown, unknown>,
): Sliced<{ outcomes: number[]; invocations: number }> {
  const outcomes: number[] = [];
  const open = new Map<ProcessName, number>();
  let invocations = 0;
  for (const [position, { kind, process }] of history.entries()) {
    if (position % SLICE_EVENTS === 0) yield;
    const asked = open.get(process);
    if (kind === 'invoke') {
      if (asked !== undefined) {
        throw new HistoryError(
          position,
          `process ${process} invokes an operation while its previous one is pending`,
        );
      }
      invocations += 1;
      open.set(process, position);
      continue;
    }
    if (asked === undefined) {
      throw new HistoryError(position, `process ${process} has no pending operation for this outcome`);
    }
    outcomes[asked] = position;
    open.delete(process);
  }
  return { outcomes, invocations };
}
