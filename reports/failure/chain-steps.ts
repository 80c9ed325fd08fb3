import { isDeepStrictEqual } from 'node:util';
import type { Micros, StateFields, TraceEvent } from '../../sim/index.ts';
import { durationOfMicros } from '../../sim/format/text/number-format.ts';
import type { Vocabulary } from '../text/vocabulary.ts';
import { cause, consequences } from './described-event.ts';
import { endedBetween } from './ended-between.ts';
import { canBeSame } from './same-thing.ts';
import type { FieldChange } from './subsystem-history.ts';
import type { Effect } from './trace-fields.ts';
import {
  effectsOf,
  isNote,
  isNoted,
  isOfPlan,
  lostBy,
  nodeOf,
  senderOf,
  sinceOf,
  usedBy,
  wholesOf,
} from './trace-fields.ts';

/** One step on the way from a fault to a violation, as people read it. */
export interface ChainStep {
  /** The number of its event. */
  readonly n: number;
  readonly at: Micros;
  /** The node that it happened to; null for a fault. */
  readonly node: string | null;
  readonly words: string;
  /** The violation is known to need it: a short account leaves others out first. */
  readonly isNeeded?: true;
  /** The property names it as what shows the violation, or it is the last action that has failed or a change that this has met: it is left out last. */
  readonly isEvidence?: true;
  /** A node has noted something, or it is about what several steps change, such as a file: others are left out first. */
  readonly isAction?: true;
  /** The entry of a missed deadline. Its node is null if the whole system missed it. */
  readonly isDeadline?: true;
  /** What it changed in the state that the violated property reads. Absent if that state is not known. */
  readonly changes?: readonly FieldChange[];
  /** On the last step: that state, of each node involved. */
  readonly states?: readonly NodeFieldList[];
}

/** Some fields of a node's state. */
export interface NodeFieldList {
  readonly node: string;
  readonly fields: StateFields;
}

/** The greater, the longer a step is kept where there is little room. */
export function weightOf({ node, isNeeded, isEvidence, isAction }: ChainStep): number {
  if (isEvidence === true) return 3;
  if (node === null || isNeeded === true) return 2;
  return isAction === true ? 1 : 0;
}

/** What the words of a step depend on besides its event. */
interface KnownOfChain {
  /** Absent: they are not known. */
  readonly witnesses?: readonly Witness[];
  /** What any other event has changed about the state of its node, in words. Absent: only that of witnesses is told. */
  readonly changeOf?: ((event: number) => string | null) | undefined;
  /** The violation needs all faults and requests of its plan. Absent: it may not. */
  readonly isShrunk?: boolean;
  /** The message or request for which code goes on in an event, after a wait; null: none. Absent: nobody knows. */
  readonly servedBy?: (event: TraceEvent) => TraceEvent | null;
}

/** Most observations of a node about itself that a step has; the first are about what changed. */
const NOTES = 2;

/** A message that was under way for longer than this is called late. */
const LATE_MICROS = 1_000_000;

