import { isDeepStrictEqual } from 'node:util';
import { formatFired } from '../../sim/format/text/fault.ts';
import { phaseOf } from '../../sim/index.ts';
import type { ArmableFault, Fault, Micros, TraceEvent } from '../../sim/index.ts';
import { effectsOf } from './trace-fields.ts';
import type { Effect } from './trace-fields.ts';

/** Returns when and how the fault of an event fired, if it was armed. That can be long after the event. */
export function firingOf(
  armed: TraceEvent,
  events: readonly TraceEvent[],
): { readonly n: number; readonly at: Micros; readonly words: string } | undefined {
  const fault = armed['fault'] as Fault;
  if (!('when' in fault) || fault.when === undefined) return undefined;
  const fired = events.find((event) => event.n > armed.n && fires(fault, event));
  if (fired === undefined) return undefined;
  const effect = effectsOf(fired).find((each) => isDeepStrictEqual(each['fired'], fault));
  return { n: fired.n, at: fired.t, words: (effect && formatPauseIn(effect)) ?? formatFired(fault) };
}

/** Describes the pause within a callback that an effect records, with its source line. Undefined for any other effect. */
export function formatPauseIn({ fired, where }: Effect): string | undefined {
  if (typeof where !== 'string') return undefined;
  return `${formatFired(fired as ArmableFault)}${where === '' ? '' : `, at ${where}`}`;
}

/**
 * Whether an armed fault fires in this event. Only the triggers of programs are covered, because the steps of
 * pure processes show theirs.
 */
function fires(fault: ArmableFault, event: TraceEvent): boolean {
  if (phaseOf(fault) !== undefined || fault.kind === 'pause')
    return effectsOf(event).some(({ fired }) => isDeepStrictEqual(fired, fault));
  if (fault.kind !== 'crash' || fault.when?.on !== 'send') return false;
  if (fault.signal !== undefined) return event['node'] === fault.node && event['timer'] === fault.signal;
  return fault.when.message === 'data' && effectsOf(event).some(({ down }) => down === fault.node);
}
