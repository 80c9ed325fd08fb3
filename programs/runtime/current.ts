import { switchBuiltins } from './isolation/builtin-changes.ts';
import { showConstructors } from './patches/constructor-property.ts';
import { installStackTraces } from './patches/stack-traces.ts';
import type { RunningProgram } from './running-program.ts';
import { beat } from './watchdog/heartbeat.ts';

/** What a client is told that still asks a program which has ended. */
export const HAS_ENDED = 'the program has ended';

/** The program has ended: nothing that its code still does counts. */
export class ExitError extends Error {
  constructor() {
    super(HAS_ENDED);
    this.name = 'ExitError';
  }
}

/**
 * The program whose step it is. All that its code does happens within its steps, so the functions that stand in for Node's need
 * not be made for each program: they look here.
 */
let current: RunningProgram | null = null;

/** @throws {ExitError} if the program has ended */
export function program(): RunningProgram {
  if (current === null || current.termination.exitCode !== null) throw new ExitError();
  return current;
}

/** Whether the step of a program goes on. */
export function isRunning(): boolean {
  return current !== null;
}

/** The program whose step goes on, also if it has ended; null: none. */
export function running(): RunningProgram | null {
  return current;
}

/** Whether the step that goes on is one of this program. */
export function isStepOf(program: RunningProgram): boolean {
  return current === program;
}

/** A step of this program begins; null: it is over. */
export function setProgram(next: RunningProgram | null): void {
  current = next;
  beat(next !== null);
  installStackTraces(next);
  showConstructors(next !== null);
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

/** Programs that have been started since this was last asked. */
let started: RunningProgram[] = [];

/** Notes that a program has been started, so that what it holds of the real machine is given back after the run. */
export function hasStarted(program: RunningProgram): void {
  started.push(program);
}

/** Those that have been started since the last call. */
export function takeStarted(): readonly RunningProgram[] {
  const taken = started;
  if (taken.length > 0) started = [];
  return taken;
}

/** An error that nothing in the program has caught, or not the promise that was rejected with it. Without a program it is none of ours. */
export function uncaught(error: unknown, promise: unknown): boolean {
  if (error instanceof ExitError) return true;
  current?.fail(error, promise);
  return current !== null;
}
