import { existsSync, realpathSync } from 'node:fs';
import { Session } from 'node:inspector';
import { Worker, threadId } from 'node:worker_threads';
import { OUT_OF_MEMORY, RunawayError } from '../../sim/index.ts';
import type { Clue } from '../../sim/index.ts';
import { ExitError, currentProgramOrNull } from '../../extensions/programs/runtime/current.ts';
import { isInspectorOpen } from '../debugger.ts';
import type { RunningProgram } from '../../extensions/programs/runtime/running-program.ts';
import { MAX_HEAP_BYTES, isHeapFull } from './heap.ts';
import { heartbeat, isLeavingStep, rest, watching } from './heartbeat.ts';
import { forgetTimedScripts, isScriptTimingOut } from '../../extensions/programs/runtime/script-timeouts.ts';
import { watchThread } from './watchdog-thread.ts';
import type { Alarm, WatchedThread } from './watchdog-thread.ts';
import { runInThisContext } from 'node:vm';

/** The default limit on the CPU time of one step, in seconds. `LOCKSTEP_STEP_LIMIT` overrides it. */
const DEFAULT_LIMIT = 10;

/** Max bytes that one step may allocate and keep. */
const MAX_STEP_BYTES = 2 ** 30;

/** The number of steps between heap checks, each of which takes almost a microsecond. */
const STEPS_PER_CHECK = 8;

/** Matches Node's internal modules that keep track of callbacks. Code in them must not be interrupted. */
const CRITICAL = /^node:internal\/(?:async_hooks|timers|fixed_queue|process\/execution)/;

const THREAD_STAT = '/proc/thread-self/stat';

const MAX_REPORTED_FRAMES = 3;

/** The `cause` of a violation by a step that never returns. */
export const ENDLESS_LOOP = 'endless loop';

/** The hint for such a violation. */
export const STEP_LIMIT_HINT = `The limit is ${DEFAULT_LIMIT} s by default; LOCKSTEP_STEP_LIMIT sets another, in seconds.`;

/** Null until the first `setWatchdog` reads it. With 0, there is no watchdog thread and no heap check. */
let limitSeconds: number | null = null;
let uncheckedSteps = 0;
/** What takes the place of `stopStep` while state machines run. */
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

/**
 * Fails the run if the heap is almost full. It is called at the end of each step, because short steps can
 * fill the heap between two inspections by the watchdog thread.
 */
export function checkHeap(program: RunningProgram): void {
  if (program.sourceLocations === null || (uncheckedSteps += 1) < STEPS_PER_CHECK) return;
  uncheckedSteps = 0;
  if (limitSeconds === 0 || watching[0] === 0) return;
  // Pause the watchdog, which would mistake a long collection for a step that hangs.
  watching[0] = 0;
  if (isHeapFull()) program.termination.failRun(outOfMemory([]));
  watching[0] = 1;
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

/**
 * Fails the run of a step that has exceeded a limit. The watchdog thread calls it on top of that step's stack.
 * Returns false if the stack cannot be discarded at this moment.
 */
function stopStep(exceeded: Alarm): boolean {
  if (stopStateMachine !== null) return stopStateMachine(exceeded);
  const program = currentProgramOrNull();
  if (program === null || exceeded === 'suspicion') return true;
  const frames = interruptedFrames();
  const own = frames.filter((frame) =>
    program.sourceLocations?.machineLocation(frame.getFileName() ?? '', frame.getLineNumber() ?? 0, 1),
  );
  const isGo = program.goroutines !== null;
  const lines = isGo ? goFrames(program, frames) : formatFrames(program, own);
  const clues = lines.length === 0 ? [] : [{ label: 'running', lines }];
  program.termination.failRun(exceeded === 'memory' ? outOfMemory(clues) : endlessLoop(clues, isGo));
  const isCritical = isLeavingStep() || watching[0] === 0 || CRITICAL.test(frames[0]?.getFileName() ?? '');
  if (isCritical || isScriptTimingOut()) return false;
  discardStack();
  return true;
}

function endlessLoop(clues: readonly Clue[], isGo: boolean): RunawayError {
  const message = isGo
    ? 'A goroutine computes forever, without any operation at which others could run.'
    : 'A program blocks its event loop forever.';
  return new RunawayError(message, {
    cause: ENDLESS_LOOP,
    clues,
    expected: 'every step returns',
    seen: 'it was stopped at the limit of CPU time for one step',
    remedy: STEP_LIMIT_HINT,
  });
}

function outOfMemory(clues: readonly Clue[]): RunawayError {
  return new RunawayError('A program exhausts the memory.', {
    cause: OUT_OF_MEMORY,
    clues,
    expected: "a step keeps less than 1 GB, and all programs fit into 75 % of Node's heap",
    seen: 'it was stopped while allocating more',
    remedy: 'If the programs need a larger heap, give Node one with --max-old-space-size.',
  });
}

/**
 * Returns the stack frames of the interrupted code. They lie below the inspector's evaluated code, which has
 * no file name.
 */
function interruptedFrames(): readonly NodeJS.CallSite[] {
  const format = Reflect.get(Error, 'prepareStackTrace');
  const limit = Error.stackTraceLimit;
  Error.prepareStackTrace = (_error, frames) => frames;
  Error.stackTraceLimit = 50;
  const holder: { readonly stack: readonly NodeJS.CallSite[] } = { stack: [] };
  Error.captureStackTrace(holder);
  const frames = holder.stack;
  Error.prepareStackTrace = format;
  Error.stackTraceLimit = limit;
  return frames.slice(frames.findIndex((frame) => !frame.getFileName()) + 1);
}

function formatFrames(
  { sourceLocations }: RunningProgram,
  frames: readonly NodeJS.CallSite[],
): readonly string[] {
  return frames
    .slice(0, MAX_REPORTED_FRAMES)
    .map(
      (frame) =>
        sourceLocations
          ?.mapLoggedStacks(
            `\n at ${frame.getFileName()}:${frame.getLineNumber()}:${frame.getColumnNumber()}`,
          )
          .trim() ?? '',
    )
    .filter((line) => line !== '');
}

/** Describes where a Go program is. If Go cannot tell, this names the innermost functions outside its runtime, without lines. */
function goFrames(program: RunningProgram, frames: readonly NodeJS.CallSite[]): readonly string[] {
  const inWasm = frames.filter((frame) => frame.getFileName()?.startsWith('wasm:') === true);
  const innermost: { toString(): string } = inWasm[0] ?? '';
  const [, index] = /wasm-function\[(\d+)\]/.exec(innermost.toString()) ?? [];
  const located = index === undefined ? [] : (program.interruptedGoFrames?.(Number(index)) ?? []);
  if (located.length > 0) return located;
  return inWasm
    .flatMap((frame) => frame.getFunctionName() ?? [])
    .filter((name) => !/^(?:runtime\.|wasm_)/.test(name))
    .slice(0, MAX_REPORTED_FRAMES);
}

/** Terminates the interrupted code, without running its `catch` or `finally` blocks. */
function discardStack(): void {
  // Make Node forget the callbacks that were running, as after any uncaught error; otherwise it would abort.
  (Reflect.get(process, '_fatalException') as (error: Error) => void)(new ExitError());
  forgetTimedScripts();
  const session = new Session();
  session.connect();
  session.post('Runtime.terminateExecution');
}
