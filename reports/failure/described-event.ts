import { nodesOfFault } from '../../sim/index.ts';
import type { Fault, Micros, TraceEvent } from '../../sim/index.ts';
import { formatFault } from '../../sim/format/text/fault.ts';
import type { Vocabulary } from '../text/vocabulary.ts';
import { duplicateOf } from './duplicates.ts';
import { formatPauseIn } from './fired-faults.ts';
import type { Effect } from './trace-fields.ts';
import { effectsOf, isNote, nodeOf, senderOf, sinceOf } from './trace-fields.ts';

/** One event of a run, with the description that reports show. */
export interface DescribedEvent {
  readonly n: number;
  readonly at: Micros;
  /** The node at which the event occurred, or null for an event of the whole simulation, such as a fault. */
  readonly node: string | null;
  /** The nodes that the event concerns, including `node`. */
  readonly concerns: readonly string[];
  /**
   * The event's importance: `fault` for a fault or its consequence, `turn` for a notable change at the node,
   * and `routine` otherwise.
   */
  readonly weight: 'fault' | 'turn' | 'routine';
  /** The description of the event, followed by those of its effects. */
  readonly words: string;
}

/** Returns the description of a trace event for reports. */
export function describeEvent(event: TraceEvent, vocabulary: Vocabulary): DescribedEvent {
  const effects = effectsOf(event);
  const node = nodeOf(event);
  const fault = event['fault'] as Fault | undefined;
  const named = fault === undefined ? [] : nodesOfFault(fault);
  const stopped = effects.flatMap(({ down }) => (typeof down === 'string' ? [down] : []));
  const concerns = [node, senderOf(event), ...named, ...stopped].filter((each) => each !== null);
  return {
    n: event.n,
    at: event.t,
    node,
    concerns: [...new Set(concerns)],
    weight: weightOf(event, effects),
    words: describeWithEffects(event, describeEffects(effects, node, vocabulary), vocabulary).join('; '),
  };
}

/** Classifies an event as a fault, a notable change or routine. */
function weightOf({ e }: TraceEvent, effects: readonly Effect[]): DescribedEvent['weight'] {
  switch (e) {
    case 'fault':
    case 'fault-end':
    case 'recovery':
    case 'resume':
    case 'start':
      return 'fault';
    default:
      return effects.some(
        (effect) => isNote(effect) || 'down' in effect || 'isolated' in effect || 'where' in effect,
      )
        ? 'turn'
        : 'routine';
  }
}

/**
 * Returns the description of an event followed by those of its effects. If code resumes after a wait and does
 * something, its first action replaces the description of the wait.
 */
export function describeWithEffects(
  event: TraceEvent,
  effectTexts: readonly string[],
  vocabulary: Vocabulary,
): readonly [string, ...string[]] {
  const [first, ...rest] = effectTexts;
  const isWait = event.e === 'timer' && sinceOf(event) !== null;
  if (isWait && first !== undefined && first !== 'saves') return [first, ...rest];
  return [describeInput(event, vocabulary), ...effectTexts];
}

