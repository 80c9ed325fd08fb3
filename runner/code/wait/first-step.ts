import type { WaitEntry } from '../../../reports/index.ts';
import { modelFor } from './deciding-line.ts';
import type { DecidingLines } from './deciding-line.ts';
import { actionOf, actionsOf } from './step-log.ts';
import { isEffectInScope } from './wait.ts';
import type { Wait } from './wait.ts';

/** Describes the step that has started the clock. Its line is that of the timer that it has set, or else that of its omission. */
export function firstStepEntries(wait: Wait, lines: DecidingLines): readonly WaitEntry[] {
  const step = wait.began;
  if (step === null) return [];
  const effects = step.effects.filter((effect) => isEffectInScope(wait, effect));
  const timer = effects.findLast(({ kind }) => kind === 'sets timer');
  const line = timer ? lines.ofEffect(step, actionOf(timer)) : lines.ofOmission(step, modelFor(wait, step));
  const text = effects.length === 0 ? step.cause : `${step.cause}: ${actionsOf(effects).join(', ')}`;
  return [{ at: step.at, node: step.node, text, ...(line && { line }) }];
}
