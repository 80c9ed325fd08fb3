import { existsSync, realpathSync } from 'node:fs';
import { Worker, threadId } from 'node:worker_threads';
import { isInspectorOpen } from '../debugger.ts';
import { MAX_HEAP_BYTES, isHeapFull } from './heap.ts';
import { heartbeat, rest, watching } from './heartbeat.ts';
import { watchThread } from './watchdog-thread.ts';
import type { Alarm, WatchedThread } from './watchdog-thread.ts';
import { runInThisContext } from 'node:vm';

/** The default limit on the CPU time of one step, in seconds. `LOCKSTEP_STEP_LIMIT` overrides it. */
const DEFAULT_LIMIT = 10;

/** Max bytes that one step may allocate and keep. */
const MAX_STEP_BYTES = 2 ** 30;

/** The number of steps between heap checks, each of which takes almost a microsecond. */
const STEPS_PER_CHECK = 8;

const THREAD_STAT = '/proc/thread-self/stat';

/** The `cause` of a violation by a step that never returns. */
export const ENDLESS_LOOP = 'endless loop';

/** The hint for such a violation. */
export const STEP_LIMIT_HINT = `The limit is ${DEFAULT_LIMIT} s by default; LOCKSTEP_STEP_LIMIT sets another, in seconds.`;

/** Null until the first `setWatchdog` reads it. With 0, there is no watchdog thread and no heap check. */
let limitSeconds: number | null = null;
let uncheckedSteps = 0;
let stopProgram: ((alarm: Alarm) => boolean) | null = null;
/** What takes the place of `stopProgram` while state machines run. */
let stopStateMachine: ((alarm: Alarm) => boolean) | null = null;

/**
 * Turns the watchdog on or off. It stops a step that never ends or exhausts the memory, and fails that step's
 * program. While it is on, programs must run only in their own ticks and microtasks, because their whole
 * stack is discarded.
 *
 * @throws {TypeError} if `LOCKSTEP_STEP_LIMIT` is not a number
 */
export function setWatchdog(isOn: boolean): void {
  if (limitSeconds === null) {
    const configured = process.env['LOCKSTEP_STEP_LIMIT'] ?? '';
    if (!/^(?:\d+(?:\.\d+)?)?$/.test(configured))
      throw new TypeError(
        `LOCKSTEP_STEP_LIMIT must be a number of seconds, or 0 for no limit, and is '${configured}'`,
      );
    limitSeconds = configured === '' ? DEFAULT_LIMIT : Number(configured);
    if (limitSeconds > 0) startWatchdogThread(limitSeconds);
  }
  // The watchdog stays off while a debugger uses the inspector.
  watching[0] = Number(isOn && !isInspectorOpen());
}

/** Turns the watchdog off, and returns the function that restores it. */
export function suspendWatchdog(): () => void {
  const [before = 0] = watching;
  watching[0] = 0;
  return () => void (watching[0] = before);
}

/**
 * Turns the watchdog on for steps of state machines, and returns the function that restores it. `stop` is called on top of
 * a step's stack, and returns false to be called again at once. With `isRepeat`, it is also called for a suspicion.
 */
export function watchStateMachines(stop: (alarm: Alarm) => boolean, isRepeat: boolean): () => void {
  const [before = 0] = watching;
  setWatchdog(true);
  if (watching[0] !== 0) watching[0] = isRepeat ? 3 : 2;
  stopStateMachine = stop;
  return () => {
    rest();
    stopStateMachine = null;
    watching[0] = before;
  };
}

/** Turns the watchdog on for steps of programs. `stop` is called as in {@link watchStateMachines}. */
export function watchPrograms(stop: (alarm: Alarm) => boolean): void {
  stopProgram = stop;
  setWatchdog(true);
}

/**
 * Whether the heap is almost full. Call it at the end of each step of a program, because short steps can fill
 * the heap between two inspections by the watchdog thread. Most calls return false without a check.
 */
export function isHeapExhausted(): boolean {
  if ((uncheckedSteps += 1) < STEPS_PER_CHECK) return false;
  uncheckedSteps = 0;
  if (limitSeconds === 0 || watching[0] === 0) return false;
  // Pause the watchdog, which would mistake a long collection for a step that hangs.
  watching[0] = 0;
  const isFull = isHeapFull();
  watching[0] = 1;
  return isFull;
}

function startWatchdogThread(maxStepSeconds: number): void {
  // A thread can load several copies of Lockstep, each with its own watchdog.
  let key = 'lockstep.watchdog';
  const global = runInThisContext('globalThis') as object;
  while (Symbol.for(key) in global) key += '+';
  Object.defineProperty(global, Symbol.for(key), { configurable: true, value: stopStep });
  const workerData: WatchedThread = {
    threadId,
    statFile: existsSync(THREAD_STAT) ? realpathSync(THREAD_STAT) : null,
    heartbeat,
    watching,
    stop: `globalThis[Symbol.for('${key}')]`,
    maxStepSeconds,
    maxStepBytes: MAX_STEP_BYTES,
    maxHeapBytes: MAX_HEAP_BYTES,
  };
  // A loader such as tsx wraps each function in a call of `__name`.
  const source = `const __name = (named) => named; (${watchThread.toString()})(require('node:worker_threads').workerData)`;
  // If the thread fails, runs continue without a watchdog.
  new Worker(source, { eval: true, workerData, execArgv: [], env: {} }).on('error', () => {}).unref();
}

/** The watchdog thread calls this on top of the stack of a step that has exceeded a limit. */
function stopStep(exceeded: Alarm): boolean {
  return (stopStateMachine ?? stopProgram)?.(exceeded) ?? true;
}
