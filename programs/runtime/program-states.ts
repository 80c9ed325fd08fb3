import type { RunningProgram } from './running-program.ts';

/** The states that properties see are plain data: this finds the start of a program that each belongs to. */
export const programsByState = new WeakMap<object, RunningProgram>();

/** The program behind the state of a node; undefined if the node is down or runs none. */
export function programOf(state: unknown): RunningProgram | undefined {
  return typeof state === 'object' && state !== null ? programsByState.get(state) : undefined;
}
