import type { Subsystem } from '../../sim/index.ts';
import { actionOf, isEffectOf, loggingOutbox } from './logged-effect.ts';
import type { LoggedEffect } from './logged-effect.ts';
import { valueAt, withWatchedReads } from '../../sim/primitives/values/watched-reads.ts';
import type { SourceLine, SourceOf } from './source-lines.ts';
import type { TakenStep } from './taken-steps.ts';

/** A line that a step has executed. */
export interface ExecutedLine extends SourceLine {
  /** What the line did, such as `sends vote` or `reads durable.term`. */
  readonly action: string;
  /**
   * `effect`: it caused an effect within the violated property's subsystem. `decision`: it read a value of the input, or
   * one that the step replaced. `context`: any other effect or read.
   */
  readonly role: 'effect' | 'decision' | 'context';
}

interface Effect {
  readonly action: string;
  readonly isInSubsystem: boolean;
  /** The lines of its stack trace that are code under test, the innermost first. */
  readonly lines: readonly SourceLine[];
}

/** The source lines of each series of calls that has read a value or caused an effect. */
export type KnownCallers = Map<string, readonly SourceLine[]>;

/** Finds the source lines of a stack trace: that of the calls to a function, up to a limit, or that of an error. */
interface Locator {
  ofCallers(callee: (...args: never[]) => unknown, limit: number): readonly SourceLine[];
  ofError(error: Error): readonly SourceLine[];
}

const NO_LOCATOR: Locator = { ofCallers: () => [], ofError: () => [] };

const MAX_FRAMES = 40;

/** The number of innermost frames that locate a read. The very first can be a built-in function, such as `includes`. */
const READING_FRAMES = 2;

/** The number of innermost frames that count as causing an effect. The very first is often only a wrapper. */
const CAUSING_FRAMES = 3;

/** The maximum number of a step's reads that are located. A step of a controller makes a few hundred. */
const MAX_READS = 5_000;

/**
 * Repeats a step, and returns the lines that caused its effects or read its state and input. The reads matter because
 * many bugs omit an effect, or are in a function that has returned before the effect. Calls for the same code can share
 * `known`. With `isScalarsOnly`, it leaves out the reads of objects, which are two thirds of all.
 */
export function executedLines(
  step: TakenStep,
  subsystem: Subsystem | undefined,
  sourceOf: SourceOf,
  known: KnownCallers = new Map(),
  isScalarsOnly = false,
): readonly ExecutedLine[] {
  const linesOf = (frames: readonly string[]): SourceLine[] =>
    frames.flatMap((frame) => sourceOf(frame) ?? []);
  const locator: Locator = {
    ofCallers: (callee, limit) =>
      known.getOrInsertComputed(positionOfCallers(callee, limit), () => linesOf(callersOf(callee, limit))),
    ofError: (error) => linesOf(framesOf(error)),
  };
  const { effects, after } = repeatStep(step, step, locator, subsystem);
  const causes = effects.flatMap(({ action, isInSubsystem, lines }) =>
    lines.map((line, depth): ExecutedLine => {
      return { ...line, action, role: isInSubsystem && depth < CAUSING_FRAMES ? 'effect' : 'context' };
    }),
  );

  const reads: ExecutedLine[] = [];
  const watched = withWatchedReads({ state: step.state, input: step.input }, (path, value, trap) => {
    const isScalar = typeof value !== 'object' || value === null;
    if (reads.length === MAX_READS || (isScalarsOnly && !isScalar)) return;
    const [line] = locator.ofCallers(trap, READING_FRAMES);
    if (line === undefined) return;
    const isDecision = isScalar && (path[0] === 'input' || valueAt(after, path.slice(1)) !== value);
    reads.push({ ...line, action: `reads ${fieldName(path)}`, role: isDecision ? 'decision' : 'context' });
  });
  // Code that compares a watched value with a constant by identity, or clones it, can take another path.
  const isFaithful = actionsOf(repeatStep(step, watched, NO_LOCATOR).effects) === actionsOf(effects);
  // The last read comes first, because it is the closest to an early return.
  return isFaithful ? [...causes, ...reads.reverse()] : causes;
}

function repeatStep(
  step: TakenStep,
  { state, input }: Pick<TakenStep, 'state' | 'input'>,
  locator: Locator,
  subsystem?: Subsystem,
): { readonly effects: readonly Effect[]; readonly after: unknown } {
  const effects: Effect[] = [];
  const add = (effect: LoggedEffect): void => {
    // A save and a halt belong to every subsystem.
    const isInSubsystem = effect.name === '' || isEffectOf(subsystem, effect);
    effects.push({ action: actionOf(effect), isInSubsystem, lines: locator.ofCallers(add, MAX_FRAMES) });
  };
  try {
    return { effects, after: step.repeat(state, input, loggingOutbox(step.timers, add)) };
  } catch (error) {
    const lines = error instanceof Error ? locator.ofError(error) : [];
    return { effects: [...effects, { action: 'throws', isInSubsystem: true, lines }], after: state };
  }
}

function callersOf(callee: (...args: never[]) => unknown, limit: number): readonly string[] {
  const usual = Error.stackTraceLimit;
  const holder = {};
  Error.stackTraceLimit = limit;
  Error.captureStackTrace(holder, callee);
  Error.stackTraceLimit = usual;
  return framesOf(holder);
}

/** Identifies the callers of a function without formatting a stack trace, which is most of a stack trace's cost. */
function positionOfCallers(callee: (...args: never[]) => unknown, limit: number): string {
  const usual = {
    prepareStackTrace: Reflect.get(Error, 'prepareStackTrace'),
    stackTraceLimit: Error.stackTraceLimit,
  };
  const holder = { stack: '' };
  Error.stackTraceLimit = limit;
  Error.prepareStackTrace = (_error, sites) =>
    sites.map((site) => `${site.getFileName()}:${site.getPosition()}`).join();
  Error.captureStackTrace(holder, callee);
  // V8 calls `prepareStackTrace` when the stack is first read.
  const position = holder.stack;
  Object.assign(Error, usual);
  return position;
}

/** The frames of a stack trace that lie within the repeated step. */
function framesOf({ stack = '' }: { readonly stack?: string | undefined }): readonly string[] {
  const frames = stack.split('\n').slice(1);
  const end = frames.findIndex((frame) => frame.includes(` at ${repeatStep.name} `));
  return end < 0 ? frames : frames.slice(0, end);
}

function actionsOf(effects: readonly Effect[]): string {
  return effects.map(({ action }) => action).join();
}

/** The last two names of a path, such as `progress[2].match`. */
function fieldName(path: readonly string[]): string {
  const names: string[] = [];
  for (const key of path) names.push(names.length > 0 && /^\d+$/.test(key) ? `${names.pop()}[${key}]` : key);
  return names.slice(-2).join('.');
}
