import { readFileSync } from 'node:fs';
import { Session, url as debuggerUrl } from 'node:inspector';
import { OUT_OF_MEMORY, RunawayError } from '../../../sim/index.ts';
import type { Clue } from '../../../sim/index.ts';
import { ExitError, currentProgramOrNull } from '../current.ts';
import { hasPendingRealWork } from '../real-work.ts';
import type { RunningProgram } from '../running-program.ts';
import { collectGarbage, isHeapFull, usedBytes } from './heap.ts';
import { HEARTBEAT, PAUSE_AT, WATCHING, shared } from './heartbeat.ts';
import { startWatchdogThread } from './watchdog-thread.ts';

/** The default limit on the CPU time of one step, in seconds. `LOCKSTEP_STEP_LIMIT` overrides it. */
const DEFAULT_LIMIT = 10;

/** Max bytes that one step may allocate and keep. */
const MAX_STEP_BYTES = 2 ** 30;

/** The number of steps between heap checks, each of which takes almost a microsecond. */
const STEPS_PER_CHECK = 8;

/**
 * The divisors by which the watchdog lowers its CPU time limit and its memory limit for a function that has
 * exceeded that limit before. Reports and shrinking repeat such a run many times.
 */
const REPEAT_DIVISOR = { seconds: 20, bytes: 8 };

/** Matches Node's internal modules that keep track of callbacks. Code in them must not be interrupted. */
const CRITICAL = /^node:internal\/(?:async_hooks|timers|fixed_queue|process\/execution)/;

/**
 * The path from which the watchdog reads this thread's CPU time during a long step. It reads no other file.
 */
export const THREAD_STATUS = '/proc/thread-self/stat';

const MAX_REPORTED_FRAMES = 3;
const ENDLESS_LOOP = 'endless loop';

let limitSeconds: number | null = null;
let uncheckedSteps = 0;

/** The step that was inspected last, with the CPU time and the memory at its first inspection. */
let step = { beat: 0, seconds: 0, bytes: 0 };
/** For each function that the watchdog has stopped, the cause: an endless loop or exhausted memory. */
const runawayFunctions = new Map<string, string>();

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
    if (limitSeconds > 0) startWatchdogThread(inspect);
  }
  // The watchdog stays off while a debugger uses the inspector.
  shared[WATCHING] = Number(isOn && debuggerUrl() === undefined);
}

/**
 * Fails the run if the heap is almost full. It is called at the end of each step, because short steps can
 * fill the heap between two inspections by the watchdog thread.
 */
export function checkHeap(program: RunningProgram): void {
  if (program.sourceLocations === null || (uncheckedSteps += 1) < STEPS_PER_CHECK) return;
  uncheckedSteps = 0;
  if (limitSeconds === 0 || shared[WATCHING] === 0) return;
  // Pause the watchdog, which would mistake a long collection for a step that hangs.
  shared[WATCHING] = 0;
  if (isHeapFull()) program.termination.failRun(outOfMemory([]));
  shared[WATCHING] = 1;
}

/**
 * Inspects the interrupted step, on top of its stack. Returns a function that stops the step if it has
 * exceeded a limit, and null otherwise.
 */
function inspect(): (() => void) | null {
  const program = currentProgramOrNull();
  if (shared[WATCHING] === 0 || program === null || program.kernel.isObserved || hasPendingRealWork())
    return null;
  const beat = shared[HEARTBEAT] ?? 0;
  const isFirstInspection = beat !== step.beat;
  if (isFirstInspection) step = { beat, seconds: cpuSeconds(), bytes: usedBytes() };
  const frames = interruptedFrames();
  if (CRITICAL.test(frames[0]?.getFileName() ?? '')) return null;
  const own = frames.filter((frame) =>
    program.sourceLocations?.machineLocation(frame.getFileName() ?? '', frame.getLineNumber() ?? 0, 1),
  );
  // The simulator's own part of a short step must not be interrupted.
  if (isFirstInspection && own.length === 0) return null;
  const name = `${own[0]?.getFileName()} ${own[0]?.getFunctionName()}`;
  const error = runawayError(runawayFunctions.get(name), formatFrames(program, own));
  if (error === null) return null;
  if (own.length > 0) runawayFunctions.set(name, error.detail.cause);
  program.termination.failRun(error);
  return discardStack;
}

function runawayError(earlierCause: string | undefined, lines: readonly string[]): RunawayError | null {
  const clues = lines.length === 0 ? [] : [{ label: 'running', lines }];
  const maxBytes = MAX_STEP_BYTES / (earlierCause === OUT_OF_MEMORY ? REPEAT_DIVISOR.bytes : 1);
  const maxSeconds =
    (limitSeconds ?? Infinity) / (earlierCause === ENDLESS_LOOP ? REPEAT_DIVISOR.seconds : 1);
  if (isHeapFull() || stepKeepsMoreThan(maxBytes)) return outOfMemory(clues);
  if (cpuSeconds() - step.seconds < maxSeconds) return null;
  return new RunawayError('A program blocks its event loop for ever.', {
    ...{ cause: ENDLESS_LOOP, clues },
    expected: 'every step returns',
    seen: 'it was stopped at the limit of CPU time for one step',
    remedy: `The limit is ${DEFAULT_LIMIT} s by default; LOCKSTEP_STEP_LIMIT sets another, in seconds.`,
  });
}

function outOfMemory(clues: readonly Clue[]): RunawayError {
  return new RunawayError('A program exhausts the memory.', {
    ...{ cause: OUT_OF_MEMORY, clues },
    expected: "a step keeps less than 1 GB, and all programs fit into 75 % of Node's heap",
    seen: 'it was stopped while allocating more',
    remedy: 'If the programs need a larger heap, give Node one with --max-old-space-size.',
  });
}

function stepKeepsMoreThan(maxBytes: number): boolean {
  if (usedBytes() - step.bytes <= maxBytes) return false;
  collectGarbage();
  return usedBytes() - step.bytes > maxBytes;
}

/**
 * The CPU time of this thread on Linux, and of the process elsewhere. Unlike wall time, it is unaffected by other
 * processes.
 */
function cpuSeconds(): number {
  try {
    // utime, in hundredths of a second, is the twelfth field after the command's name.
    const fields = readFileSync(THREAD_STATUS, 'utf8').replace(/^.*\) /, '');
    return Number(fields.split(' ')[11]) / 100;
  } catch {
    return process.cpuUsage().user / 1e6;
  }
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

/** Terminates the interrupted code, without running its `catch` or `finally` blocks. */
function discardStack(): void {
  shared[PAUSE_AT] = 0;
  // Make Node forget the callbacks that were running, as after any uncaught error; otherwise it would abort.
  (Reflect.get(process, '_fatalException') as (error: Error) => void)(new ExitError());
  const session = new Session();
  session.connect();
  session.post('Runtime.terminateExecution');
}