/** The events of a chain in words. A save and what waited for it are one step. */
export function chainSteps(
  events: readonly TraceEvent[],
  vocabulary: Vocabulary,
  { witnesses = [], changeOf, isShrunk = changeOf !== undefined, servedBy = () => null }: KnownOfChain = {},
): readonly ChainStep[] {
  const whole = withoutIdleReads(events);
  const changes = new Map(witnesses.map(({ event, change }) => [event, change]));
  // Whom code serves after a wait is told there.
  const served = new Set(whole.flatMap((event) => (goesOnActing(event) ? (servedBy(event)?.n ?? []) : [])));
  const ends = new Set(endedBetween(whole, [...whole.keys()]).map((at) => whole[at]?.n));
  const chain = whole.filter((event, at) => {
    if (at === whole.length - 1 || changes.has(event.n) || ends.has(event.n)) return true;
    return (
      !isRoutine(event, vocabulary) && !(event.e === 'deliver' && served.has(event.n) && !hasActed(event))
    );
  });
  const steps: ChainStep[] = [];
  // The transaction with which a chain ends is one half of the conflict, from its first step on.
  const last = chain.at(-1);
  const ending = new Set(last === undefined ? [] : wholesOf(last));
  const isOfEnd = (event: TraceEvent): boolean => wholesOf(event).some((each) => ending.has(each));
  const failure = lastFailure(chain, vocabulary);
  let first = 0;
  for (const [i, ended] of chain.entries()) {
    const after = chain.slice(i + 1);
    if (isOver(ended, after[0])) {
      const began = chain[first] ?? ended;
      const before = whole.slice(0, whole.indexOf(began));
      // What a node notes says enough of steps that are only on the way, and so does its start.
      const isPlain = !isNoted(ended) && ended.e !== 'start';
      const change = changes.get(ended.n) ?? (isPlain ? (changeOf?.(ended.n) ?? null) : null);
      const client = goesOnActing(ended) || ends.has(ended.n) ? servedBy(ended) : null;
      const told = wordsOf({ began, ended, before, after, client }, vocabulary);
      const words = [
        ...(change === null ? [] : [change]),
        ...told,
        ...(isSaving(ended, chain.at(-1)) ? ['not yet durable'] : []),
      ];
      // The end of a save whose beginning is not part of the chain says nothing by itself.
      if (words.length > 0)
        steps.push({
          n: ended.n,
          at: ended.t,
          node: nodeOf(ended),
          words: words.join('; '),
          ...(changes.has(ended.n) || isOfEnd(ended) || (isShrunk && isOfPlan(ended))
            ? { isNeeded: true }
            : {}),
          ...(failure.includes(ended) ? { isEvidence: true } : {}),
          ...(isTurn(ended, change, after, changeOf !== undefined) ? { isAction: true } : {}),
        });
      first = i + 1;
    }
  }
  return steps;
}

/** The last action that has failed, and the last change of what it uses that each sender has made before: one of these is its cause. */
function lastFailure(chain: readonly TraceEvent[], vocabulary: Vocabulary): readonly TraceEvent[] {
  const at = chain.findLastIndex((event) =>
    effectsOf(event).some((effect) => 'did' in effect && vocabulary.hasFailed?.(effect['did']) === true),
  );
  const failed = chain[at];
  if (failed === undefined) return [];
  const used = [...usedBy(failed, 'reads'), ...usedBy(failed, 'changes')];
  const changes = chain
    .slice(0, at)
    .filter((event) => nodeOf(event) === nodeOf(failed))
    .filter((event) => usedBy(event, 'changes').some((what) => used.some((each) => canBeSame(what, each))));
  return [...new Map(changes.map((event) => [senderOf(event), event])).values(), failed];
}

/**
 * Whether a step tells what others do not. `isWhole`: the chain has all steps that matter. Then, one whose message is received later is
 * known by that, and others matter by the state that they have left.
 */
function isTurn(
  event: TraceEvent,
  change: string | null,
  after: readonly TraceEvent[],
  isWhole: boolean,
): boolean {
  if (!isWhole) return isNoted(event) || isContested(event, after);
  return (isNoted(event) || change !== null) && !after.some((later) => sentTo([later], event).length > 0);
}

/** Whether a save that an event began goes on at the end: nobody else sees yet what is saved. */
function isSaving(event: TraceEvent, last: TraceEvent = event): boolean {
  return event !== last && effectsOf(event).some(({ save }) => event.t + Number(save ?? 0) > last.t);
}

/** The events without what a process has only read, and nothing in the chain has changed. */
function withoutIdleReads(events: readonly TraceEvent[]): readonly TraceEvent[] {
  const changed = [...new Set(events.flatMap((event) => usedBy(event, 'changes')))];
  const isIdle = ({ reads, changes }: Effect): boolean =>
    Array.isArray(reads) &&
    (!Array.isArray(changes) || changes.length === 0) &&
    !reads.some((what) => changed.some((each) => canBeSame(each, String(what))));
  return events.map((event) => {
    const effects = effectsOf(event);
    return effects.some(isIdle) ? { ...event, effects: effects.filter((each) => !isIdle(each)) } : event;
  });
}

/** Whether it does so after a wait: the message for which it does is another event. */
function goesOnActing(event: TraceEvent): boolean {
  return event.e === 'timer' && hasActed(event);
}

/** Whether an event changes something that others use, or reads what is changed after it. */
function isContested(event: TraceEvent, after: readonly TraceEvent[]): boolean {
  const read = usedBy(event, 'reads');
  return (
    usedBy(event, 'changes').length > 0 ||
    after.some((later) => usedBy(later, 'changes').some((what) => read.some((each) => canBeSame(each, what))))
  );
}

/** Whether a process has done something on its own machine. */
function hasActed(event: TraceEvent): boolean {
  return effectsOf(event).some((effect) => 'did' in effect);
}

