import { switchBuiltins } from './isolation/builtin-changes.ts';
import { switchConstructors } from '../../../platform/locale/constructor-property.ts';
import { installStackTraces } from './patches/stack-traces.ts';
import type { RunningProgram } from './running-program.ts';
import { beat } from '../../../platform/watchdog/heartbeat.ts';

/** The error message for a call to a program that has exited. */
export const PROGRAM_ENDED_MESSAGE = 'the program has ended';

/** Thrown into the code of a program that has exited, to unwind it: nothing that it still does has any effect. */
export class ExitError extends Error {
  constructor() {
    super(PROGRAM_ENDED_MESSAGE);
    this.name = 'ExitError';
  }
}

/**
 * The program of the current step. All its code runs within its steps, so the simulated Node functions can be shared
 * by all programs and read this variable.
 */
let current: RunningProgram | null = null;

/** The current program. @throws {ExitError} if it has exited */
export function program(): RunningProgram {
  if (current === null || current.termination.exitCode !== null) throw new ExitError();
  return current;
}

/** Whether a program's step is in progress. */
export function isRunning(): boolean {
  return current !== null;
}

/** The program of the current step, even if it has exited; null for none. */
export function currentProgramOrNull(): RunningProgram | null {
  return current;
}

/** Whether the current step belongs to this program. */
export function isStepOf(program: RunningProgram): boolean {
  return current === program;
}

/** Begins a step of this program; null ends the step. */
export function setProgram(next: RunningProgram | null): void {
  beat(next !== null && !next.kernel.isObserved);
  current = next;
  installStackTraces(next);
  switchConstructors(next !== null);
  switchBuiltins(next);
}

/** Runs code of the simulator, such as a compiler, in the middle of a program's step. */
export function outsideProgram<R>(action: () => R): R {
  const interrupted = current;
  setProgram(null);
  try {
    return action();
  } finally {
    setProgram(interrupted);
  }
}

/** Programs started since the last `takeStarted`. */
let started: RunningProgram[] = [];

/** Registers a started program, so that its real resources are released after the run. */
export function registerStarted(program: RunningProgram): void {
  started.push(program);
}

/** The program that the current step has started on a node. The world gets its state only if that step ends. */
export function startingOn(node: number): RunningProgram | undefined {
  return started.find(({ kernel }) => kernel.self === node);
}

/** Returns and clears the programs started since the last call. */
export function takeStarted(): readonly RunningProgram[] {
  const taken = started;
  if (taken.length > 0) started = [];
  return taken;
}

/** Passes an uncaught exception or unhandled rejection to the current program. Returns false if there is none. */
export function dispatchUncaught(error: unknown, promise: unknown): boolean {
  if (error instanceof ExitError) return true;
  current?.fail(error, promise);
  return current !== null;
}
