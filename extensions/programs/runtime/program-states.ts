import type { RunningProgram } from './running-program.ts';

/**
 * Maps each node state that the world holds, which is plain data, to the running program that it belongs to.
 */
export const programsByState = new WeakMap<object, RunningProgram>();

/** The program behind the state of a node; undefined if the node is down or runs none. */
export function programOf(state: unknown): RunningProgram | undefined {
  return typeof state === 'object' && state !== null ? programsByState.get(state) : undefined;
}
