import { isDeepStrictEqual } from 'node:util';
import { formatFired } from '../../sim/format/text/fault.ts';
import { phaseOf } from '../../sim/index.ts';
import type { ArmableFault, Fault, TraceEvent } from '../../sim/index.ts';
import type { ChainStep } from './chain-steps.ts';
import { effectsOf } from './trace-fields.ts';

/** Returns when and how the fault of an event fired, if it was armed. That can be long after the event. */
export function firingOf(
  armed: TraceEvent,
  events: readonly TraceEvent[],
): Pick<ChainStep, 'n' | 'at' | 'words'> | undefined {
  const fault = armed['fault'] as Fault;
  if (!('when' in fault) || fault.when === undefined) return undefined;
  const fired = events.find((event) => event.n > armed.n && fires(fault, event));
  return fired && { n: fired.n, at: fired.t, words: formatFired(fault) };
}

/**
 * Whether an armed fault fires in this event. Only the triggers of programs are covered, because the steps of
 * pure processes show theirs.
 */
function fires(fault: ArmableFault, event: TraceEvent): boolean {
  if (phaseOf(fault) !== undefined)
    return effectsOf(event).some(({ fired }) => isDeepStrictEqual(fired, fault));
  if (fault.kind !== 'crash' || fault.when?.on !== 'send') return false;
  if (fault.signal !== undefined) return event['node'] === fault.node && event['timer'] === fault.signal;
  return fault.when.message === 'data' && effectsOf(event).some(({ down }) => down === fault.node);
}
