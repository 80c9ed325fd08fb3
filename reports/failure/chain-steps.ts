import { isDeepStrictEqual } from 'node:util';
import type { Clue, Micros, StateFields, TraceEvent } from '../../sim/index.ts';
import { durationOfMicros } from '../../sim/format/text/number-format.ts';
import type { Vocabulary } from '../text/vocabulary.ts';
import type { CodeLine } from './code-line.ts';
import { describeInput, describeEffects, lossesIn } from './described-event.ts';
import { canOverlap } from './same-resource.ts';
import type { FieldChange } from './subsystem-history.ts';
import type { Effect } from './trace-fields.ts';
import { effectsOf, isNote, hasNote, lostBy, nodeOf, senderOf, sinceOf, usedBy } from './trace-fields.ts';
import type { WaitClue } from './wait-clue.ts';

/** One step of the causal chain from a fault to a violation, as reports show it. */
export interface ChainStep {
  /** The number of the step's event. */
  readonly n: number;
  readonly at: Micros;
  /** The node that took the step, or null for a fault. */
  readonly node: string | null;
  readonly words: string;
  /** Set if the step stands for items of the plan: what they are, without their outcome. No report omits it. */
  readonly planned?: string;
  /** Set if it stands for faults of the plan. */
  readonly isFault?: true;
  /** The phrase of `words` with the step's last loss of data. A shortened step keeps all phrases up to it. */
  readonly loss?: string;
  /** Set if it stands for several items. */
  readonly isGroup?: true;
  /** The step's position in the order of importance, from 0. A shortened chain omits the highest first. Default: 0. */
  readonly rank?: number;
  /** Set if the property saw the violation in this step, or cites it as evidence. */
  readonly isEvidence?: true;
  /** Set if a missed deadline counts from this step. */
  readonly startsClock?: true;
  /** Set on the entry that ends a wait, such as a missed deadline. Its `node` is null if it concerns the whole system. */
  readonly isDeadline?: true;
  /** The step's changes to the state that the violated property reads. Absent if that state is not known. */
  readonly changes?: readonly FieldChange[];
  /** The state that the violated property reads, for each node involved. Only the last step has it. */
  readonly states?: readonly NodeFieldList[];
  /** The facts that a summary shows before the chain, such as votes and a history. Only the last step has them. */
  readonly facts?: readonly Clue[];
  /** The source lines behind the whole chain, the most relevant first. Only the last step has them. */
  readonly code?: readonly CodeLine[];
  /** Where the wait got stuck, if the violation is something that never happened. They replace `code`. */
  readonly waitClues?: readonly WaitClue[];
}

/** A node's name, and the state fields that a report shows for it. */
export interface NodeFieldList {
  readonly node: string;
  readonly fields: StateFields;
  /** Settings and routine fields, which a summary omits if it is short of room. */
  readonly details: StateFields;
}

/** Information beyond the events themselves that improves the description of a chain's steps. */
interface ChainContext {
  /** Describes how an event changed its node's state, or returns null if there is no visible change. */
  readonly changeOf?: (event: number) => string | null;
  /** The numbers of the events that are shown with their changes even if they are routine or have a note. */
  readonly cited?: readonly number[];
  /**
   * Returns the message or request that a node is handling when its code resumes after a wait, or null if
   * there is none.
   */
  readonly servedBy?: (event: TraceEvent) => TraceEvent | null;
}

/** The maximum number of a node's notes that a step shows. The first notes are those about changes. */
const MAX_NOTES = 2;

/** The number of notes that the last step shows. They are its last ones, such as the log lines before a crash. */
const LAST_NOTES = 4;

/** A message that was in transit for longer than this is reported as late. */
export const LATE_MICROS = 1_000_000;

/**
 * Describes the events of a causal chain as steps. A save and the effects that waited for it form one step.
 */
