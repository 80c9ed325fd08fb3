import type { ProcessTypes, Subsystem } from '../../sim/index.ts';
import type { NamedOutbox } from '../../sim/primitives/process/process.ts';
import { UNNAMED, nameOfPayload } from '../../sim/primitives/values/payloads.ts';

/** An effect of a step. */
export type LoggedEffect =
  | { readonly kind: 'sends'; readonly name: string; readonly to: string; readonly payload: unknown }
  | { readonly kind: 'responds'; readonly name: string; readonly request: number; readonly payload: unknown }
  | { readonly kind: 'logs'; readonly name: string; readonly payload: unknown }
  | { readonly kind: 'sets timer' | 'clears timer' | 'saves' | 'halts'; readonly name: string };

/** Names an effect, such as `sends vote`. */
export function actionOf({ kind, name }: LoggedEffect): string {
  if (kind === 'sends' || kind === 'logs') return `${kind} ${name === UNNAMED ? 'a message' : name}`;
  return kind === 'responds' || name === '' ? kind : `${kind} ${name}`;
}

/** The distinct actions of a step, in their order. */
export function actionsOf(effects: readonly LoggedEffect[]): readonly string[] {
  return [...new Set(effects.map(actionOf))];
}

/** Whether the payload or the timer of an effect belongs to a subsystem. Without one, all effects do. */
export function isEffectOf(subsystem: Subsystem | undefined, effect: LoggedEffect): boolean {
  if (subsystem === undefined) return true;
  return 'payload' in effect ? subsystem.includes(effect.payload) : subsystem.timers.includes(effect.name);
}

/** Returns an outbox that passes each effect to `out`, if there is one, and then to `add`. */
export function loggingOutbox(
  timers: readonly string[],
  add: (effect: LoggedEffect) => void,
  out?: NamedOutbox<ProcessTypes>,
  nameOf: (node: number) => string = String,
): NamedOutbox<ProcessTypes> {
  const timerName = (timer: number | string): string =>
    typeof timer === 'string' ? timer : String(timers[timer]);
  return {
    send(to, payload) {
      out?.send(to, payload);
      add({ kind: 'sends', name: nameOfPayload(payload), to: nameOf(to), payload });
    },
    respond(request, payload) {
      out?.respond(request, payload);
      add({ kind: 'responds', name: nameOfPayload(payload), request, payload });
    },
    note(payload) {
      out?.note(payload);
      add({ kind: 'logs', name: nameOfPayload(payload), payload });
    },
    save(durable) {
      out?.save(durable);
      add({ kind: 'saves', name: '' });
    },
    halt(reason) {
      out?.halt(reason);
      add({ kind: 'halts', name: '' });
    },
    setTimer(timer, min, max) {
      out?.setTimer(timer, min, max);
      add({ kind: 'sets timer', name: timerName(timer) });
    },
    clearTimer(timer) {
      out?.clearTimer(timer);
      add({ kind: 'clears timer', name: timerName(timer) });
    },
  };
}
