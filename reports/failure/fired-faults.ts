import { isDeepStrictEqual } from 'node:util';
import { formatFired } from '../../sim/format/text/fault.ts';
import { phaseOf } from '../../sim/index.ts';
import type { ArmableFault, Fault, TraceEvent } from '../../sim/index.ts';
import type { ChainStep } from './chain-steps.ts';
import { effectsOf } from './trace-fields.ts';

/**
 * Moves the step of each armed fault to the time at which the fault fired, which can be long after it was
 * armed.
 */
export function withFiredFaults(
  steps: readonly ChainStep[],
  events: readonly TraceEvent[],
): readonly ChainStep[] {
  return steps.map((step) => {
    const armed = step.node === null ? events.find(({ n, e }) => n === step.n && e === 'fault') : undefined;
    const fault = armed?.['fault'] as Fault | undefined;
    if (fault === undefined || !('when' in fault) || fault.when === undefined) return step;
    const fired = events.find((event) => event.n > step.n && fires(fault, event));

    return fired === undefined ? step : { ...step, n: fired.n, at: fired.t, words: formatFired(fault) };
  });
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
