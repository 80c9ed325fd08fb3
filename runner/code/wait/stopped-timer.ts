import type { WaitEntry } from '../../../reports/index.ts';
import { groupBy } from '../../../sim/primitives/values/group-by.ts';
import type { DecidingLines } from './deciding-line.ts';
import { actionOf, actionsOf, isRecent } from './step-log.ts';
import type { LoggedEffect, LoggedStep } from './step-log.ts';
import { countOf } from './thin-steps.ts';
import { isEffectInScope, isInvolved } from './wait.ts';
import type { Wait } from './wait.ts';

/** A timer that a node no longer runs. */
interface StoppedTimer {
  /** The effect that has last set it, and its step. */
  readonly effect: LoggedEffect;
  readonly last: LoggedStep;
  /** The step in which it has fired, was cleared, or was lost in a restart. */
  readonly stop: LoggedStep;
  /** The share of the earlier steps with that input that have set it. It is below 1. */
  readonly share: number;
  /** How unexpected the stop is, given that share, in nats. */
  readonly surprise: number;
}

/** A stop that is less unexpected than this is the usual course, such as the end of a timeout that fires once. */
const MIN_SURPRISE = 1;

/** A timer that has stopped before the wait is a clue only if at least this share of its inputs used to set it again. */
const REGULAR_SHARE = 0.5;

/** The surprise up to which a stop gains weight. Beyond that, the counts say only how often the timer ran. */
const MAX_SURPRISE = 6;

/** Returns the timers of the running nodes that have stopped before the wait ended. */
function stoppedTimers({ steps, running }: Wait): readonly StoppedTimer[] {
  const latest = new Map<string, Pick<StoppedTimer, 'effect' | 'last'>>();
  for (const last of steps.filter(({ node }) => running.has(node)))
    for (const effect of last.effects)
      if (effect.kind === 'sets timer') latest.set(`${last.node} ${effect.name}`, { effect, last });
  return [...latest.values()].flatMap(({ effect, last }) => {
    const stop = steps.slice(steps.indexOf(last)).find((step) => {
      if (step.node !== last.node) return false;
      if (isCleared(effect, step)) return true;
      return step !== last && (step.cause === 'start' || step.cause === `${effect.name} timer`);
    });
    if (stop === undefined) return [];
    const earlier = steps.filter(
      ({ n, node, cause }) => cause === stop.cause && (n <= last.n || node !== last.node),
    );
    const share = countOf(earlier.filter((step) => sets(effect, step))) / (countOf(earlier) + 1);
    return [{ effect, last, stop, share, surprise: -stop.count * Math.log(1 - share) }];
  });
}

/** Describes the stopped timer that concerns the violation most, as a list of at most one. Further ones seldom lead to a bug. */
export function timerEntries(wait: Wait, lines: DecidingLines): readonly WaitEntry[] {
  const { since, until } = wait;
  const weightOf = ({ stop, surprise }: StoppedTimer): number =>
    Math.min(Math.max(surprise, MIN_SURPRISE), MAX_SURPRISE) *
    (isInvolved(wait, stop.node) ? 2 : 1) *
    // A timer that stopped long before the wait has not been missed in the meantime.
    (1 + 1 / (1 + Math.abs(stop.at - since) / Math.max(1, until - since)));
  // A timeout that a stuck node has let expire during the wait is a clue even if it has never been set again.
  const isLastTimeout = ({ effect, stop }: StoppedTimer): boolean =>
    stop.cause === `${effect.name} timer` && wait.nodes.includes(stop.node) && isRecent(wait, stop);
  const isClue = (timer: StoppedTimer): boolean =>
    isLastTimeout(timer) ||
    (timer.surprise >= MIN_SURPRISE && (timer.share >= REGULAR_SHARE || isRecent(wait, timer.stop)));
  return stoppedTimers(wait)
    .filter((timer) => isEffectInScope(wait, timer.effect) && isClue(timer) && isUnderTest(wait, timer))
    .sort((a, b) => weightOf(b) - weightOf(a))
    .slice(0, 1)
    .map((timer) => entryOf(wait, timer, lines));
}

/** Whether a timer belongs to the code under test, unlike that of a built-in client. If no source line is known at all, any does. */
function isUnderTest({ steps, linesOf }: Wait, { last }: StoppedTimer): boolean {
  if (linesOf(last).length > 0) return true;
  const acting = steps.filter(({ effects }) => effects.length > 0);
  return groupBy(acting, ({ node }) => node).every(([step]) => linesOf(step).length === 0);
}

function entryOf({ steps }: Wait, { effect, stop }: StoppedTimer, lines: DecidingLines): WaitEntry {
  const clearing = isCleared(effect, stop) ? `clears timer ${effect.name}` : null;
  const model = steps.findLast((step) => step.cause === stop.cause && sets(effect, step));
  const line =
    clearing === null
      ? lines.ofOmission(stop, model && { step: model, action: actionOf(effect) })
      : lines.ofEffect(stop, clearing);
  const text = `${stop.cause}: ${clearing ?? `does not set timer ${effect.name} again`}`;
  return { at: stop.at, node: stop.node, text, ...(line && { line }) };
}

/** Whether a step clears a timer after the effect that has set it. */
function isCleared(setting: LoggedEffect, { effects }: LoggedStep): boolean {
  const later = effects.slice(effects.indexOf(setting) + 1);
  return later.some(({ kind, name }) => kind === 'clears timer' && name === setting.name);
}

function sets(setting: LoggedEffect, { effects }: LoggedStep): boolean {
  return actionsOf(effects).includes(actionOf(setting));
}