export function chainSteps(
  events: readonly TraceEvent[],
  vocabulary: Vocabulary,
  { cited = [], changeOf = () => null, servedBy = () => null }: ChainContext = {},
): readonly ChainStep[] {
  const whole = withoutIdleReads(events);
  // A request that is handled after a wait is named in that later step, so its delivery needs no step of its
  // own.
  const served = new Set(whole.flatMap((event) => (actsAfterWait(event) ? (servedBy(event)?.n ?? []) : [])));
  const chain = whole.filter((event, at) => {
    if (at === whole.length - 1 || cited.includes(event.n) || changeOf(event.n) !== null) return true;
    return (
      !isRoutine(event, vocabulary) && !(event.e === 'deliver' && served.has(event.n) && !hasActed(event))
    );
  });
  // One step covers the events from `began` to `ended`, which differ only if the step saves.
  const beginnings = new Map<string | null, TraceEvent>();
  return chain.flatMap((ended, i): ChainStep[] => {
    const [node, after] = [nodeOf(ended), chain.slice(i + 1)];
    const began = beginnings.get(node) ?? ended;
    beginnings.delete(node);
    if (
      !endsStep(
        ended,
        after.find((event) => nodeOf(event) === node),
      )
    ) {
      beginnings.set(node, began);
      return [];
    }
    const before = whole.slice(0, whole.indexOf(began));
    const own = chain.slice(chain.indexOf(began), i + 1).filter((event) => nodeOf(event) === node);
    // A note or a start already describes an intermediate step well enough, without its state change.
    const change =
      cited.includes(ended.n) || (!hasNote(ended) && ended.e !== 'start') ? changeOf(ended.n) : null;
    const client = actsAfterWait(ended) ? servedBy(ended) : null;
    const hasRequest = ({ respond }: Effect): boolean =>
      whole.some((each) => each.e === 'request' && each['id'] === respond && nodeOf(each) === node);
    // A request of the chain has its response in its own line, and the last step shows all its effects.
    const responses =
      cited.includes(ended.n) && after.length > 0
        ? effectsOf(ended).filter((each) => 'respond' in each && !hasRequest(each))
        : [];
    const description = [
      ...(change === null ? [] : [change]),
      ...describeStep({ began, ended, events: own, before, after, client }, vocabulary),
      ...describeEffects(responses, node, vocabulary),
      ...(isSaving(ended, chain.at(-1)) ? ['not yet durable'] : []),
    ];
    // The completion of a save has no description if its start is not part of the chain.
    if (description.length === 0) return [];
    return [{ n: ended.n, at: ended.t, node, words: description.join('; ') }];
  });
}

/**
 * Whether a save that `event` started is still in progress at the `last` event, so that its data is not yet
 * durable.
 */
function isSaving(event: TraceEvent, last: TraceEvent = event): boolean {
  return event !== last && effectsOf(event).some(({ save }) => event.t + Number(save ?? 0) > last.t);
}

/** Returns the events without their reads of resources that no step of the chain changes. */
function withoutIdleReads(events: readonly TraceEvent[]): readonly TraceEvent[] {
  const changed = [...new Set(events.flatMap((event) => usedBy(event, 'changes')))];
  const isIdle = ({ reads, changes }: Effect): boolean =>
    Array.isArray(reads) &&
    (!Array.isArray(changes) || changes.length === 0) &&
    !reads.some((what) => changed.some((each) => canOverlap(each, String(what))));
  return events.map((event) => {
    const effects = effectsOf(event);
    return effects.some(isIdle) ? { ...event, effects: effects.filter((each) => !isIdle(each)) } : event;
  });
}

/**
 * Whether a process acts in this event after a wait, so that the message that it is handling arrived in an
 * earlier event.
 */
function actsAfterWait(event: TraceEvent): boolean {
  return event.e === 'timer' && hasActed(event);
}

/** Whether a process performed a local action in this event, such as a file operation. */
function hasActed(event: TraceEvent): boolean {
  return effectsOf(event).some((effect) => 'did' in effect);
}

/**
 * Whether an event involves only routine traffic, such as acknowledgements, or a timer without visible
 * effects.
 */
export function isRoutine(event: TraceEvent, { isRoutine: serves = () => false }: Vocabulary): boolean {
  if (event.e === 'deliver') return serves(event['message']) && !hasNote(event) && !hasActed(event);
  const effects = effectsOf(event);
  const sent = effects.filter((effect) => 'send' in effect);
  if (event.e === 'timer' && sinceOf(event) !== null)
    return !hasNote(event) && effects.every((effect) => !('did' in effect) && !('respond' in effect));
  if (event.e !== 'timer' || sent.length === 0 || hasNote(event)) return false;
  return sent.every(({ message }) => serves(message));
}

