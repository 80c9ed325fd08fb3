import { Session } from 'node:inspector';
import { isLeavingStep, watching } from '../../../platform/watchdog/heartbeat.ts';
import type { Alarm } from '../../../platform/watchdog/watchdog-thread.ts';
import { ENDLESS_LOOP, STEP_LIMIT_HINT, isHeapExhausted } from '../../../platform/watchdog/watchdog.ts';
import { ImpureProcessError, OUT_OF_MEMORY, RunawayError } from '../../../sim/index.ts';
import type { Clue } from '../../../sim/index.ts';
import { ownThread } from '../node/children/worker-threads.ts';
import { ExitError, currentProgramOrNull } from './current.ts';
import type { RunningProgram } from './running-program.ts';
import { forgetTimedScripts, isScriptTimingOut } from './script-timeouts.ts';

/** Matches Node's internal modules that keep track of callbacks. Code in them must not be interrupted. */
const CRITICAL = /^node:internal\/(?:async_hooks|timers|fixed_queue|process\/execution)/;

const MAX_REPORTED_FRAMES = 3;

/** Fails the run if the heap is almost full. It is called at the end of each step. */
export function checkHeap(program: RunningProgram): void {
  if (program.sourceLocations !== null && isHeapExhausted()) program.termination.failRun(outOfMemory([]));
}

/**
 * Fails the run of a step that has exceeded a limit. The watchdog thread calls it on top of that step's stack.
 * Returns false if the stack cannot be discarded at this moment.
 */
export function stopProgram(exceeded: Alarm): boolean {
  const program = currentProgramOrNull();
  if (program === null || exceeded === 'suspicion') return true;
  const frames = interruptedFrames();
  const own = frames.filter((frame) =>
    program.sourceLocations?.machineLocation(frame.getFileName() ?? '', frame.getLineNumber() ?? 0, 1),
  );
  const isGo = program.goroutines !== null;
  const lines = isGo ? goFrames(program, frames) : formatFrames(program, own);
  const clues = lines.length === 0 ? [] : [{ label: 'running', lines }];
  const loop = ownThread.get(program) === null ? endlessLoop(clues, isGo) : busyThread(program, lines);
  program.termination.failRun(exceeded === 'memory' ? outOfMemory(clues) : loop);
  const isCritical = isLeavingStep() || watching[0] === 0 || CRITICAL.test(frames[0]?.getFileName() ?? '');
  if (isCritical || isScriptTimingOut()) return false;
  discardStack();
  return true;
}

/** In Node, the other threads run meanwhile, and may end this one. */
function busyThread({ name }: RunningProgram, [where = '']: readonly string[]): ImpureProcessError {
  const what = `${name} uses a worker thread that computes without a pause ${where}`.trim();
  const hint = 'No other thread can run meanwhile, or terminate it.';
  return new ImpureProcessError(
    'call',
    `${what}, which is not simulated. ${hint} ${STEP_LIMIT_HINT}`,
    new Error(what),
  );
}

function endlessLoop(clues: readonly Clue[], isGo: boolean): RunawayError {
  const message = isGo
    ? 'A goroutine computes forever, without any operation at which others could run.'
    : 'A program blocks its event loop forever.';
  return new RunawayError(message, {
    cause: ENDLESS_LOOP,
    clues,
    expected: 'the code finishes handling each event',
    seen: 'it was stopped at the limit of CPU time for one step',
    remedy: STEP_LIMIT_HINT,
  });
}

/** The failure of a step that has aborted the process in an earlier attempt. */
export function abortsV8(): RunawayError {
  return new RunawayError('A program exhausts the memory, or otherwise makes V8 abort the process.', {
    cause: OUT_OF_MEMORY,
    clues: [],
    expected: 'the code finishes handling each event',
    seen: 'the process was aborted in this step; the reason is on standard error',
    remedy: 'If the programs need a larger heap, give Node one with --max-old-space-size.',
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
