import type { Process, ProcessTypes } from '../../process/process.ts';
import { isSettling } from './settling-process.ts';

/**
 * The process, with states that cannot be states refused as they are returned. A Promise would pass for one: the node would
 * then do nothing for ever, and every invariant would hold. Without a state, a node would look as if it were down.
 */
export function pureProcess<T extends ProcessTypes>(node: string, process: Process<T>): Process<T> {
  // A program holds its state itself.
  if (isSettling(process)) return process;
  return {
    timers: process.timers,
    start: (self, disk, incarnation, now, out) =>
      checked(node, 'start', process.start(self, disk, incarnation, now, out)),
    step: (state, input, now, out) => checked(node, 'step', process.step(state, input, now, out)),
  };
}

/** Why a function cannot be the `start` or `step` of a process; null if it can. */
export function complaintAboutFunction(node: string, name: 'start' | 'step', value: unknown): string | null {
  if (typeof value !== 'function') return `the process of '${node}' has no function ${name}`;
  return Object.prototype.toString.call(value) === '[object AsyncFunction]' ? promised(node, name) : null;
}

function checked<S>(node: string, name: 'start' | 'step', state: S): S {
  if (state === undefined) {
    const same = name === 'step' ? ', the same one if nothing has changed' : '';
    throw new TypeError(`${name} of '${node}' returns nothing: it must return a state${same}`);
  }
  if (typeof state !== 'object' || state === null || !('then' in state)) return state;
  if (typeof state.then === 'function') throw new TypeError(promised(node, name));
  return state;
}

function promised(node: string, name: 'start' | 'step'): string {
  return `${name} of '${node}' returns a Promise instead of a state: a process is a pure state machine, so write it without async, and perform effects through 'out'`;
}
