import type { WaitEntry } from '../../../reports/index.ts';
import { moment } from '../../../sim/format/text/number-format.ts';
import { groupBy } from '../../../sim/primitives/values/group-by.ts';
import type { DecidingLines } from './deciding-line.ts';
import { actionOf, isRecent } from './step-log.ts';
import type { LoggedEffect, LoggedStep } from './step-log.ts';
import { countOf } from './thin-steps.ts';
import { isEffectInScope, isInvolved } from './wait.ts';
import type { Wait } from './wait.ts';

/** A timer that a node no longer runs, or a kind of message that it no longer sends. */
interface StoppedStream {
  /** The last effect of the stream, and its step. */
  readonly effect: LoggedEffect;
  readonly last: LoggedStep;
  /** The step that has cleared the timer, or has had the usual input without the usual effect. */
  readonly stop: LoggedStep;
  /** The share of the earlier steps with that input that have had the effect. */
  readonly share: number;
  /** How unexpected the stop is, given what such inputs have caused before, in nats. */
  readonly surprise: number;
}

const MAX_STREAMS = 3;

/** A stop that is less unexpected than this is the usual course, such as the end of a timeout that fires once. */
const MIN_SURPRISE = 1;

/** A stream that has stopped before the wait is a clue only if at least this share of its inputs used to continue it. */
const REGULAR_SHARE = 0.5;

/** The surprise up to which a stop gains weight. Beyond that, the counts say only how busy the stream was. */
const MAX_SURPRISE = 6;

/** The number of times that a node must have sent a kind of message before it counts as a stream. */
const MIN_MESSAGES = 3;

/** Returns the streams of the running nodes that have stopped before the wait ended. */
function stoppedStreams(wait: Wait): readonly StoppedStream[] {
  const { steps, running } = wait;
  const byCause = new Map(groupBy(steps, ({ cause }) => cause).map((all) => [all[0].cause, all]));
  /** The share of the steps with a cause that have had an effect, without those after the stream's end. It stays below 1. */
  const shareOf = (cause: string, effect: LoggedEffect, last: LoggedStep): number => {
    const earlier = (byCause.get(cause) ?? []).filter(({ n, node }) => n <= last.n || node !== last.node);
    return countOf(earlier.filter((step) => hasEffect(step, effect))) / (countOf(earlier) + 1);
  };
  return groupBy(steps, ({ node }) => node)
    .filter(([{ node }]) => running.has(node))
    .flatMap((own) =>
      lastEffects(own).flatMap(({ effect, last }): readonly StoppedStream[] => {
        const stops = effect.kind === 'sends' ? omissions(own, effect, last) : timerEnd(own, effect, last);
        const [stop] = stops;
        if (stop === undefined) return [];
        // A message is missing only if the input that used to cause it has also occurred during the wait.
        if (effect.kind === 'sends' && !stops.some((step) => isRecent(wait, step))) return [];
        const share = shareOf(stop.cause, effect, last);
        return [{ effect, last, stop, share, surprise: -countOf(stops) * Math.log(1 - share) }];
      }),
    );
}

/**
 * Returns a node's steps that have had the input of the `last` one without sending its message. Returns none unless they
 * are more than twice as many as in any earlier pause, because many messages are sent only now and then.
 */
function omissions(
  own: readonly LoggedStep[],
  effect: LoggedEffect,
  last: LoggedStep,
): readonly LoggedStep[] {
  const alike = own.filter(({ cause }) => cause === last.cause);
  const sent = alike.flatMap((step, at) => (hasEffect(step, effect) ? at : []));
  const longestPause = sent.reduce((longest, at, i) => Math.max(longest, at - (sent[i - 1] ?? -1) - 1), 0);
  const later = alike.slice(alike.indexOf(last) + 1);
  return sent.length >= MIN_MESSAGES && later.length > 2 * longestPause ? later : [];
}

