import { chainSteps } from '../../reports/failure/chain-steps.ts';
import { effectsOf, isNote } from '../../reports/failure/trace-fields.ts';
import { chainLines } from '../../reports/terminal/chain-lines.ts';
import { plainPaint } from '../../reports/terminal/paint.ts';
import { vocabularyOf } from '../../reports/text/vocabulary.ts';
import type { Vocabulary } from '../../reports/text/vocabulary.ts';
import type { SystemWords, TraceEvent } from '../../sim/index.ts';
import { SCRIPT } from './script-run.ts';

const MAX_LINES = 12;

/** The last events of a run that tell something, as lines for people. */
export function lastEvents(events: readonly TraceEvent[], words: SystemWords): readonly string[] {
  const vocabulary = vocabularyOf(words);
  const chosen: TraceEvent[] = [];
  for (let at = events.length - 1; at >= 0 && chosen.length < MAX_LINES; at -= 1) {
    const event = events[at];
    if (event !== undefined && isRelevant(event, vocabulary)) chosen.push(event);
  }
  return chainLines(chainSteps(chosen.reverse(), vocabulary), plainPaint, MAX_LINES);
}

function isRelevant(event: TraceEvent, { isRoutine = () => false }: Vocabulary): boolean {
  const effects = effectsOf(event);
  if (effects.some((effect) => isNote(effect) || 'down' in effect)) return true;
  switch (event.e) {
    case 'deliver':
      return !isRoutine(event['message']);
    case 'request':
      // That is how the script goes on.
      return event['node'] !== SCRIPT;
    case 'timer':
      return effects.some((effect) => 'send' in effect && !isRoutine(effect['message']));
    case 'recovery':
      return false;
    default:
      return true;
  }
}
