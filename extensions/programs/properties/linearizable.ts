import { LinearizabilityWatch, SEARCH_LIMIT } from '../../../sim/index.ts';
import type { NodeIndex, ProcessTypes, PropertyFamily, SequentialModel } from '../../../sim/index.ts';
import { assertionNote } from '../node/assert/assertion-notes.ts';

const LINEARIZABLE = 'linearizable';

/**
 * The maximum number of non-linearizable operations that a report shows. The last ones to complete are
 * chosen.
 */
const MAX_REPORTED_OPERATIONS = 3;

/**
 * Declares that the operations recorded with `operation` from `lockstep/assert` are linearizable with respect to
 * `model`.
 *
 * ```ts
 * properties: [linearizable(register)],
 * ```
 */
export function linearizable<State, Input, Output>(
  model: SequentialModel<State, Input, Output>,
): PropertyFamily<ProcessTypes> {
  return {
    name: LINEARIZABLE,
    properties: [
      {
        id: LINEARIZABLE,
        sentence:
          'Some order of the operations explains all responses, each taking effect between its start and end.',
        precondition: 'an operation that a program reports as completed',
        requirements: [],
        kind: 'always',
      },
    ],
    monitor(view, report) {
      const watch = new LinearizabilityWatch(model);
      /** The checker's ids of the pending operations, keyed by node and by the program's own operation id. */
      const open = new Map<string, number>();
      /** The event number of each invocation and response, indexed by its position in the history. */
      const events: number[] = [];
      /** Returns the events of the last operations that cannot be linearized. */
      const evidence = (): readonly number[] =>
        (watch.window?.operations ?? [])
          .flatMap(({ invokedAt, answeredAt }) =>
            answeredAt === undefined ? [] : [{ invokedAt, answeredAt }],
          )
          .sort((a, b) => a.answeredAt - b.answeredAt)
          .slice(-MAX_REPORTED_OPERATIONS)
          .flatMap(({ invokedAt, answeredAt }) => [events[invokedAt] ?? 0, events[answeredAt] ?? 0]);
      const take = (node: NodeIndex, id: number): number | undefined => {
        const key = `${node}/${id}`;
        const known = open.get(key);
        open.delete(key);
        return known;
      };
      return {
        onNote(node, observed) {
          const note = assertionNote(observed);
          if (note?.kind === 'operation') {
            events.push(view.events);
            open.set(`${node}/${note.id}`, watch.invoke(view.name(node), note.input as Input));
          } else if (note?.kind === 'operation-failed') {
            const id = take(node, note.id);
            if (id !== undefined) watch.fail(id);
          } else if (note?.kind === 'operation-ok') {
            const id = take(node, note.id);
            if (id === undefined) return;
            report.exercise(LINEARIZABLE);
            events.push(view.events);
            if (watch.ok(id, note.output as Output) !== 'not-linearizable') return;
            report.violate(LINEARIZABLE, {
              node,
              others: [],
              message: 'No order of the operations explains this response',
              expected: 'a response that a single copy of the data could give',
              seen: JSON.stringify(note.output),
              evidence: evidence(),
            });
          }
        },
        onEnd() {
          if (watch.verdict === 'unknown') report.excuse?.(LINEARIZABLE, SEARCH_LIMIT);
        },
        // The outcome of a stopped node's pending operations stays unknown.
        onStop(node) {
          for (const key of [...open.keys()]) if (key.startsWith(`${node}/`)) open.delete(key);
        },
      };
    },
  };
}