/** Returns the step in which the timer that an effect has started fires, is cleared or is lost in a restart, as a list of at most one. */
function timerEnd(own: readonly LoggedStep[], start: LoggedEffect, last: LoggedStep): readonly LoggedStep[] {
  const end = own.slice(own.indexOf(last)).find((step) => {
    const later = step.effects.slice(step.effects.indexOf(start) + 1);
    if (later.some(({ kind, name }) => kind === 'clears timer' && name === start.name)) return true;
    return step !== last && (step.cause === 'start' || step.cause === `${start.name} timer`);
  });
  return end === undefined ? [] : [end];
}

/** Describes the streams that have stopped, those that concern the violation first. */
export function streamEntries(wait: Wait, lines: DecidingLines): readonly WaitEntry[] {
  const { since, until } = wait;
  const weightOf = ({ effect, stop, surprise }: StoppedStream): number =>
    Math.min(Math.max(surprise, MIN_SURPRISE), MAX_SURPRISE) *
    (isInvolved(wait, stop.node) ? 2 : 1) *
    (effect.kind === 'sets timer' ? 2 : 1) *
    // A stream that stopped long before the wait has not been missed in the meantime.
    (1 + 1 / (1 + Math.abs(stop.at - since) / Math.max(1, until - since)));
  // A timeout that a stuck node has let expire during the wait is a clue even if it has never been set again.
  const isLastTimeout = ({ effect, stop }: StoppedStream): boolean =>
    stop.cause === `${effect.name} timer` && wait.nodes.includes(stop.node) && isRecent(wait, stop);
  const isClue = (stream: StoppedStream): boolean =>
    isLastTimeout(stream) ||
    (stream.surprise >= MIN_SURPRISE && (stream.share >= REGULAR_SHARE || isRecent(wait, stream.stop)));
  const streams = stoppedStreams(wait)
    .filter((stream) => isEffectInScope(wait, stream.effect) && isClue(stream) && isUnderTest(wait, stream))
    .sort((a, b) => weightOf(b) - weightOf(a));
  const kinds = groupBy(streams, ({ effect }) => actionOf(effect)).map(([stream]) => stream);
  return groupBy(kinds, ({ stop }) => String(stop.n))
    .slice(0, MAX_STREAMS)
    .map(([stream]) => entryOf(wait, stream, lines));
}

/** Whether a stream belongs to the code under test, unlike that of a built-in client. If no source line is known at all, any does. */
function isUnderTest({ steps, linesOf }: Wait, { last }: StoppedStream): boolean {
  if (linesOf(last).length > 0) return true;
  const acting = steps.filter(({ effects }) => effects.length > 0);
  return groupBy(acting, ({ node }) => node).every(([step]) => linesOf(step).length === 0);
}

function entryOf({ steps }: Wait, { effect, last, stop }: StoppedStream, lines: DecidingLines): WaitEntry {
  const action = actionOf(effect);
  const clearing = `clears timer ${effect.name}`;
  const isCleared = effect.kind === 'sets timer' && stop.effects.some((each) => actionOf(each) === clearing);
  const model = steps.findLast((step) => step.cause === stop.cause && hasEffect(step, effect));
  const line = isCleared
    ? lines.ofEffect(stop, clearing)
    : lines.ofOmission(stop, model && { step: model, action });
  const text =
    effect.kind === 'sends'
      ? `${stop.cause}: no longer ${action} (last at ${moment(last.at)})`
      : `${stop.cause}: ${isCleared ? clearing : `does not set timer ${effect.name} again`}`;
  return { at: stop.at, node: stop.node, text, ...(line && { line }) };
}

/** Returns a node's last effect of each stream, with its step. */
function lastEffects(own: readonly LoggedStep[]): readonly Pick<StoppedStream, 'effect' | 'last'>[] {
  const streams = new Map<string, Pick<StoppedStream, 'effect' | 'last'>>();
  for (const last of own)
    for (const effect of last.effects)
      if (effect.kind === 'sends' || effect.kind === 'sets timer')
        streams.set(actionOf(effect), { effect, last });
  return [...streams.values()];
}

function hasEffect({ effects }: LoggedStep, { kind, name }: LoggedEffect): boolean {
  return effects.some((each) => each.kind === kind && each.name === name);
}
