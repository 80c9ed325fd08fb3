import { conditionMonitor, propertyIdOf } from '../../../../sim/index.ts';
import type { InvariantDetails, InvariantView, ProcessTypes, PropertyFamily } from '../../../../sim/index.ts';
import { unfinishedWork } from './expiries.ts';
import { RecoveryWait } from './recovery-wait.ts';
import { HIDDEN_STATE } from '../../../../sim/checks/invariants/track-access.ts';

/**
 * Declares a condition for the end of a run. `check` has the argument and the results of an invariant of `always`. If
 * it is false in a system of programs, the run continues until it is true. It is violated once nothing is left to wait
 * for, or the wait has reached its bound.
 *
 * ```ts
 * inTheEnd<Queue>('no job is left', (world) => world.state('worker')?.pending === 0);
 * ```
 *
 * @throws {TypeError} if `check` is not a function
 */
export function inTheEnd<State = unknown, Response = ReturnType<typeof JSON.parse>>(
  description: string,
  check: (world: InvariantView<State, Response>) => boolean | InvariantDetails | null,
): PropertyFamily<ProcessTypes>;
export function inTheEnd(
  description: string,
  check: (world: InvariantView<unknown>) => boolean | InvariantDetails | null,
): PropertyFamily<ProcessTypes> {
  if (typeof description !== 'string' || typeof check !== 'function')
    throw new TypeError('inTheEnd takes a description and a function');
  const id = propertyIdOf(description);
  const condition = {
    declaredBy: 'inTheEnd',
    sentence: description,
    invariant: { holds: check },
    resultError: new TypeError(),
  };
  return {
    name: id,
    properties: [{ id, sentence: description, requirements: [], kind: 'eventually' }],
    monitor(view, report) {
      const { evaluate, responseHooks, onlyHidden, whyCannotFail, noteStep, fieldClaims } = conditionMonitor(
        condition,
        view,
        () => {
          const hidden = onlyHidden();
          if (hidden.length === 0) report.exercise(id);
          else report.excuse?.(id, HIDDEN_STATE, hidden.join(', '));
          report.couldNotFail?.(id, whyCannotFail());
        },
      );
      const hooks = { ...responseHooks(() => {}), onStep: noteStep };
      const reportFields = (): void => {
        for (const each of fieldClaims()) report.claim?.(each);
      };
      const { plannedEnd, latestEnd } = view;
      if (plannedEnd === undefined || latestEnd === undefined || latestEnd === plannedEnd)
        return {
          ...hooks,
          onEnd() {
            const violation = evaluate(null);
            if (violation !== null) report.violate(id, violation);
            reportFields();
          },
        };
      const wait = new RecoveryWait(view, report, {
        id,
        outstanding() {
          const violation = evaluate(null);
          return (
            violation && { subject: id, isOverdue: unfinishedWork(view) === null, violation: () => violation }
          );
        },
      });
      wait.beginAt(plannedEnd);
      return {
        ...hooks,
        onEnd: reportFields,
        onWake: () => wait.onWake(),
        overtime: (end) => wait.overtime(end),
      };
    },
  };
}
