import { chainSteps } from '../../../reports/failure/chain-steps.ts';
import { effectsOf, isNote } from '../../../reports/failure/trace-fields.ts';
import { chainLines } from '../../../reports/terminal/chain-lines.ts';
import { plainPaint } from '../../../reports/terminal/paint.ts';
import { vocabularyOf } from '../../../reports/text/vocabulary.ts';
import type { Vocabulary } from '../../../reports/text/vocabulary.ts';
import type { ReportFormatters, TraceEvent } from '../../../sim/index.ts';
import { SCRIPT } from './script-run.ts';

const MAX_LINES = 12;

/** Formats the last relevant events of a run as readable lines, skipping routine ones. */
export function lastEvents(events: readonly TraceEvent[], labels: ReportFormatters): readonly string[] {
  const vocabulary = vocabularyOf(labels);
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
      // Requests to the script's own node only resume the script.
      return event['node'] !== SCRIPT;
    case 'timer':
      return effects.some((effect) => 'send' in effect && !isRoutine(effect['message']));
    case 'recovery':
      return false;
    default:
      return true;
  }
}
