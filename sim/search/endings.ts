import type { Micros } from '../clock/micros.ts';
import type { Disk, NodeIndex, ProcessTypes } from '../process/process.ts';
import { CLEAR_TIMER, HALT, RESPOND, SAVE, SEND, SET_TIMER } from '../world/state/effects.ts';
import type { EffectList } from '../world/state/effects.ts';
import { NOT_SET } from './parts.ts';
import type { NodeCondition } from './parts.ts';

/** What has left a node in a step: a message, or the response to a request. */
export type Output =
  | { readonly to: NodeIndex; readonly payload: unknown }
  | { readonly request: number; readonly payload: unknown };

/** One way in which a step can end. */
export interface Ending {
  readonly condition: NodeCondition;
  readonly outputs: readonly Output[];
  /** The save, counted from 1, at whose begin the node has crashed; 0: it has not. */
  readonly crashAtSave: number;
}

/** The node after a crash. */
export function stopped(condition: NodeCondition, disk: Disk<ProcessTypes> = condition.disk): NodeCondition {
  return { ...condition, state: undefined, disk, timers: condition.timers.map(() => NOT_SET) };
}

/**
 * The ways in which a step with these effects can end, first the one without a crash. A crash between two messages is no other
 * than a loss of the later ones and a crash after the step, and one before any effect no other than a crash before the step. So
 * only crashes at saves are left. `after`: the node with its new state. `keepsDelays`: whether it matters how long timers take.
 */
export function endingsOf(
  after: NodeCondition,
  effects: EffectList<ProcessTypes>,
  keepsDelays: boolean,
): readonly Ending[] {
  const crashes: Ending[] = [];
  const outputs: Output[] = [];
  const timers: Micros[] = [...after.timers];
  let { disk } = after;
  let saves = 0;
  for (let at = 0; at < effects.length; at += 1) {
    const op = effects.op[at];
    const target = effects.target[at] ?? 0;
    const body = effects.body[at];
    if (op === SEND) outputs.push({ to: target, payload: body });
    else if (op === RESPOND) outputs.push({ request: target, payload: body });
    else if (op === SET_TIMER) timers[target] = keepsDelays ? (effects.max[at] ?? 0) : 0;
    else if (op === CLEAR_TIMER) timers[target] = NOT_SET;
    else if (op === HALT) return [{ condition: stopped(after, disk), outputs, crashAtSave: 0 }, ...crashes];
    else if (op === SAVE) {
      saves += 1;
      if (saves > 1 || outputs.length > 0)
        crashes.push({ condition: stopped(after, disk), outputs: [...outputs], crashAtSave: saves });
      disk = { kind: 'durable', durable: body };
    }
  }
  return [{ condition: { ...after, disk, timers }, outputs, crashAtSave: 0 }, ...crashes];
}
