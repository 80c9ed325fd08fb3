import { promiseHooks } from 'node:v8';
import type { Segment } from '../../../../programs/os/tcp/segment.ts';
import { currentProgramOrNull } from '../../../../programs/runtime/current.ts';
import type { SourceLocations } from '../../../../programs/runtime/modules/source-locations.ts';
import type { RunningProgram } from '../../../../programs/runtime/running-program.ts';
import { exactStack } from '../actor.ts';
import type { Origin } from '../actor.ts';
import { HELPER_PACKAGE, THEN } from '../compiled-await.ts';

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
  /** Whether a compiler's helper has run since the user's code last did. */
  private isAfterHelper = false;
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
    if (sourceLocations === null) return;
    const { current } = this;
    const sites = callSites();
    const inProject = sites.filter((site) => !fileOf(site).includes('node_modules'));
    const lines = linesOf(inProject, sourceLocations);
    const stack = continues(current.stack, lines) ? current.stack : lines;
    const createdAt = this.exactLines(current, sites, inProject, sourceLocations);
    this.current = {
      ...current,
      stack,
      createdAt: String(createdAt) === String(stack) ? undefined : createdAt,
    };
  }

  /** Returns the lines without those of a compiler's helpers, or null if a helper starts a lazy query, whose line is lost. */
  private exactLines(
    current: Cause,
    sites: readonly NodeJS.CallSite[],
    inProject: readonly NodeJS.CallSite[],
    sourceLocations: SourceLocations,
  ): readonly string[] | null {
    const isGenerated = (site: NodeJS.CallSite): boolean =>
      sourceLocations.isGenerated(fileOf(site), site.getLineNumber() ?? 0, site.getColumnNumber() ?? 0);
    const known = current.createdAt === null ? null : exactStack(current);
    const running = sites.filter((site) => !site.isAsync() && sourceLocations.isModule(fileOf(site)));
    const [innermost] = running;
    if (innermost !== undefined && (isGenerated(innermost) || HELPER_PACKAGE.test(fileOf(innermost)))) {
      this.isAfterHelper = true;
      return known;
    }
    const isInLibrary = !running.some((site) => inProject.includes(site));
    if (isInLibrary && this.isAfterHelper && THEN.test(running.at(-1)?.getFunctionName() ?? '')) return null;
    if (isInLibrary && known === null) return null;
    const lines = linesOf(
      inProject.filter((site) => !isGenerated(site)),
      sourceLocations,
    );
    if (continues(known ?? current.stack, lines)) return known;
    this.isAfterHelper = false;
    return lines;
  }
}

/** A framework creates further promises after the handler has returned, when only the outer lines of its stack are left. */
function continues(stack: readonly string[], lines: readonly string[]): boolean {
  return (
    lines.length === 0 ||
    (lines.length < stack.length && String(lines) === String(stack.slice(-lines.length)))
  );
}

const fileOf = (site: NodeJS.CallSite): string => site.getFileName() ?? '';

function callSites(): readonly NodeJS.CallSite[] {
  const format = Reflect.get(Error, 'prepareStackTrace');
  const limit = Error.stackTraceLimit;
  Error.stackTraceLimit = MAX_FRAMES;
  Error.prepareStackTrace = (_error, frames) => frames.filter((frame) => frame.getFileName());
  try {
    const frames: unknown = new Error('called here').stack;
    return Array.isArray(frames) ? (frames as NodeJS.CallSite[]) : [];
  } finally {
    Error.prepareStackTrace = format;
    Error.stackTraceLimit = limit;
  }
}

/**
 * The start of a constructed stack trace. Source mapping removes its frame unless the trace has no frame of
 * the program.
 */
const UNMAPPED = 'Error\n    at unmapped';

function linesOf(sites: readonly NodeJS.CallSite[], sourceLocations: SourceLocations): readonly string[] {
  const error = Object.create(Error.prototype) as Error;
  error.stack = sites.reduce(
    (stack, site) => `${stack}\n    at ${fileOf(site)}:${site.getLineNumber()}:${site.getColumnNumber()}`,
    UNMAPPED,
  );
  sourceLocations.restore(error);
  const { stack = UNMAPPED } = error;
  return stack.startsWith(UNMAPPED)
    ? []
    : Array.from(stack.matchAll(/^ +at (.*):\d+$/gm), ([, line = '']) => line);
}
