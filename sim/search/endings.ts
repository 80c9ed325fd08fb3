import type { Micros } from '../primitives/clock/micros.ts';
import { missing } from '../primitives/values/missing.ts';
import type { Disk, NodeIndex, ProcessTypes } from '../primitives/process/process.ts';
import { CLEAR_TIMER, HALT, RESPOND, SAVE, SEND, SET_TIMER } from '../world/state/effects.ts';
import type { EffectList } from '../world/state/effects.ts';
import { NOT_SET } from './parts.ts';
import type { NodeCondition } from './parts.ts';

/** An output of a step: a message, or the response to a request. */
export type Output =
  | { readonly to: NodeIndex; readonly payload: unknown }
  | { readonly request: number; readonly payload: unknown };

/** One way in which a step can end: normally, or with a crash at one of its saves. */
export interface Ending {
  readonly condition: NodeCondition;
  readonly outputs: readonly Output[];
  /** The number of the save, from 1, at whose start the node crashed, or 0 if it did not crash. */
  readonly crashAtSave: number;
}

/** Returns the condition of a node after a crash. */
export function afterCrash(
  condition: NodeCondition,
  disk: Disk<ProcessTypes> = condition.disk,
): NodeCondition {
  return { ...condition, state: undefined, disk, timers: condition.timers.map(() => NOT_SET) };
}

/**
 * Lists the ways in which a step with these effects can end, the one without a crash first.
 *
 * Only crashes at saves need to be listed. A crash between two sends is equivalent to losing the later
 * messages and crashing after the step, and a crash before any effect is equivalent to one before the step.
 * `after` is the node with its new state. `keepsDelays` specifies whether timer delays are part of the state.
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
    const target = effects.target[at] ?? missing('operand');
    const body = effects.body[at];
    if (op === SEND) outputs.push({ to: target, payload: body });
    else if (op === RESPOND) outputs.push({ request: target, payload: body });
    else if (op === SET_TIMER) timers[target] = keepsDelays ? (effects.max[at] ?? missing('operand')) : 0;
    else if (op === CLEAR_TIMER) timers[target] = NOT_SET;
    else if (op === HALT)
      return [{ condition: afterCrash(after, disk), outputs, crashAtSave: 0 }, ...crashes];
    else if (op === SAVE) {
      saves += 1;
      if (saves > 1 || outputs.length > 0)
        crashes.push({ condition: afterCrash(after, disk), outputs: [...outputs], crashAtSave: saves });
      disk = { kind: 'durable', durable: body };
    }
  }
  return [{ condition: { ...after, disk, timers }, outputs, crashAtSave: 0 }, ...crashes];
}
