import type { WaitEntry } from '../../../reports/index.ts';
import { actionOf, isEffectOf } from '../logged-effect.ts';
import { modelFor } from './deciding-line.ts';
import type { DecidingLines } from './deciding-line.ts';
import type { Wait } from './wait.ts';

/** Locates the step that has started the clock, which the chain describes: at the timer that it has set, or else at its omission. */
export function firstStepEntries(wait: Wait, lines: DecidingLines): readonly WaitEntry[] {
  const step = wait.began;
  if (step === null) return [];
  const timer = step.effects.findLast(
    (each) => each.kind === 'sets timer' && isEffectOf(wait.subsystem, each),
  );
  const line = timer ? lines.ofEffect(step, actionOf(timer)) : lines.ofOmission(step, modelFor(wait, step));
  return line === undefined ? [] : [{ at: step.at, node: step.node, line }];
}
