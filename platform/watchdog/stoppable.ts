import { Session } from 'node:inspector';
import type { Runtime } from 'node:inspector';
import { runInThisContext } from 'node:vm';
import { isClaimed } from './heartbeat.ts';
import type { Alarm } from './watchdog-thread.ts';
import { watchStateMachines } from './watchdog.ts';

/** Code that the watchdog has stopped. */
export interface Runaway {
  readonly exceeded: 'time' | 'memory';
  /** The lines of a stack trace, from the function that has the loop outwards. */
  readonly frames: readonly string[];
  /** False if it was not a step of a process, but a property, for example. */
  readonly wasInStep: boolean;
}

/** The number of stacks that are compared to find the function with the loop. Memory leaves less time. */
const SAMPLES = { time: 6, memory: 3 };

/** The number of alarms, two seconds of CPU time apart, after which code outside of a step is stopped too. */
const ALARMS_OUTSIDE_STEPS = 25;

const MAX_FRAMES = 100;

/** The loops that this thread has stopped. Shrinking repeats them many times, so they get a shorter limit. */
const known: Runaway[] = [];

/** The `finally` blocks of the running code that must run even if it is stopped. */
const cleanups: (() => void)[] = [];

let boundary: { readonly session: Session; readonly expression: string } | null = null;
let pendingWork: (() => void) | null = null;

/**
 * Runs synchronous code, which calls `tick` before each step, and stops it if a step exceeds the watchdog's limits.
 *
 * Only the inspector can end running JavaScript, and that skips every `catch` and `finally`. But the termination ends at
 * the nearest evaluation by the inspector, so `work` runs inside one. With `disableBreaks`, no debugger stops in it.
 */
export function stoppable<R>(
  work: () => R,
  isInStep: () => boolean,
  disableBreaks = false,
): { readonly result: R } | Runaway {
  const { session, expression } = (boundary ??= openBoundary());
  const depth = cleanups.length;
  const state: { ended?: { result: R } | { error: unknown }; runaway?: Runaway } = {};
  const sampler = new LoopSampler(isInStep);
  const unwatch = watchStateMachines((alarm) => {
    const found = isClaimed() && state.runaway === undefined ? sampler.take(alarm) : 'later';
    if (typeof found === 'string') return found === 'later';
    state.runaway = found;
    session.post('Runtime.terminateExecution');
    return true;
  }, known.length > 0);
  pendingWork = () => {
    try {
      state.ended = { result: work() };
    } catch (error) {
      state.ended = { error };
    }
  };
  session.post('Runtime.evaluate', { expression, disableBreaks } as Runtime.EvaluateParameterType);
  unwatch();
  for (const cleanup of cleanups.splice(depth).reverse()) cleanup();
  const { ended, runaway } = state;
  if (ended === undefined) return runaway ?? { result: work() };
  if ('error' in ended) throw ended.error;
  return ended;
}

/** Runs an action and then its cleanup, like `finally`, even if {@link stoppable} ends the action. */
export function withCleanup<R>(action: () => R, cleanup: () => void): R {
  cleanups.push(cleanup);
  try {
    return action();
  } finally {
    cleanups.pop();
    cleanup();
  }
}

function openBoundary(): NonNullable<typeof boundary> {
  // The inspector evaluates in the main context, and a test runner may have loaded this module into another.
  const global = runInThisContext('globalThis') as object;
  let key = 'lockstep.stoppable';
  while (Symbol.for(key) in global) key += '+';
  Object.defineProperty(global, Symbol.for(key), { value: () => pendingWork?.() });
  const session = new Session();
  session.connect();
  return { session, expression: `globalThis[Symbol.for('${key}')]()` };
}

/** Decides at each alarm whether to stop the running code. It runs on top of that code's stack. */
class LoopSampler {
  private readonly isInStep: () => boolean;
  private samples: (readonly string[])[] = [];
  private alarmsOutside = 0;

  constructor(isInStep: () => boolean) {
    this.isInStep = isInStep;
  }

  /** Returns `soon` for the next alarm at once, and `later` for one after some seconds. */
  take(alarm: Alarm): Runaway | 'soon' | 'later' {
    const wasInStep = this.isInStep();
    const frames = interruptedStack();
    const again = known.find((loop) =>
      frames.some((frame) => functionOf(frame) === functionOf(loop.frames[0])),
    );
    if (wasInStep && again !== undefined) return again;
    if (alarm === 'suspicion') return 'later';
    if (!wasInStep) {
      this.samples = [];
      this.alarmsOutside += 1;
      return this.alarmsOutside < ALARMS_OUTSIDE_STEPS ? 'later' : { exceeded: alarm, frames, wasInStep };
    }
    if (this.samples.push(frames) < SAMPLES[alarm]) return 'soon';
    const isAlwaysRunning = (frame: string): boolean =>
      this.samples.every((sample) => sample.some((each) => functionOf(each) === functionOf(frame)));
    const runaway = { exceeded: alarm, frames: frames.slice(frames.findIndex(isAlwaysRunning)), wasInStep };
    known.push(runaway);
    return runaway;
  }
}

/** Returns the frames below the watchdog's evaluated code, without those of built-in functions. */
function interruptedStack(): readonly string[] {
  const limit = Error.stackTraceLimit;
  Error.stackTraceLimit = MAX_FRAMES;
  const lines = (new Error('interrupted').stack ?? '').split('\n');
  Error.stackTraceLimit = limit;
  const evaluated = lines.findIndex((line) => /^\s*at <anonymous>:\d+:\d+$/.test(line));
  return lines.slice(evaluated + 1).filter((line) => /:\d+:\d+\)?$/.test(line));
}

function functionOf(frame = ''): string {
  return frame.replace(/:\d+:\d+\)?$/, '');
}
