import type { Process, ProcessTypes } from '../../primitives/process/process.ts';
import { isSettling } from './settling-process.ts';

/**
 * Wraps a process so that it throws if `start` or `step` returns a Promise or undefined. With a Promise as
 * its state, the node would do nothing and every invariant would hold. With undefined, it would appear to be
 * down.
 */
export function pureProcess<T extends ProcessTypes>(node: string, process: Process<T>): Process<T> {
  // A program holds its state itself.
  if (isSettling(process)) return process;
  return {
    timers: process.timers,
    start: (self, disk, incarnation, now, out) =>
      checkState(node, 'start', process.start(self, disk, incarnation, now, out)),
    step: (state, input, now, out) => checkState(node, 'step', process.step(state, input, now, out)),
  };
}

/**
 * Validates the `start` or `step` function of a process. Returns an error message, or null if it is valid.
 */
export function validateProcessFunction(node: string, name: 'start' | 'step', value: unknown): string | null {
  if (typeof value !== 'function') return `the process of '${node}' has no function ${name}`;
  return Object.prototype.toString.call(value) === '[object AsyncFunction]' ? promiseError(node, name) : null;
}

function checkState<S>(node: string, name: 'start' | 'step', state: S): S {
  if (state === undefined) {
    const same = name === 'step' ? ', the same one if nothing has changed' : '';
    throw new TypeError(`${name} of '${node}' returns nothing: it must return a state${same}`);
  }
  if (typeof state !== 'object' || state === null || !('then' in state)) return state;
  if (typeof state.then === 'function') throw new TypeError(promiseError(node, name));
  return state;
}

function promiseError(node: string, name: 'start' | 'step'): string {
  return `${name} of '${node}' returns a Promise instead of a state: a process is a pure state machine, so write it without async, and perform effects through 'out'`;
}