/** Describes the input or fault of an event, without its effects. */
export function describeInput(event: TraceEvent, vocabulary: Vocabulary): string {
  const text = (field: string): string => String(event[field]);
  const copy = duplicateOf(event) === null ? '' : 'a duplicate of ';
  switch (event.e) {
    case 'deliver':
      return `receives ${copy}${vocabulary.payload(event['message'])} from ${text('from')}`;
    case 'request': {
      // A system's label may already begin with the word.
      const received = `receives ${copy}request ${vocabulary.payload(event['body']).replace(/^request /, '')}`;
      if (event['from'] !== null) return `${received} from ${text('from')}`;
      return vocabulary.request?.(event['body']) ?? `${received} from the workload`;
    }
    case 'timer':
      return vocabulary.timer?.(text('timer')) ?? `timer ${text('timer')} fires`;
    case 'durable':
      return 'save is durable';
    case 'start': {
      const starts = `starts${'version' in event ? ` the ${text('version')} version` : ''}`;
      const isDamaged = event['disk'] === 'durable' && lossesIn([event], vocabulary).length > 0;
      return isDamaged ? starts : `${starts}, disk ${formatDisk(text('disk'))}`;
    }
    case 'drop': {
      const why = event['why'] === 'down' ? 'node is down' : 'link is cut';
      const what = 'dropped' in event ? vocabulary.payload(event['dropped']) : 'a message';
      return `drops ${event['from'] === null ? 'a workload request' : `${what} from ${text('from')}`}: ${why}`;
    }
    case 'fault':
      return `FAULT ${formatFault(event['fault'] as Fault)}${'after' in event ? `, after ${text('after')}` : ''}`;
    case 'fault-end':
      return `fault ends: ${formatFault(event['fault'] as Fault)}`;
    case 'flap':
      return `${event['down'] === true ? 'down' : 'up'}: ${formatFault(event['fault'] as Fault)}`;
    case 'deadline':
      return text('description');
    case 'resume':
      return 'resumes after its pause';
    case 'recovery':
      return 'RECOVERY: faults stop, everything is healed and restarted';
    case 'skipped':
      return 'a workload request is skipped: not applicable now';
    default:
      return event.e;
  }
}

/** Returns the notes in which these events record that data was lost. */
export function lossesIn(events: readonly TraceEvent[], { isLoss }: Vocabulary): readonly Effect[] {
  return events.flatMap(effectsOf).filter((effect) => 'note' in effect && isLoss?.(effect['note']) === true);
}

function formatDisk(kind: string): string {
  return kind === 'durable' ? 'intact' : kind;
}

/**
 * Describes effects in their order. Equal messages to several nodes share one line, and so do a response and
 * its receiver.
 */
export function describeEffects(
  effects: readonly Effect[],
  node: string | null,
  vocabulary: Vocabulary,
): string[] {
  const lines: string[] = [];
  let group: { verb: 'sends' | 'returns'; words: string; to: string[] } | null = null;
  for (const effect of effects) {
    if ('send' in effect) {
      const description = vocabulary.payload(effect['message']);
      if (group === null || group.words !== description) {
        group = { verb: 'sends', words: description, to: [] };
        lines.push('');
      }
      group.to.push(`${String(effect['send'])}${formatDelivery(effect['fate'])}`);
      lines[lines.length - 1] = `${group.verb} ${description} to ${group.to.join(', ')}`;
      continue;
    }
    group = null;
    if ('respond' in effect) {
      group = { verb: 'returns', words: vocabulary.payload(effect['body']), to: [] };
      lines.push(`returns ${group.words}`.trimEnd());
    } else if ('note' in effect) lines.push(vocabulary.note(effect['note']));
    else if ('did' in effect) {
      const description = vocabulary.action?.(effect['did']);
      // Skip repetitions, because code often reads the same file again.
      if (description !== undefined && description !== lines.at(-1)) lines.push(description);
    } else if ('becomes' in effect) lines.push(`is now ${String(effect['becomes'])}`);
    else if ('save' in effect) lines.push('saves');
    else if ('down' in effect) lines.push(formatDown(effect, node));
    else if ('isolated' in effect) lines.push('is isolated');
    else if ('where' in effect) lines.push(`FAULT ${formatPauseIn(effect)}`);
    else if ('skipped' in effect) lines.push(`skipped: ${formatSkipped(effect['skipped'])}`);
  }
  return lines;
}

function formatDelivery(fate: unknown): string {
  switch (fate) {
    case 'lost':
      return ' (lost)';
    case 'cut':
      return ' (cut)';
    case 'held':
      return ' (delayed)';
    default:
      return '';
  }
}

/** Formats the reason why a fault was skipped. Traces record `nobody` if a target such as `@leader` matches no node. */
function formatSkipped(why: unknown): string {
  if (why === 'fault model') return 'outside the fault model';
  return why === 'nobody' ? 'no matching node' : String(why);
}

function formatDown({ down, reason }: Effect, node: string | null): string {
  const who = down === node ? 'goes down' : `${String(down)} goes down`;
  return typeof reason === 'string' ? `${who}: ${reason}` : who;
}
