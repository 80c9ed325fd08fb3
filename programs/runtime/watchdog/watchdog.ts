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

/** CPU time of one step, in seconds, unless `LOCKSTEP_STEP_LIMIT` states another. */
const DEFAULT_LIMIT = 10;

/** Max bytes that one step may allocate and keep. */
const MAX_STEP_BYTES = 2 ** 30;

/** The heap is checked after this many steps, since a check takes almost a microsecond. */
const STEPS_PER_CHECK = 8;

/** The limit that a function has exceeded before is divided by this: reports and shrinking repeat its run many times. */
const REPEAT_DIVISOR = { seconds: 20, bytes: 8 };

/** Node's bookkeeping of callbacks, which must not be left half done. */
const CRITICAL = /^node:internal\/(?:async_hooks|timers|fixed_queue|process\/execution)/;

/** The only file that the watchdog reads, during a long step. */
export const THREAD_STATUS = '/proc/thread-self/stat';

const MAX_REPORTED_FRAMES = 3;
const ENDLESS_LOOP = 'endless loop';

let limitSeconds: number | null = null;
let uncheckedSteps = 0;

/** The step that was inspected last, with the CPU time and the memory at its first inspection. */
let step = { beat: 0, seconds: 0, bytes: 0 };
/** The cause for which each function was stopped. */
const runawayFunctions = new Map<string, string>();

/**
 * Turns the watchdog on or off. It stops a step that never ends or exhausts the memory, and fails its program. While it is on,
 * programs must run only in ticks and microtasks of their own: their whole stack is discarded.
 *
 * @throws {TypeError} if `LOCKSTEP_STEP_LIMIT` is no number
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
  // A debugger has the inspector to itself.
  shared[WATCHING] = Number(isOn && debuggerUrl() === undefined);
}

/** Called at the end of each step. Short steps can fill the heap between two inspections of the watchdog's thread. */
export function checkHeap(program: RunningProgram): void {
  if (program.sourceLocations === null || (uncheckedSteps += 1) < STEPS_PER_CHECK) return;
  uncheckedSteps = 0;
  if (limitSeconds === 0 || shared[WATCHING] === 0) return;
  // A collection takes as long as a step that hangs.
  shared[WATCHING] = 0;
  if (isHeapFull()) program.termination.failRun(outOfMemory([]));
  shared[WATCHING] = 1;
}

/** Runs on top of the interrupted stack. */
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
  // This is the simulator's part of a short step, which must not be left half done.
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

/** The frames below the code that the inspector evaluates, which has no file. */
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

/** Ends the interrupted code, without running its `catch` or `finally`. */
function discardStack(): void {
  shared[PAUSE_AT] = 0;
  // As after any uncaught error, Node forgets the callbacks that were running: otherwise it would abort.
  (Reflect.get(process, '_fatalException') as (error: Error) => void)(new ExitError());
  const session = new Session();
  session.connect();
  session.post('Runtime.terminateExecution');
}
