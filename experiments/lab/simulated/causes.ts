import { promiseHooks } from 'node:v8';
import type { Segment } from '../../../programs/os/tcp/segment.ts';
import { currentProgramOrNull } from '../../../programs/runtime/current.ts';
import type { SourceLocations } from '../../../programs/runtime/modules/source-locations.ts';
import type { RunningProgram } from '../../../programs/runtime/running-program.ts';
import type { Origin } from '../actor.ts';

/** The request on whose behalf a program runs in the current step. */
export interface Cause extends Origin {
  /** The program that sent the last TCP segment in this chain of causes. */
  readonly sender: RunningProgram | null;
}

/**
 * The depth of the stack traces that are searched. Query builders put dozens of frames between the user's
 * code and the socket.
 */
const MAX_FRAMES = 60;

/**
 * Attributes each step of a program to a request. Segments and timers inherit the cause of the step that made them, and promises settle
 * within a step. Unlike `AsyncLocalStorage`, this also holds through the callbacks of connection pools.
 */
export class Causes {
  /** The cause of the current step, or null for background work. */
  current: Cause | null = null;
  private readonly ofSegments = new WeakMap<Segment, Cause>();
  private stopLocating: (() => void) | null = null;

  timerSet(callback: () => void): () => void {
    const cause = this.current;
    if (cause === null) return callback;
    return () => {
      this.current = cause;
      callback();
    };
  }

  sent(segment: Segment): void {
    this.locate();
    if (this.current !== null)
      this.ofSegments.set(segment, { ...this.current, sender: currentProgramOrNull() });
  }

  received(segment: Segment): void {
    this.current = this.ofSegments.get(segment) ?? null;
  }

  /**
   * Turns the search for source lines on or off. It is slow, because it takes a stack trace for each promise.
   */
  findSources(isOn: boolean): void {
    this.stopLocating?.();
    this.stopLocating = isOn ? (promiseHooks.onInit(() => this.locate()) as () => void) : null;
  }

  /**
   * Adds to the current cause the lines of the user's code that are running, or that await the running code.
   */
  locate(): void {
    if (this.stopLocating === null || this.current === null) return;
    const sourceLocations = currentProgramOrNull()?.sourceLocations ?? null;
    const stack = sourceLocations === null ? [] : ownLines(sourceLocations);
    // A framework creates further promises after the handler has returned, when only the outer frames are left.
    const outer = this.current.stack.slice(-stack.length);
    const isOuterPart = stack.length < this.current.stack.length && String(stack) === String(outer);
    if (stack.length > 0 && !isOuterPart) this.current = { ...this.current, stack };
  }
}

/**
 * The start of a constructed stack trace. Source mapping removes its frame unless the trace has no frame of
 * the program.
 */
const UNMAPPED = 'Error\n    at unmapped';

function ownLines(sourceLocations: SourceLocations): readonly string[] {
  const format = Reflect.get(Error, 'prepareStackTrace');
  const limit = Error.stackTraceLimit;
  Error.stackTraceLimit = MAX_FRAMES;
  Error.prepareStackTrace = (_error, frames) =>
    frames
      .filter((frame) => frame.getFileName()?.includes('node_modules') === false)
      .reduce(
        (stack, frame) =>
          `${stack}\n    at ${frame.getFileName()}:${frame.getLineNumber()}:${frame.getColumnNumber()}`,
        UNMAPPED,
      );
  try {
    const error = new Error('called here');
    sourceLocations.restore(error);
    const { stack = UNMAPPED } = error;
    return stack.startsWith(UNMAPPED)
      ? []
      : Array.from(stack.matchAll(/^ +at (.*):\d+$/gm), ([, line = '']) => line);
  } finally {
    Error.prepareStackTrace = format;
    Error.stackTraceLimit = limit;
  }
}
