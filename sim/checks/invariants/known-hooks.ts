import type { ProcessTypes } from '../../primitives/process/process.ts';
import type { Monitor, PropertyFamily } from '../property/property.ts';
import { SpecError } from '../../world/spec/spec-check.ts';

type Hook = Extract<keyof Monitor<ProcessTypes>, `on${string}`>;

/** The names of all hooks of a monitor. */
export const HOOKS: Readonly<Record<Hook, true>> = {
  onStep: true,
  onSaving: true,
  onDurable: true,
  onSend: true,
  onLost: true,
  onDeliver: true,
  onRequest: true,
  onRespond: true,
  onNote: true,
  onTimerSet: true,
  onTimerClear: true,
  onTimer: true,
  onStart: true,
  onStop: true,
  onFault: true,
  onArmed: true,
  onFaultSkipped: true,
  onWaitEnd: true,
  onPlannedRequest: true,
  onStateMissed: true,
  onAcceptance: true,
  onConditions: true,
  onWake: true,
  onEnd: true,
};

/**
 * Wraps a property family so that creating its monitor throws if the monitor has an unknown hook, which would
 * never be called.
 */
export function withKnownHooks(family: PropertyFamily<ProcessTypes>): PropertyFamily<ProcessTypes> {
  return {
    ...family,
    monitor(view, report, selected) {
      const monitor = family.monitor(view, report, selected);
      const unknown = Object.keys(monitor)
        .sort()
        .find((name) => /^on[A-Z]/.test(name) && !(name in HOOKS));
      if (unknown === undefined) return monitor;
      const found = `the monitor of '${family.name}' has a hook ${unknown}, which is never called`;
      throw new SpecError('properties', `${found}; available: ${Object.keys(HOOKS).join(', ')}`);
    },
  };
}
