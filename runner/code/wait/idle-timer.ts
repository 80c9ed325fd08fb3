import type { WaitEntry } from '../../../reports/index.ts';
import { groupBy } from '../../../sim/primitives/values/group-by.ts';
import { modelFor } from './deciding-line.ts';
import type { DecidingLines } from './deciding-line.ts';
import type { LoggedStep } from './step-log.ts';
import { isInputInScope } from './wait.ts';
import type { Wait } from './wait.ts';

/**
 * Describes the latest step in which a timer of the accused node has fired for the last time, and had no effect. That may be
 * long before the wait, since such a timer is not set again. A timer that has no effect in any step is left out.
 */
export function idleTimerEntries(
  wait: Wait,
  accused: string | null,
  lines: DecidingLines,
): readonly WaitEntry[] {
  const firings = wait.steps.filter(
    (step) => (accused ?? step.node) === step.node && isTimer(step) && isInputInScope(wait, step),
  );
  for (const [step] of groupBy(firings.toReversed(), ({ node, cause }) => `${node} ${cause}`)) {
    const model = step.effects.length === 0 ? modelFor(wait, step) : undefined;
    if (model === undefined) continue;
    const line = lines.ofOmission(step, model);
    const text = `${step.cause} fires; at other times, that step ${model.action}`;
    return [{ at: step.at, node: step.node, text, ...(line && { line }) }];
  }
  return [];
}

function isTimer({ input }: LoggedStep): boolean {
  return (input as { readonly kind: string } | null)?.kind === 'timer';
}