/** Whether `event` ends its step, because its node's next event is not the completion of a save that it started. */
function endsStep(event: TraceEvent, next: TraceEvent | undefined): boolean {
  if (next?.e !== 'durable') return true;
  return !effectsOf(event).some(({ save }) => typeof save === 'number' && event.t + save === next.t);
}

interface StepEvents {
  readonly began: TraceEvent;
  readonly ended: TraceEvent;
  /** All events of the step, from `began` to `ended`. */
  readonly events: readonly TraceEvent[];
  readonly before: readonly TraceEvent[];
  readonly after: readonly TraceEvent[];
  /**
   * The message whose handler the node is still running when its code resumes after an `await`, or null if
   * there is none.
   */
  readonly client: TraceEvent | null;
}

/**
 * Returns the phrases that describe a step.
 *
 * A message is normally shown where it is received. If its sender only relays it, and the cause is not part
 * of the chain, the sending is shown instead. The last step, and a step in which the node goes down, show
 * everything that they send and return, because that may be the bug.
 */
function describeStep(
  { began, ended, events, before, after, client }: StepEvents,
  vocabulary: Vocabulary,
): string[] {
  const node = nodeOf(ended);
  const losses = lossesIn(events, vocabulary);
  const notes = effectsOf(ended).filter(
    (effect) =>
      isNote(effect) &&
      !losses.includes(effect) &&
      vocabulary.isRoutine?.(effect['note']) !== true &&
      vocabulary.isFault?.(effect['note']) !== true,
  );
  const shown = [
    ...losses,
    ...effectsOf(ended).filter((effect) => 'did' in effect),
    ...(after.length === 0 ? notes.slice(-LAST_NOTES) : notes.slice(0, MAX_NOTES)),
  ];
  // Resuming after a wait, or receiving the rest of a message, is mentioned only if the step does nothing
  // else.
  const isBare =
    shown.length > 0 && (sinceOf(began) !== null || vocabulary.isRoutine?.(began['message']) === true);
  const opening = isBare ? [] : openingOf(began, vocabulary);
  const stops = node !== null && effectsOf(ended).some(({ down }) => down === node);
  if (after.length === 0 || stops) {
    const sends = effectsOf(ended).filter(
      (effect) =>
        ('send' in effect && vocabulary.isRoutine?.(effect['message']) !== true) ||
        'respond' in effect ||
        (stops && effect['down'] === node),
    );
    return [...opening, ...describeEffects([...shown, ...sends], node, vocabulary)];
  }
  const sent = sentTo(after, ended);
  const isRelay = began.e === 'deliver' && !before.some((event) => nodeOf(event) === senderOf(began));
  if (isRelay && sent.length > 0) return describeEffects([...shown, ...sent], node, vocabulary);
  const description = [
    ...opening,
    ...describeEffects([...shown, ...awaitedLostMessages(ended, after[0])], node, vocabulary),
  ];
  if (client?.e === 'deliver' && description.length > 0) {
    const onBehalfOf = ` for ${senderOf(client) ?? ''} (${vocabulary.payload(client['message'])})`;
    return [`${description[0] ?? ''}${onBehalfOf}`, ...description.slice(1)];
  }
  return description.length > 0 ? description : describeEffects(sent, node, vocabulary);
}

function openingOf(event: TraceEvent, vocabulary: Vocabulary): string[] {
  if (event.e === 'durable') return [];
  const description = describeInput(event, vocabulary).replace(/^FAULT /, '');
  const delay = event.t - Number(event['sentAt'] ?? event.t);
  return [delay < LATE_MICROS ? description : `${description}, ${durationOfMicros(delay)} after it was sent`];
}

/** Returns the lost messages of an event, if the next event is a timer that was waiting for them. */
function awaitedLostMessages(event: TraceEvent, next: TraceEvent | undefined): readonly Effect[] {
  if (next?.e !== 'timer') return [];
  const waiting = nodeOf(next);
  return lostBy(event).filter((effect) => waiting === nodeOf(event) || effect['send'] === waiting);
}

/** Returns the effect of `event` that sent the message which the first matching event in `later` receives. */
function sentTo(later: readonly TraceEvent[], event: TraceEvent): readonly Effect[] {
  const received = later.find((each) => senderOf(each) === nodeOf(event));
  if (received === undefined) return [];
  const message = received['message'] ?? received['body'];
  return effectsOf(event).filter(
    (effect) => effect['send'] === nodeOf(received) && isDeepStrictEqual(effect['message'], message),
  );
}