/** Whether nothing has happened but what serves other messages. */
function isRoutine(event: TraceEvent, { isRoutine: serves = () => false }: Vocabulary): boolean {
  if (event.e === 'deliver') return serves(event['message']) && !isNoted(event) && !hasActed(event);
  const effects = effectsOf(event);
  const sent = effects.filter((effect) => 'send' in effect);
  if (event.e === 'timer' && sinceOf(event) !== null)
    return !isNoted(event) && effects.every((effect) => !('did' in effect) && !('respond' in effect));
  if (event.e !== 'timer' || sent.length === 0 || isNoted(event)) return false;
  return sent.every(({ message }) => serves(message));
}

/** Whether the next event is another step, and not the end of a save that this one began. */
function isOver(event: TraceEvent, next: TraceEvent | undefined): boolean {
  if (next?.e !== 'durable' || nodeOf(next) !== nodeOf(event)) return true;
  return !effectsOf(event).some(({ save }) => typeof save === 'number' && event.t + save === next.t);
}

interface Step {
  readonly began: TraceEvent;
  readonly ended: TraceEvent;
  readonly before: readonly TraceEvent[];
  readonly after: readonly TraceEvent[];
  /** The message for which the node goes on; null: none. */
  readonly client: TraceEvent | null;
}

/**
 * A message is shown where it is received. Where its sender only relays it, and the cause of that is not part of the
 * chain, the sending is shown instead. The last step shows everything that it sends and answers, for that may be what
 * is wrong; so may be what a node sends before it goes down in the middle of a step.
 */
function wordsOf({ began, ended, before, after, client }: Step, vocabulary: Vocabulary): string[] {
  const node = nodeOf(ended);
  const notes = effectsOf(ended).filter(
    (effect) =>
      isNote(effect) &&
      vocabulary.isRoutine?.(effect['note']) !== true &&
      vocabulary.isFault?.(effect['note']) !== true,
  );
  const shown = [...effectsOf(ended).filter((effect) => 'did' in effect), ...notes.slice(0, NOTES)];
  // That code goes on after a wait, or with the rest of a message, is worth a word only where it does nothing else.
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
    return [...opening, ...consequences([...shown, ...sends], node, vocabulary)];
  }
  const sent = sentTo(after, ended);
  const isRelay = began.e === 'deliver' && !before.some((event) => nodeOf(event) === senderOf(began));
  if (isRelay && sent.length > 0) return consequences([...shown, ...sent], node, vocabulary);
  const words = [...opening, ...consequences([...shown, ...awaited(ended, after[0])], node, vocabulary)];
  if (client?.e === 'deliver' && words.length > 0) {
    const asked = ` for ${senderOf(client) ?? ''} (${vocabulary.payload(client['message'])})`;
    return [`${words[0] ?? ''}${asked}`, ...words.slice(1)];
  }
  return words.length > 0 ? words : consequences(sent, node, vocabulary);
}

function openingOf(event: TraceEvent, vocabulary: Vocabulary): string[] {
  if (event.e === 'durable') return [];
  const words = cause(event, vocabulary).replace(/^FAULT /, '');
  const delay = event.t - Number(event['sentAt'] ?? event.t);
  return [delay < LATE_MICROS ? words : `${words}, ${durationOfMicros(delay)} after it was sent`];
}

/** What an event sent and was lost, where a timer that waited for it comes next. */
function awaited(event: TraceEvent, next: TraceEvent | undefined): readonly Effect[] {
  if (next?.e !== 'timer') return [];
  const waiting = nodeOf(next);
  return lostBy(event).filter((effect) => waiting === nodeOf(event) || effect['send'] === waiting);
}

/** The message of an event that the next of the later ones receives. */
function sentTo(later: readonly TraceEvent[], event: TraceEvent): readonly Effect[] {
  const received = later.find((each) => senderOf(each) === nodeOf(event));
  if (received === undefined) return [];
  const message = received['message'] ?? received['body'];
  return effectsOf(event).filter(
    (effect) => effect['send'] === nodeOf(received) && isDeepStrictEqual(effect['message'], message),
  );
}

/** An event that a violated property has to see: without it, the violation would be another one, or none. */
export interface Witness {
  /** Its number. */
  readonly event: number;
  /** What it has changed about the state of its node, in words; null: nothing that the event's own words do not say. */
  readonly change: string | null;
}
