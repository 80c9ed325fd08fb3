import { tick } from '../../../platform/watchdog/heartbeat.ts';
import { stoppable } from '../../../platform/watchdog/stoppable.ts';
import type { WaitEntry } from '../../../reports/index.ts';
import { actionOf, actionsOf } from '../logged-effect.ts';
import { modelFor } from './deciding-line.ts';
import type { DecidingLines } from './deciding-line.ts';
import type { LoggedStep } from './step-log.ts';
import type { Wait } from './wait.ts';

const MAX_TIMERS = 2;

/**
 * Describes the timers of the accused node, or else of all running ones, that have failed to act, each at the step that has last set it,
 * cleared it or let it expire. Such a timer would do something new if it fired at the deadline, or has last fired without any effect.
 */
export function dueTimerEntries(wait: Wait, accused: string | null, lines: DecidingLines): WaitEntry[] {
  const steps = wait.steps.filter(({ node }) => node === (accused ?? node) && !wait.down.includes(node));
  const entries = [...Map.groupBy(steps, ({ node }) => node).values()].flatMap((own) =>
    (own[0]?.timers ?? []).flatMap((name, timer) => {
      const cause = `${name} timer`;
      const changeIn = ({ effects }: LoggedStep) =>
        effects.findLast((each) => !('payload' in each) && each.name === name);
      const step = own.findLast((each) => each.cause === cause || changeIn(each) !== undefined);
      if (step === undefined) return [];
      const [change, isInScope] = [changeIn(step), wait.subsystem?.timers.includes(name) ?? true];
      const action = newAction(wait, own, { kind: 'timer', timer, name });
      const model = modelFor(wait, step, action && `sets timer ${name}`);
      if (action === undefined && (step.effects.length > 0 || model === undefined || !isInScope)) return [];
      const line = change ? lines.ofEffect(step, actionOf(change)) : lines.ofOmission(step, model);
      const text = action
        ? `${change ? `last ${actionOf(change)}` : `${cause} fires, and is not set again`}; fired at the deadline, it ${action}`
        : `${cause} fires; at other times, that step ${model?.action}`;
      const rank = (action ? 0 : 4) + (isInScope ? 0 : 2) + (change ? 1 : 0);
      return [{ rank, at: step.at, node: step.node, text, ...(line && { line }) }];
    }),
  );
  entries.sort((a, b) => a.rank - b.rank || b.at - a.at);
  return entries.slice(0, MAX_TIMERS).map(({ rank: _, ...entry }) => entry);
}

/** Fires a timer after the last of a node's steps, at the deadline. Returns an action that it has not had during the wait. */
function newAction(
  wait: Wait,
  own: readonly LoggedStep[],
  input: { kind: 'timer'; timer: number; name: string },
): string | undefined {
  const last = own.at(-1);
  if (last === undefined || last.input === null) return undefined;
  const repeat: LoggedStep['repeat'] = (state, read, out) =>
    last.repeat(state, read, out, wait.until - last.at);
  // The code may not expect this timer in this state, and loop forever.
  const trial = stoppable(
    () => (tick(), wait.linesOf({ ...last, state: last.after, input, repeat })),
    () => true,
    true,
  );
  const actions = 'result' in trial ? trial.result.map(({ action }) => action) : [];
  const firings = own.filter(({ cause, at }) => cause === `${input.name} timer` && at > wait.since);
  const done = actionsOf(firings.flatMap(({ effects }) => effects));
  const isNew = (action: string): boolean =>
    /^(?:sends|responds|logs|saves)/.test(action) && !done.includes(action);
  return actions.includes('throws') ? undefined : actions.find(isNew);
}
